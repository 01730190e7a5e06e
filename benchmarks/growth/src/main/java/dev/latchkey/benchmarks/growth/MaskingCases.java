package dev.latchkey.benchmarks.growth;

import static dev.latchkey.benchmarks.growth.Applications.LATCHKEY;
import static dev.latchkey.benchmarks.growth.Applications.WEB;
import static dev.latchkey.benchmarks.growth.Applications.lines;
import static dev.latchkey.benchmarks.growth.Case.require;

import dev.latchkey.benchmarks.growth.Case.Sized;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.PropertiesPropertySource;

/** Requests {@code env} and {@code configprops} with their values. One in 25 is a secret. */
final class MaskingCases {

  private static final String SHOWN =
      """
      management.endpoints.web.exposure.include=env,configprops
      management.endpoint.env.show-values=always
      management.endpoint.configprops.show-values=always
      """;

  private final Applications applications;

  private enum Source {
    FILE,
    MUTABLE
  }

  MaskingCases(Applications applications) {
    this.applications = applications;
  }

  List<Case> all() {
    List<Case> all = new ArrayList<>();
    for (Source source : Source.values()) {
      for (String endpoint : List.of("env", "configprops")) {
        String name = endpoint + (source == Source.FILE ? "" : "-mutable");
        Sized masked = request(endpoint, source, /* hasLatchkey= */ true);
        Sized plain = request(endpoint, source, /* hasLatchkey= */ false);
        all.add(Case.growing(name, 500, "properties", masked));
        all.add(Case.twins("twin-" + name, 5000, "properties, against no Latchkey", masked, plain));
      }
    }
    return all;
  }

  private Sized request(String endpoint, Source source, boolean hasLatchkey) {
    return size -> {
      ConfigurableApplicationContext context =
          applications.shared(
              source + " " + hasLatchkey + " " + size, () -> start(size, source, hasLatchkey));
      return () -> {
        String body = applications.get(context, "/actuator/" + endpoint, "application/json");
        require(body.contains("\"plain " + (size - 1) + "\""), "a value is missing");
        require(body.contains(Secrets.value(0)) != hasLatchkey, "the secret is masked wrongly");
      };
    };
  }

  private ConfigurableApplicationContext start(int size, Source source, boolean hasLatchkey)
      throws Exception {
    int secrets = 1 + size / 25;
    String values =
        lines(size, i -> "app.values.p%d=plain %d".formatted(i, i))
            + (hasLatchkey
                ? Secrets.references(secrets, 1)
                : lines(secrets, i -> "app.values.v%d=%s".formatted(i, Secrets.value(i))));
    String setup =
        hasLatchkey
            ? Secrets.mounted(applications.newDirectory(), secrets, 1)
                + "latchkey.store.type=memory\nlatchkey.vault.token=a-token-of-the-benchmark\n"
            : "latchkey.enabled=false\n";
    Properties mutable = new Properties();
    mutable.load(new StringReader(source == Source.MUTABLE ? values : ""));
    return applications
        .configure(
            hasLatchkey ? WEB + "|" + LATCHKEY : WEB,
            SHOWN + setup + (source == Source.FILE ? values : ""))
        .get()
        .initializers(
            context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(new PropertiesPropertySource("mutable", mutable)))
        .run();
  }
}
