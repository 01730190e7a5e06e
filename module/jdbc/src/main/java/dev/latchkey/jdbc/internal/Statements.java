package dev.latchkey.jdbc.internal;

import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Runs statements on the table of the keysets, in transactions of their own and with timeouts.
 *
 * @param isShared whether all threads use one connection, which has auto-commit between
 *     transactions
 * @param inProcess whether the database runs in this process, and has no clock of its own
 * @param neededFirstBy the beans for which keysets open before migrations have run, or null
 */
record Statements(
    DataSource dataSource,
    boolean isShared,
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

  /**
   * Runs one statement in a transaction of its own, so that it sees the newest rows. On a shared
   * connection, it leaves the application's transaction open.
   */
  <T> T read(Work<T> work) {
    return inTurn(work, /* writes= */ false);
  }

  /** Counts and runs lock a shared data source too. */
  private <T> T inTurn(Work<T> work, boolean writes) {
    if (!isShared) {
      return connected(work, writes);
    }
    synchronized (dataSource) {
      return connected(work, writes);
    }
  }

  @SuppressWarnings("try") // closing the settings restores them
  private <T> T connected(Work<T> work, boolean writes) {
    try (Connection connection = connections.take(dataSource)) {
      if (isShared && writes && !connection.getAutoCommit() && !isActualTransactionActive()) {
        throw new SQLTransientConnectionException(
            "the DataSource shares one connection, which is in a transaction");
      }
      try (ConnectionSettings ignored =
          ConnectionSettings.apply(connection, NETWORK_MILLIS, isShared && !writes)) {
        return work.with(connection);
      }
    } catch (SQLException ex) {
      throw errors().of(ex);
    }
  }

  /** Runs statements in a transaction of their own, which an exception rolls back. */
  <T> T write(Work<T> work) {
    return inTurn(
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
        },
        /* writes= */ true);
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
