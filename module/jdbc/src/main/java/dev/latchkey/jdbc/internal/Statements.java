package dev.latchkey.jdbc.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements on the table of the keysets, in transactions of their own and with timeouts.
 *
 * @param inProcess whether the database runs in this process, and has no clock of its own
 * @param neededFirstBy the beans for which keysets open before migrations have run, or null
 */
record Statements(
    DataSource dataSource,
    BoundedConnections connections,
    Dialect dialect,
    boolean inProcess,
    String table,
    int statementSeconds,
    @Nullable String neededFirstBy) {

  /** Ends waiting for a server that is gone. */
  private static final int NETWORK_MILLIS = 10_000;

  /** A task that uses a connection. */
  interface Work<T> {
    T with(Connection connection) throws SQLException;
  }

  DatabaseErrors errors() {
    return new DatabaseErrors(dialect, table, dialect.schema(table), neededFirstBy);
  }

  PreparedStatement prepare(Connection connection, String sql) throws SQLException {
    PreparedStatement statement =
        connection.prepareStatement(
            sql.replace("{table}", table)
                .replace("{readTime}", dialect.readTime)
                .replace("{writeTime}", dialect.writeTime)
                .replace("{readOnly}", dialect.readOnly)
                .replace("{length}", dialect.length));
    statement.setQueryTimeout(statementSeconds);
    return statement;
  }

  /** Runs one statement in a transaction of its own, so that it sees the newest rows. */
  @SuppressWarnings("try") // closing the settings restores them
  <T> T read(Work<T> work) {
    try (Connection connection = connections.take(dataSource);
        ConnectionSettings ignored = ConnectionSettings.apply(connection, NETWORK_MILLIS)) {
      return work.with(connection);
    } catch (SQLException ex) {
      throw errors().of(ex);
    }
  }

  /** Runs statements in a transaction of their own, which an exception rolls back. */
  <T> T write(Work<T> work) {
    return read(
        connection -> {
          connection.setAutoCommit(false);
          try {
            isolate(connection);
            T result = work.with(connection);
            connection.commit();
            return result;
          } catch (SQLException | RuntimeException ex) {
            rollBack(connection, ex);
            throw ex;
          }
        });
  }

  private void isolate(Connection connection) throws SQLException {
    if (dialect.isolatesOneTransaction()) {
      try (PreparedStatement set =
          prepare(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED")) {
        set.execute();
      }
    }
  }

  private static void rollBack(Connection connection, Exception failure) {
    try {
      connection.rollback();
    } catch (SQLException ex) {
      failure.addSuppressed(ex);
    }
  }

  /** The number of bytes up to which the server accepts statements, if it has a limit. */
  long largestStatement() {
    if (dialect != Dialect.MARIADB && dialect != Dialect.MYSQL) {
      return Long.MAX_VALUE;
    }
    return read(
        connection -> {
          try (PreparedStatement select = prepare(connection, "SELECT @@max_allowed_packet")) {
            ResultSet row = select.executeQuery();
            row.next();
            return row.getLong(1);
          }
        });
  }
}
