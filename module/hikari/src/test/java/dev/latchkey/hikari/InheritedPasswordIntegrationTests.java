package dev.latchkey.hikari;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.database.TableReaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * The shared file has the developers' login, and the profile {@code prod} adds a rotating secret.
 * The token of production may read only that secret.
 */
@ExtendWith(OutputCaptureExtension.class)
class InheritedPasswordIntegrationTests {

  private final PostgresServer database = PostgresServer.shared();
  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountKv(2);
  private final String developer = createUser("dev");
  private final String production = createUser("prod");

  private final String shared =
      """
      spring.application.name=shop
      latchkey.vault.uri=%s
      spring.datasource.url=%s
      spring.datasource.username=${vault@%3$s/dev#username}
      spring.datasource.password=${vault@%3$s/dev#password}
      latchkey.lookups.not-empty=spring.datasource.password
      """
          .formatted(server.uri(), database.url(), mount);

  private final String twoLines =
      """
      latchkey.secrets.orders-db.reference=vault@%s/prod
      latchkey.datasource.secret=orders-db
      """
          .formatted(mount);

  private String token =
      server.token(
          server.policy("path \"%s/+/prod\" { capabilities = [\"read\"] }".formatted(mount)));

  @TempDir private Path directory;

  private String createUser(String path) {
    String name = path + UUID.randomUUID().toString().substring(0, 8);
    database.execute(
        "CREATE ROLE %1$s LOGIN PASSWORD 'of-%1$s'; CREATE SCHEMA AUTHORIZATION %1$s"
            .formatted(name));
    store(path, Map.of("username", name, "password", "of-" + name));
    return name;
  }

  private void store(String path, Map<String, String> fields) {
    server.post(mount + "/data/" + path, Map.of("data", fields));
  }

  @BeforeEach
  void writeFiles() throws IOException {
    write("application.properties", shared);
    write("application-prod.properties", twoLines);
  }

  @Test
  void logsInWithTheSecretAndNeverNeedsThatOfTheDevelopers(CapturedOutput output) {
    try (ConfigurableApplicationContext context = start("prod")) {
      assertThat(user(context)).isEqualTo(production);
      assertThat(context.getBean(DataSourceProperties.class).getPassword()).isNull();
      assertThat(ConfiguredPolicies.of("application", context.getEnvironment()))
          .contains(mount + "/data/prod")
          .doesNotContain("/dev");
    }
    assertThat(output).doesNotContain("has no effect");
  }

  @Test
  void keepsTheLoginOfTheDevelopersInTheirProfile() {
    token = server.rootToken();
    try (ConfigurableApplicationContext context = start("default")) {
      assertThat(user(context)).isEqualTo(developer);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"literal", "emptied", "documents", "group", "import"})
  void replacesEachKindOfInheritedPassword(String kind) throws IOException {
    switch (kind) {
      case "literal" -> write("application.properties", shared + "spring.datasource.password=x");
      case "emptied" ->
          write(
              "application-prod.properties",
              twoLines + "spring.datasource.password=\nspring.datasource.username=");
      case "documents" -> {
        Files.delete(directory.resolve("application.properties"));
        Files.delete(directory.resolve("application-prod.properties"));
        write(
            "application.yml",
            (shared + "---\nspring.config.activate.on-profile=prod\n" + twoLines)
                .replace("=", ": "));
      }
      case "group" -> {
        write("application.properties", shared + "spring.profiles.group.prod=rotating");
        write("application-prod.properties", "spring.datasource.password=x");
        write("application-rotating.properties", twoLines);
      }
      default -> {
        token = server.rootToken();
        write(
            "application.properties",
            shared
                + "spring.config.import=latchkey:%s/dev?prefix=spring.datasource."
                    .formatted(mount));
      }
    }

    try (ConfigurableApplicationContext context = start("prod")) {
      assertThat(user(context)).isEqualTo(production);
    }
  }

  @Test
  void refusesAPasswordBesideTheSecretAndNamesItsPlace() throws IOException {
    write("application-prod.properties", twoLines + "spring.datasource.password=canary");
    token = server.rootToken();

    assertThatException()
        .isThrownBy(() -> start("prod"))
        .havingRootCause()
        .isInstanceOf(LatchkeyException.class)
        .withMessageContainingAll("password of its own", "application-prod.properties")
        .withMessageNotContaining("canary");
  }

  @Test
  void readsTheInheritedUsernameWhenTheSecretHasNone() {
    store("prod", Map.of("password", "of-" + production));
    store("dev", Map.of("username", production));
    token = server.rootToken();

    try (ConfigurableApplicationContext context = start("prod")) {
      assertThat(user(context)).isEqualTo(production);
    }
  }

  @Test
  void readsTheReferenceOnlyForAPlaceholderAndNotForTheEndpoints() {
    token = server.rootToken();
    try (ConfigurableApplicationContext context = start("prod")) {
      List<SanitizingFunction> masks = List.of(context.getBean(SanitizingFunction.class));
      ConfigurationPropertiesReportEndpoint properties =
          new ConfigurationPropertiesReportEndpoint(masks, Show.ALWAYS);
      properties.setApplicationContext(context);

      assertThat(properties.configurationProperties().getContexts()).isNotEmpty();
      assertThat(
              new EnvironmentEndpoint(context.getEnvironment(), masks, Show.ALWAYS)
                  .environmentEntry("spring.datasource.password")
                  .getProperty())
          .extracting("value")
          .isEqualTo("******");

      store("dev", Map.of("password", "read later"));
      assertThat(context.getBeanFactory().resolveEmbeddedValue("${spring.datasource.password}"))
          .isEqualTo("read later");
    }
  }

