package dev.latchkey.hikari;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leased user that logs in, but whose statements the database denies. */
class LostPrivilegesIntegrationTests {

  private static final String READ = "SELECT * FROM orders";

  private static final ConditionFactory SOON =
      await().atMost(Duration.ofMinutes(1)).pollInSameThread();

  private final PostgresServer database = PostgresServer.shared();
  private final BaoServer server = BaoServer.shared();
  private final String path =
      DatabaseSecrets.mount(server, database).role(Duration.ofHours(1), Duration.ofHours(1));
  private final PoolApplication application =
      PoolApplication.start(
          server.uri(), database, path, "latchkey.vault.token=" + server.rootToken());

  @AfterEach
  void stop() {
    application.close();
  }

  @Test
  void replacesTheUserAndReportsWhenTheNextOneHasNoPrivilegesEither() throws SQLException {
    execute(READ);
    revoke();

    SOON.ignoreExceptions().until(() -> execute(READ));
    assertThat(application.rotations()).isOne();
    assertThat(application.problem()).isNull();

    createUsers("");
    revoke();
    SOON.until(
        () -> {
          assertDenied(READ);
          return application.rotations() == 2 && application.problem() != null;
        });
    assertThat(application.problem())
        .contains("no privilege on any table", "{\"action\": \"rotate\"}");

    createUsers("IN ROLE " + PostgresServer.READERS);
    application.rotate();
    assertThat(application.problem()).isNull();
    SOON.ignoreExceptions().until(() -> execute(READ));
    assertThat(application.rotations()).isEqualTo(3);
  }

  @Test
  void replacesADroppedUserWhoseStatementsFailOnlyForItsName() throws SQLException {
    database.execute(
        "CREATE TABLE visits (who text DEFAULT session_user); GRANT INSERT ON visits TO PUBLIC");
    try {
      String insert = "INSERT INTO visits DEFAULT VALUES";
      execute(insert);
      SOON.until(
          () ->
              application.pool().getHikariPoolMXBean().getTotalConnections()
                  == application.pool().getMaximumPoolSize());

      database.execute("DROP ROLE \"%s\"".formatted(application.secret().get("username")));

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> execute(insert))
          .withMessageContaining("invalid role OID");
      SOON.ignoreExceptions().untilAsserted(() -> execute(insert));
      assertThat(application.rotations()).isOne();
    } finally {
      database.execute("DROP TABLE visits");
    }
  }

  private void createUsers(String privileges) {
    String statement = "CREATE ROLE \"{{name}}\" LOGIN PASSWORD '{{password}}' " + privileges;
    server.post(
        path.replace("/creds/", "/roles/"), Map.of("creation_statements", List.of(statement)));
  }

  private void revoke() {
    database.execute(
        "REVOKE %s FROM \"%s\""
            .formatted(PostgresServer.READERS, application.secret().get("username")));
  }

  private void assertDenied(String sql) {
    assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(sql));
  }

  private boolean execute(String sql) throws SQLException {
    try (Connection connection = application.pool().getConnection();
        Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }
}
