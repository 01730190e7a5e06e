package dev.latchkey.reencryption.internal.catalog;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the catalog of one kind of database. It changes no state of the session. */
abstract class Catalog {

  final Connection connection;

  Catalog(Connection connection) {
    this.connection = connection;
  }

  abstract @Nullable Relation find(SqlName name) throws SQLException;

  /**
   * Why row-level security may hide rows of a table; null if it hides none.
   *
   * @param user who reads the table; null for the current user
   * @param asTenant whether the session is one of several, one for each declared tenant
   */
  @Nullable BlindSpot rowSecurity(Relation table, @Nullable String user, boolean asTenant)
      throws SQLException {
    return null;
  }

  /** The columns and expressions of all unique indexes. */
  List<String> uniqueKeys(Relation table) throws SQLException {
    List<String> keys = new ArrayList<>();
    DatabaseMetaData database = connection.getMetaData();
    try (ResultSet index =
        database.getIndexInfo(table.catalog(), table.schema(), table.name(), true, true)) {
      while (index.next()) {
        String column = index.getString("COLUMN_NAME");
        if (column != null) {
          keys.add(column);
        }
      }
    }
    return keys;
  }

  /** A column whose value the database computes. */
  record Generated(String name, String expression) {}

  List<Generated> generatedColumns(Relation table) throws SQLException {
    return query(
        """
        select COLUMN_NAME, GENERATION_EXPRESSION from INFORMATION_SCHEMA.COLUMNS
        where TABLE_SCHEMA = ? and TABLE_NAME = ? and GENERATION_EXPRESSION is not null
        """,
        row -> new Generated(row.getString(1), row.getString(2)),
        table.schema(),
        table.name());
  }

  @FunctionalInterface
  interface RowMapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  final <T> List<T> query(String sql, RowMapper<T> mapper, @Nullable String... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      List<T> rows = new ArrayList<>();
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          rows.add(mapper.map(row));
        }
      }
      return rows;
    }
  }

  static <T> @Nullable T first(List<T> rows) {
    return rows.isEmpty() ? null : rows.get(0);
  }
}
