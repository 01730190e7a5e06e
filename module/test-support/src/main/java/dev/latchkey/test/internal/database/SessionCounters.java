package dev.latchkey.test.internal.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The work that a database server has counted for one connection. Compare two readings. */
public final class SessionCounters {

  private SessionCounters() {}

  /** The rows that were read. On PostgreSQL, take both readings in the same transaction. */
  public static long rowsRead(Connection connection) throws SQLException {
    return sum(
        connection,
        connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")
            ? "select relname, pg_stat_get_xact_tuples_returned(oid) from pg_class where relnamespace = current_schema()::regnamespace"
            : "show session status like 'Handler_read%'");
  }

  /** The statements that MySQL or MariaDB has received, including those of the driver. */
  public static long statements(Connection connection) throws SQLException {
    return sum(connection, "show session status like 'Questions'");
  }

  private static long sum(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet counter = statement.executeQuery(query)) {
      long sum = 0;
      while (counter.next()) {
        sum += counter.getLong(2);
      }
      return sum;
    }
  }
}