  @Test
  void migratesWithThePoolWhenTheToolsPointToItsLogin() throws IOException {
    String login =
        """
        spring.TOOL.url=${spring.datasource.url}
        spring.TOOL.user=${spring.datasource.username}
        spring.TOOL.password=${spring.datasource.password}
        """;
    write("V1__create.sql", "create table flyway_%s (id int)".formatted(production));
    write("log.sql", "create table liquibase_%s (id int)".formatted(production));
    write(
        "application.properties",
        shared + login.replace("TOOL", "flyway") + login.replace("TOOL", "liquibase"));

    application(Migrations.class)
        .properties(
            Map.of(
                "spring.flyway.locations",
                "filesystem:" + directory,
                "spring.flyway.baseline-on-migrate",
                true,
                "spring.flyway.baseline-version",
                "0",
                "spring.liquibase.analytics-enabled",
                false,
                "spring.liquibase.change-log",
                directory.resolve("log.sql").toUri().toString()))
        .profiles("prod")
        .run()
        .close();

    assertThat(Stream.of("flyway_", "liquibase_").map(tool -> database.owner(tool + production)))
        .containsOnly(production);
  }

  @Test
  void startsAPoolWithItsOwnPrefixOnceItsPasswordIsEmpty() throws IOException {
    String profile = twoLines.replace("datasource.", "datasources.reports.");
    write("application-prod.properties", profile);
    write(
        "application.properties",
        """
        latchkey.vault.uri=%s
        app.orders.jdbc-url=%s
        app.orders.username=%3$s
        app.orders.password=of-%3$s
        app.reports.jdbc-url=%2$s
        app.reports.password=${vault@%4$s/dev#password}
        """
            .formatted(server.uri(), database.url(), developer, mount));
    String ofProduction = token;
    token = server.rootToken();
    assertThatException()
        .isThrownBy(() -> application(Pools.class).profiles("prod").run())
        .havingRootCause()
        .withMessageContaining("the pool 'reports' also has a password of its own")
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).startsWith("Set the password's property to an empty"));

    write("application-prod.properties", profile + "app.reports.password=");
    token = ofProduction;
    try (ConfigurableApplicationContext context = application(Pools.class).profiles("prod").run()) {
      assertThat(TableReaders.user(context.getBean("reports", DataSource.class)))
          .isEqualTo(production);
      assertThat(user(context)).isEqualTo(developer);
    }
  }

  @Test
  void startsBesideAPoolWithoutASecretAlthoughTheInheritedLoginIsDenied(CapturedOutput output)
      throws IOException {
    write(
        "application-prod.properties",
        twoLines
            + "app.reports.jdbc-url=%s\napp.reports.username=%2$s\napp.reports.password=of-%2$s"
                .formatted(database.url(), developer));

    try (ConfigurableApplicationContext context =
        application(Reports.class).profiles("prod").run()) {
      assertThat(user(context)).isEqualTo(production);
      assertThat(TableReaders.user(context.getBean("reports", DataSource.class)))
          .isEqualTo(developer);
      assertThat(context.getBean(DataSourceProperties.class))
          .extracting(DataSourceProperties::getUsername, DataSourceProperties::getPassword)
          .containsOnlyNulls();
      assertThat(ConfiguredPolicies.of("application", context.getEnvironment()))
          .doesNotContain("/dev");
    }
    assertThat(output).doesNotContain(mount + "/dev", mount + "/data/dev");
  }

  @Test
  void givesTheInheritedLoginToAReplicaWithoutASecretOnceThePolicyAllowsIt() {
    assertThatException()
        .isThrownBy(() -> application(Replica.class).profiles("prod").run())
        .havingRootCause()
        .withMessageContaining("The bean 'replica' has no rotating secret")
        .isInstanceOfSatisfying(
            LatchkeyException.class, ex -> assertThat(ex.action()).contains(mount + "/data/dev"));

    token = server.rootToken();
    try (ConfigurableApplicationContext context =
        application(Replica.class).profiles("prod").run()) {
      assertThat(user(context)).isEqualTo(production);
      assertThat(TableReaders.user(context.getBean("replica", DataSource.class)))
          .isEqualTo(developer);
    }
  }

  private ConfigurableApplicationContext start(String profile) {
    return application().profiles(profile).run();
  }

  private SpringApplicationBuilder application(Class<?>... configurations) {
    return new SpringApplicationBuilder(configurations)
        .sources(PoolApplication.Application.class)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .properties("spring.config.location=" + directory.toUri(), "latchkey.vault.token=" + token);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }

  private static String user(ConfigurableApplicationContext context) {
    return TableReaders.user(context.getBean(DataSource.class));
  }

  @ImportAutoConfiguration({FlywayAutoConfiguration.class, LiquibaseAutoConfiguration.class})
  static class Migrations {}

  @Configuration(proxyBeanMethods = false)
  @Import(Reports.class)
  static class Pools {

    @Bean
    @ConfigurationProperties("app.orders")
    HikariDataSource orders() {
      return new HikariDataSource();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Replica {

    @Bean(defaultCandidate = false)
    DataSource replica(ConfigurableApplicationContext context) {
      return context.getBean(DataSourceProperties.class).initializeDataSourceBuilder().build();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Reports {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.reports")
    HikariDataSource reports() {
      return new HikariDataSource();
    }
  }
}
