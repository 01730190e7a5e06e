package dev.latchkey.jdbc.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a connection that are restored when it is returned: not every pool does so. The
 * isolation level is not among them. It belongs to the server's session, and a pooler such as
 * PgBouncer would restore it in another session than the one in which it was changed.
 *
 * @param autoCommit its former setting; null if it is left alone
 * @param queryTimeout its former value, in seconds: H2 has one for all statements of a connection
 * @param networkTimeout its former value, in milliseconds
 */
record ConnectionSettings(
    Connection connection, @Nullable Boolean autoCommit, int queryTimeout, int networkTimeout)
    implements AutoCloseable {

  /** Sets the timeout of responses first, since all other settings may need one. */
  static ConnectionSettings apply(
      Connection connection, int networkTimeout, boolean keepsTransaction) throws SQLException {
    int formerTimeout = connection.getNetworkTimeout();
    connection.setNetworkTimeout(Runnable::run, networkTimeout);
    Boolean autoCommit = null;
    if (!keepsTransaction) {
      autoCommit = connection.getAutoCommit();
      setAutoCommit(connection, true); // ends an open transaction, whose snapshot would be old
    }
    try (Statement statement = connection.createStatement()) {
      return new ConnectionSettings(
          connection, autoCommit, statement.getQueryTimeout(), formerTimeout);
    }
  }

  @Override
  public void close() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(queryTimeout);
    }
    if (autoCommit != null) {
      setAutoCommit(connection, autoCommit);
    }
    connection.setNetworkTimeout(Runnable::run, networkTimeout);
  }

  /** MySQL's driver sends a statement even if nothing changes. */
  private static void setAutoCommit(Connection connection, boolean wanted) throws SQLException {
    if (connection.getAutoCommit() != wanted) {
      connection.setAutoCommit(wanted);
    }
  }
}
