package dev.latchkey.benchmarks.growth;

import static dev.latchkey.benchmarks.growth.Applications.LATCHKEY;
import static dev.latchkey.benchmarks.growth.Applications.lines;
import static dev.latchkey.benchmarks.growth.Case.growing;
import static dev.latchkey.benchmarks.growth.Case.require;
import static java.util.stream.Collectors.toMap;

import dev.latchkey.benchmarks.growth.Applications.Settings;
import dev.latchkey.benchmarks.growth.Case.Work;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.env.internal.raw.Comparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Starts an application that binds many secrets, and refreshes one that follows them. */
final class LookupCases {

  private static final String CLOUD =
      ".*\\.cloud\\.autoconfigure\\.(Refresh|ConfigurationPropertiesRebinder)AutoConfiguration";

  private static final String FOLLOW = "latchkey.lookups.follow=true\n";

  /** Polls would find some of the changes first, at times that differ between rounds. */
  private static final String NO_POLLS = "latchkey.refresh.interval=1h\n";

  private final Applications applications;

  LookupCases(Applications applications) {
    this.applications = applications;
  }

  List<Case> all() {
    return List.of(
        growing("references", 100, "references, each to a path", n -> start(n, references(n))),
        growing(
            "references-followed",
            100,
            "references, each to a path",
            n -> start(n, FOLLOW + references(n))),
        growing("references-hidden", 50, "references, each hidden by a variable", this::hidden),
        growing("imported-fields", 300, "fields of one import", n -> start(n, imports(1, n))),
        growing("imports", 10, "imports of 30 fields", n -> start(30 * n, imports(n, 30))),
        growing("sealed-file", 50, "lines, each with a reference", n -> start(n, sealed(n))),
        growing("logins", 50, "other logins next to a rotating pool", this::logins),
        growing("refresh", 50, "followed references, all of which change", this::refresh));
  }

  private String references(int size) throws IOException {
    return Secrets.mounted(applications.newDirectory(), size, 1) + Secrets.references(size, 1);
  }

  private String imports(int size, int fields) throws IOException {
    return Secrets.mounted(applications.newDirectory(), size, fields)
        + lines(
            size,
            i -> "spring.config.import[%d]=latchkey:dir@s%d?prefix=app.values.".formatted(i, i));
  }

  private String sealed(int size) throws IOException {
    return Secrets.sealed(applications.newDirectory(), size)
        + lines(size, i -> "app.values.v%d=${vault@secret/shop#v%d}".formatted(i, i));
  }

  private Work start(int secrets, String properties) throws IOException {
    Supplier<SpringApplicationBuilder> application = applications.configure(LATCHKEY, properties);
    return () -> {
      try (ConfigurableApplicationContext context = application.get().run()) {
        requireBound(context, secrets, Secrets.value(secrets - 1));
      }
    };
  }

  /** Closing the application waits for the comparison of each variable with its secret. */
  private Work hidden(int size) throws IOException {
    String names = lines(size, i -> "app.values.v" + i).strip().replace('\n', ',');
    Supplier<SpringApplicationBuilder> application =
        applications.configure(
            LATCHKEY,
            "spring.profiles.active=prod\nlatchkey.lookups.not-empty=%s\n".formatted(names)
                + references(size));
    Map<String, Object> variables =
        IntStream.range(0, size).boxed().collect(toMap(i -> "APP_VALUES_V" + i, Secrets::value));
    return () -> {
      StandardEnvironment environment = new StandardEnvironment();
      String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
      environment
          .getPropertySources()
          .replace(name, new SystemEnvironmentPropertySource(name, variables));
      application.get().environment(environment).run().close();
      List<Comparison> results = PropertyLookups.in(environment).orElseThrow().hidden().results();
      require(
          results.stream().filter(it -> it.result() == Comparison.Result.EQUAL).count() == size,
          results);
    };
  }

  /** The pool inherits a password, which its secret replaces. It opens no connection. */
  private Work logins(int size) throws IOException {
    String login =
        """
        app.values.c%1$d.url=jdbc:h2:mem:c%1$d
        app.values.c%1$d.username=user
        app.values.c%1$d.password=password""";
    Supplier<SpringApplicationBuilder> application =
        applications.configure(
            LATCHKEY + "|.*\\.DataSourceAutoConfiguration",
            """
            spring.datasource.url=jdbc:h2:mem:shop
            spring.datasource.password=${dir@developers#password}
            latchkey.secrets.db.reference=dir@s0
            latchkey.datasource.username-field=v0
            latchkey.datasource.password-field=v1
            """
                + Secrets.mounted(applications.newDirectory(), 1, 2)
                + lines(size, login::formatted));
    return () -> {
      try (ConfigurableApplicationContext context =
          application.get().run("--latchkey.datasource.secret=db")) {
        Map<String, String> values = context.getBean(Settings.class).getValues();
        require(values.size() == 3 * size, values.keySet());
      }
    };
  }

  private Work refresh(int size) throws Exception {
    Path root = applications.newDirectory();
    String properties =
        FOLLOW + NO_POLLS + Secrets.mounted(root, size, 1) + Secrets.references(size, 1);
    ConfigurableApplicationContext context =
        applications.shared(
            "refresh " + size,
            () -> applications.configure(LATCHKEY + "|" + CLOUD, properties).get().run());
    return () -> {
      String version = UUID.randomUUID().toString();
      for (int i = 0; i < size; i++) {
        Files.writeString(root.resolve("s" + i).resolve("v" + i), version + i);
      }
      context.getBean(ContextRefresher.class).refresh();
      requireBound(context, size, version + (size - 1));
    };
  }

  private static void requireBound(ConfigurableApplicationContext context, int size, String last) {
    Map<String, String> values = context.getBean(Settings.class).getValues();
    require(values.size() == size && last.equals(values.get("v" + (size - 1))), values.keySet());
  }
}
