package dev.latchkey.fields.internal.rows;

import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The two ways to read a table of any size: its first rows, or all rows as a stream. */
record RowQueries(Connection connection) {

  private static final int FETCHED = 1_000;

  interface Visitor {
    void visit(ResultSet row) throws SQLException;
  }

  /**
   * Reads the first rows of a query.
   *
   * @param seconds after which the database cancels it; 0 keeps the limit of the connection
   */
  void first(String sql, List<?> parameters, int rows, int seconds, Visitor visitor)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      int before = query.getQueryTimeout();
      IdColumns.set(query, 1, parameters);
      query.setMaxRows(rows);
      query.setQueryTimeout(seconds == 0 ? before : seconds);
      try {
        visit(query.executeQuery(), visitor);
      } finally {
        query.setQueryTimeout(before); // a driver may keep it for the session
      }
    }
  }

  /**
   * Reads all rows of a query. A driver streams them only if the connection is not in auto-commit
   * mode.
   */
  void all(String sql, Visitor visitor) throws SQLException {
    try (Statement query = connection.createStatement()) {
      query.setFetchSize(FETCHED);
      visit(query.executeQuery(sql), visitor);
    }
  }

  private static void visit(ResultSet rows, Visitor visitor) throws SQLException {
    try (rows) {
      while (rows.next()) {
        visitor.visit(rows);
      }
    }
  }
}
