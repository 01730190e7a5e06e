package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.PolicyKind;
import dev.latchkey.command.internal.Project;
import dev.latchkey.property.internal.StoreChoice;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "database",
    description =
        "Prints the SQL, commands and properties with which Vault creates the database"
            + " users of the application.")
final class DatabaseCommand implements Runnable {

  private static final Pattern URL =
      Pattern.compile("jdbc:(?:postgresql|mysql|mariadb)://([^/?]+)/([\\w-]+)(?:\\?(.*))?");

  private static final Pattern SSL_MODE = Pattern.compile("sslmode=[\\w-]+");

  private static final Pattern CREDENTIALS =
      Pattern.compile("(?i)@|[?&;(,]\\s*(user\\w*|\\w*password\\d?)\\s*=");

  enum Kind {
    postgres,
    mysql
  }

  enum Part {
    sql("As an administrator of the database"),
    vault("As an operator of Vault"),
    properties("In the configuration of the application"),
    policy("The policy of the application's login");

    private final String title;

    Part(String title) {
      this.title = title;
    }
  }

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Parameters(paramLabel = "DATABASE", description = "postgres or mysql (also for MariaDB).")
  private Kind kind = Kind.postgres;

  @Option(names = "--url", description = "JDBC or R2DBC URL. Default: the application's URL.")
  private @Nullable String url;

  @Option(
      names = "--mount",
      defaultValue = "database",
      description = "Mount of Vault's database engine. Default: database.")
  private String mount = "";

  @Option(
      names = "--part",
      description = "Prints one part only, for a pipe: sql, vault, properties or policy.")
  private @Nullable Part part;

  @Override
  public void run() {
    ConfigurableEnvironment environment = project.environment();
    String name =
        applicationName(environment).toLowerCase(Locale.ROOT).replaceAll("\\W|^(?=\\d)", "_");
    String given = url != null ? url : configuredUrl(environment, name);
    String jdbc = R2dbcUrl.toJdbc(given);
    String type = R2dbcUrl.is(given) ? "R2DBC" : "JDBC";
    boolean isReactive = R2dbcUrl.is(given) || environment.containsProperty("spring.r2dbc.url");
    if (CREDENTIALS.matcher(given).find()) {
      throw new LatchkeyException(
          "The %s URL contains credentials".formatted(type),
          "Remove them: the application logs in with users that Vault creates.");
    }
    Matcher parts = URL.matcher(jdbc);
    if (!parts.matches()) {
      throw new LatchkeyException(
          "Cannot find host and database in the %s URL".formatted(type),
          "Pass --url=jdbc:postgresql://db.example.org/shop, or the like for MySQL and MariaDB.");
    }
    if (jdbc.startsWith("jdbc:postgresql:") != (kind == Kind.postgres)) {
      throw new LatchkeyException(
          "The %s URL does not point to a %s database".formatted(type, kind),
          "Run `%s`, or pass the correct URL with --url."
              .formatted(
                  project
                      .advice()
                      .again((kind == Kind.postgres ? Kind.mysql : Kind.postgres).name())));
    }
    Matcher sslMode = SSL_MODE.matcher(Objects.requireNonNullElse(parts.group(3), ""));
    Map<String, String> values =
        Map.of(
            "@name@",
            name,
            "@mount@",
            mount,
            "@address@",
            parts.group(1),
            "@database@",
            parts.group(2),
            "@options@",
            sslMode.find() ? "?" + sslMode.group() : "");
    Map<String, Object> properties = new LinkedHashMap<>();
    if (!StoreChoice.in(environment).namesVault()) {
      properties.put(StoreChoice.VAULT, "https://vault.example.org:8200");
    }
    properties.put(
        "latchkey.secrets.database.reference", "vault@%s/creds/%s".formatted(mount, name));
    properties.putAll(isReactive ? ofR2dbc(given, jdbc) : ofDataSource(jdbc));
    environment.getPropertySources().addFirst(new MapPropertySource("database", properties));
    for (Part each : part == null ? Part.values() : new Part[] {part}) {
      if (part == null) {
        console.line("# %s. %s%n", each.ordinal() + 1, each.title);
      }
      console.print(
          switch (each) {
            case sql -> template(".sql", values);
            case vault -> template(".sh", values);
            case properties -> text(properties, isReactive);
            case policy ->
                PolicyKind.pipeable(
                    project
                        .build()
                        .expandedFiles()
                        .explaining(() -> ConfiguredPolicies.of("application", environment)));
          });
      if (part == null && each != Part.policy) {
        console.line("");
      }
    }
  }

  private String applicationName(ConfigurableEnvironment environment) {
    return environment.containsProperty("spring.application.name")
        ? project
            .resources()
            .ownName(environment)
            .map(environment::resolveRequiredPlaceholders)
            .orElse(String.valueOf(project.directory().getFileName()))
        : "shop";
  }

  /**
   * Returns the configured URL of the database. If there is R2DBC, Spring Boot creates no data
   * source.
   */
  private String configuredUrl(ConfigurableEnvironment environment, String name) {
    String example =
        "jdbc:%s://db.example.org/%s"
            .formatted(kind == Kind.postgres ? "postgresql" : "mysql", name);
    return environment.getProperty(
        "spring.r2dbc.url", environment.getProperty("spring.datasource.url", example));
  }

  private static Map<String, String> ofDataSource(String jdbc) {
    return new TreeMap<>(
        Map.of("latchkey.datasource.secret", "database", "spring.datasource.url", jdbc));
  }

  /**
   * Returns the properties for an application with R2DBC. Without a URL of its own, a migration
   * tool silently does nothing.
   */
  private static Map<String, String> ofR2dbc(String given, String jdbc) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("latchkey.r2dbc.secret", "database");
    if (R2dbcUrl.is(given)) {
      properties.put("spring.r2dbc.url", given);
    }
    properties.put("spring.flyway.url", jdbc);
    properties.put("spring.liquibase.url", jdbc);
    return properties;
  }

  private static String text(Map<String, Object> properties, boolean isReactive) {
    StringBuilder text =
        new StringBuilder(
            isReactive
                ? """
                # With latchkey-r2dbc, instead of the username and password of spring.r2dbc, spring.flyway
                # and spring.liquibase. Keep the URL of the migration tool that you use, if any:
                """
                : "# Instead of spring.datasource.username and spring.datasource.password:\n");
    properties.forEach((name, value) -> text.append(name + "=" + value + "\n"));
    return text.toString();
  }

  private String template(String suffix, Map<String, String> values) {
    try (InputStream template =
        Objects.requireNonNull(getClass().getResourceAsStream(kind + suffix))) {
      String text = new String(template.readAllBytes(), StandardCharsets.UTF_8);
      for (Map.Entry<String, String> value : values.entrySet()) {
        text = text.replace(value.getKey(), value.getValue());
      }
      return text;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
