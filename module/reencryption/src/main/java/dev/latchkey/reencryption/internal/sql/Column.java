package dev.latchkey.reencryption.internal.sql;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.catalog.CatalogEntry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A column, as one route shows it. */
public record Column<I>(JdbcColumnSql<I> sql, CiphertextEncoding encoding, Route route) {

  /** Plural noun for messages, with the tenant. */
  public String what() {
    String tenant = route.tenant();
    return "rows of %s.%s%s"
        .formatted(sql.table(), sql.column(), tenant == null ? "" : " of tenant " + tenant);
  }

  /** An ID for messages. Where the column is part of the ID, its value is left out. */
  public Object printable(I id) {
    List<Object> values = new ArrayList<>(sql.id().values(id));
    for (String secret : List.of(sql.column(), sql.source())) {
      int index = sql.id().names().indexOf(secret);
      if (index >= 0) {
        values.set(index, "***");
      }
    }
    return sql.id().isList() ? values : values.get(0);
  }

  /** How many rows a run reads. */
  public long total() {
    return query("counted", connection -> count(connection, sql.count(), List.of()));
  }

  public boolean isUnique() {
    return query("inspected", connection -> entry(connection).isUnique());
  }

  public boolean isViewOfAnother() {
    return !sql.others().isEmpty() && query("inspected", this::isViewOfAnother);
  }

  private boolean isViewOfAnother(Connection connection) throws SQLException {
    CatalogEntry entry = entry(connection);
    for (JdbcColumnSql.Other other : sql.others()) {
      if (entry.isViewOf(other.table(), other.column())) {
        return true;
      }
    }
    return false;
  }

  CatalogEntry entry(Connection connection) throws SQLException {
    return CatalogEntry.of(connection, sql.table(), sql.column());
  }

  /** The type of the column, as JDBC and the database name it. */
  record Type(int jdbc, String name) {}

  Type type(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.describe());
        ResultSet none = statement.executeQuery()) {
      return new Type(none.getMetaData().getColumnType(1), none.getMetaData().getColumnTypeName(1));
    }
  }

  <T> T query(String verb, Route.Work<T> work) {
    try {
      return route.readCommitted(work);
    } catch (SQLException ex) {
      throw failed(verb, ex);
    }
  }

  static long count(Connection connection, String query, List<?> parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, parameters);
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    }
  }

  LatchkeyException failed(String verb, SQLException failure) {
    SQLException row = failure.getNextException(); // the message of a batch shows values
    return new LatchkeyException(
        "The %s cannot be %s: %s (SQL state %s)"
            .formatted(what(), verb, failure.getClass().getSimpleName(), failure.getSQLState()),
        "Remove the cause that the SQL state names. A re-encryption keeps the batches that it has"
            + " written, and can resume from its last reported position.",
        row == null ? failure : row);
  }
}
