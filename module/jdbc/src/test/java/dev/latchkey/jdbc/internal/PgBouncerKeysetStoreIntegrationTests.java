package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.client.internal.AuthenticationErrors;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.test.internal.database.PgBouncerServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** PgBouncer in transaction mode, before a database whose default level is serializable. */
class PgBouncerKeysetStoreIntegrationTests extends JdbcContracts {

  private static final DriverManagerDataSource POOLED = database("pooled");
  private static final KeysetStore STORE = Databases.store(POOLED);

  private static DriverManagerDataSource database(String name) {
    PostgresServer.shared().execute("CREATE DATABASE " + name);
    PostgresServer.shared()
        .execute(
            "ALTER DATABASE %s SET default_transaction_isolation = serializable".formatted(name));
    return new DriverManagerDataSource(
        PgBouncerServer.shared().url(name), PgBouncerServer.USER, PgBouncerServer.PASSWORD);
  }

  @Override
  KeysetStore store() {
    return STORE;
  }

  @Override
  DriverManagerDataSource dataSource() {
    return POOLED;
  }

  @Override
  boolean hasSessions() {
    return false;
  }

  @Test
  void changesNoSettingOfAnySession() throws SQLException {
    List<String> before = settingsOfAllSessions();
    KeysetId keyset = new KeysetId("shop", "sessions");

    for (int generation = 0; generation < PgBouncerServer.POOL_SIZE; generation++) {
      STORE.save(keyset, "text", generation);
      assertThat(STORE.load(keyset)).isPresent();
    }

    assertThat(settingsOfAllSessions())
        .containsExactlyInAnyOrderElementsOf(before)
        .allMatch(each -> each.contains("default_transaction_isolation=serializable"));
  }

  /** An open transaction keeps its server connection, so that each one gets another. */
  private static List<String> settingsOfAllSessions() throws SQLException {
    List<Connection> open = new ArrayList<>();
    List<String> settings = new ArrayList<>();
    try {
      while (open.size() < PgBouncerServer.POOL_SIZE) {
        Connection connection = POOLED.getConnection();
        open.add(connection);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement();
            ResultSet row =
                statement.executeQuery(
                    "SELECT string_agg(name || '=' || setting, ' ' ORDER BY name) FROM pg_settings")) {
          row.next();
          settings.add(row.getString(1));
        }
      }
    } finally {
      for (Connection connection : open) {
        connection.rollback();
        connection.close();
      }
    }
    return settings;
  }

  @Test
  void recognizesThatPgBouncerRejectsAPassword() {
    assertThatThrownBy(() -> POOLED.getConnection(PgBouncerServer.USER, "wrong").close())
        .isInstanceOfSatisfying(
            SQLException.class,
            ex -> {
              assertThat(ex.getSQLState()).isEqualTo("08P01");
              assertThat(AuthenticationErrors.rejectsLogin(ex)).isTrue();
            });
  }
}
