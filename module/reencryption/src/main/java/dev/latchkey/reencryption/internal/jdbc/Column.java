package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.rotation.internal.column.HiddenRowsException;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.UpdateTriggers;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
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
        .formatted(
            sql.table(),
            sql.column(),
            tenant == null ? "" : " of tenant " + Printable.name(tenant));
  }

  /** Returns whether the table and the column have these names, in any schema and in any case. */
  public boolean isNamed(String table, String column) {
    return SqlName.of(sql.table()).name().equalsIgnoreCase(SqlName.of(table).name())
        && SqlName.of(sql.column()).name().equalsIgnoreCase(SqlName.of(column).name());
  }

  /** The same column, as another route shows it. */
  public Column<I> on(Route other) {
    return new Column<>(sql, encoding, other);
  }

  /** The same rows, by a key with which an index begins, if the table has one. */
  public Column<?> alongIndex() {
    if (!sql.hasKey() || sql.isKeyless()) {
      return this;
    }
    return query("read", connection -> new IndexedKey(this, connection).find())
        .<Column<?>>map(key -> new Column<>(sql.foundBy(key), encoding, route))
        .orElse(this);
  }

  /** The declared ID, for messages. Where the column is part of the ID, its value is left out. */
  public Object printable(I id) {
    List<Object> values = new ArrayList<>();
    for (String name : sql.declared().names()) {
      boolean isSecret = name.equals(sql.column()) || name.equals(sql.source());
      values.add(isSecret ? "***" : sql.id().values(id).get(sql.id().names().indexOf(name)));
    }
    return sql.declared().isList() ? values : values.get(0);
  }

  /** Whether a column of the ID may be null. Looking for such rows may read the whole table. */
  boolean mayLackId(Connection connection) throws SQLException {
    return mayBeNull(sql.id().names(), connection);
  }

  boolean isNullable() {
    return query("inspected", connection -> mayBeNull(List.of(sql.column()), connection));
  }

  private boolean mayBeNull(List<String> names, Connection connection) throws SQLException {
    return Dialects.of(connection).mayBeNull(SqlName.of(sql.table()), names);
  }

  boolean hasRows(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.rowsWithValue())) {
      statement.setMaxRows(1);
      try (ResultSet row = statement.executeQuery()) {
        return row.next();
      }
    }
  }

  /** The names of the triggers that a replacement fires. */
  public List<String> updateTriggers() {
    return query("inspected", connection -> new UpdateTriggers(entry(connection)).names());
  }

  /** Returns how many characters or bytes the column stores. */
  public long room() {
    SqlName name = SqlName.of(sql.column());
    return query("inspected", it -> Dialects.of(it).describe(sql.name(), name)).room();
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

  public CatalogEntry entry(Connection connection) throws SQLException {
    return CatalogEntry.of(Dialects.of(connection), sql.name().text(), sql.column());
  }

  int jdbcType(Connection connection) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.values() + " and 1 = 0");
        ResultSet none = statement.executeQuery()) {
      return none.getMetaData().getColumnType(1);
    }
  }

  /**
   * Runs a count. A router may choose another server for each connection, so each one is checked.
   */
  public <T> T counted(Route.Work<T> work) {
    return query(
        "counted",
        connection -> {
          if (!sql.isOfAllColumns()) { // a search looks for old rows, which a replica has too
            requirePrimary(connection);
          }
          return work.with(connection);
        });
  }

  /** A replica lacks the rows that it has not replayed yet, however long ago they were written. */
  void requirePrimary(Connection connection) throws SQLException {
    Dialect dialect = Dialects.of(connection);
    if (dialect.isStandby()
        || (route.hasReplicas() && (connection.isReadOnly() || dialect.isReplicated(sql.name())))) {
      throw hidden(
          new BlindSpot(
              "the connection leads to a replica or a read-only server, which may lag",
              "Let the DataSource return connections to the primary outside of transactions."));
    }
  }

  LatchkeyException hidden(BlindSpot spot) {
    return new HiddenRowsException(
        "Not all %s are visible: %s".formatted(what(), spot.cause()), spot.fix());
  }

  public <T> T query(String verb, Route.Work<T> work) {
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
        "The %s cannot be %s: %s (%s)"
            .formatted(
                what(), verb, failure.getClass().getSimpleName(), RowErrors.codesOf(failure)),
        "Remove the cause that the SQL state names. A re-encryption keeps the batches that it has"
            + " written, and can resume from its last reported position.",
        row == null ? failure : row);
  }
}
