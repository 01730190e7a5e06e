package dev.latchkey.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.Inherited;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The properties that {@code latchkey database} prints for an application with R2DBC. */
class MigrationIntegrationTests {

  private final PostgresServer database = PostgresServer.shared();
  private final R2dbcApplication application = new R2dbcApplication();
  private final String user = "m" + UUID.randomUUID().toString().substring(0, 8);
  private final String table = "of_" + user;

  @TempDir private Path scripts;

  @BeforeEach
  void prepare() throws IOException {
    create(user);
    application.write(Map.of("username", user, "password", "of-" + user));
    Files.writeString(
        scripts.resolve("V1__create.sql"), "create table %s (id int)".formatted(table));
  }

  /** Its tables go to its own schema. */
  private void create(String name) {
    database.execute(
        "CREATE ROLE %1$s LOGIN PASSWORD 'of-%1$s'; CREATE SCHEMA AUTHORIZATION %1$s"
            .formatted(name));
  }

  private ApplicationContextRunner runner(Class<?> tool) {
    return application
        .runner()
        .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, tool))
        .withPropertyValues(
            "spring.r2dbc.url=" + database.url().replace("jdbc:", "r2dbc:"),
            "spring.flyway.url=" + database.url(),
            "spring.liquibase.url=" + database.url(),
            "spring.flyway.locations=filesystem:" + scripts,
            "spring.liquibase.analytics-enabled=false",
            "spring.liquibase.change-log=" + scripts.resolve("V1__create.sql").toUri());
  }

  @Test
  void flywayMigratesWithTheSecret() {
    runner(FlywayAutoConfiguration.class).run(context -> assertThat(context).hasNotFailed());

    assertThat(database.owner(table)).isEqualTo(user);
  }

  @Test
  void liquibaseMigratesWithTheSecret() {
    runner(LiquibaseAutoConfiguration.class).run(context -> assertThat(context).hasNotFailed());

    assertThat(database.owner(table)).isEqualTo(user);
  }

  @Test
  void flywayMigratesWithTheSecretWhenItPointsToAnInheritedLogin() {
    runner(FlywayAutoConfiguration.class)
        .withInitializer(
            Inherited.properties(
                "spring.r2dbc.username=developer",
                "spring.r2dbc.password=" + Inherited.ABSENT,
                "spring.flyway.user=${spring.r2dbc.username}",
                "spring.flyway.password=${spring.r2dbc.password}"))
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(database.owner(table)).isEqualTo(user);
  }

  @Test
  void flywayKeepsAUserOfItsOwn() {
    String own = user + "own";
    create(own);

    runner(FlywayAutoConfiguration.class)
        .withPropertyValues("spring.flyway.user=" + own, "spring.flyway.password=of-" + own)
        .run(
            context ->
                assertThat(context.getBean(FlywayConnectionDetails.class).getUsername())
                    .isEqualTo(own));

    assertThat(database.owner(table)).isEqualTo(own);
  }
}
