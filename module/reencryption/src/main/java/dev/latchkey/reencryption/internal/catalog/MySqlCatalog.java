package dev.latchkey.reencryption.internal.catalog;

import dev.latchkey.reencryption.internal.catalog.Relation.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The catalog of MySQL and MariaDB, which may cut values silently and may not roll back. */
final class MySqlCatalog extends Catalog {

  private static final String NAMED =
      " where table_schema = coalesce(?, database()) and table_name = ?";

  MySqlCatalog(Connection connection) {
    super(connection);
  }

  @Override
  @Nullable Relation find(SqlName name) throws SQLException {
    record Found(String schema, String name, String type) {}
    Found found =
        first(
            query(
                "select table_schema, table_name, table_type from information_schema.tables"
                    + NAMED,
                row -> new Found(row.getString(1), row.getString(2), row.getString(3)),
                name.schema(UnaryOperator.identity()),
                name.name()));
    if (found == null) {
      return null;
    }
    if (!found.type.equals("VIEW")) {
      Kind kind = found.type.equals("SYSTEM VERSIONED") ? Kind.VERSIONED_TABLE : Kind.TABLE;
      return new Relation(found.schema, found.schema, found.name, kind, null, null);
    }
    List<String> definition =
        query(
            "select view_definition from information_schema.views"
                + NAMED
                + " and view_definition <> ''",
            row -> row.getString(1),
            found.schema,
            found.name);
    return new Relation(found.schema, found.schema, found.name, Kind.VIEW, first(definition), null);
  }

  /**
   * @param table where the rows are stored; null if that is unknown
   */
  Storage storage(SqlName name, String column, @Nullable Relation table, String storedColumn)
      throws SQLException {
    boolean rollsBack = table != null && rollsBack(table);
    boolean hasTrigger = table != null && !rollsBack && hasTrigger(table, storedColumn);
    List<Storage> found =
        query(
            "select data_type, character_maximum_length from information_schema.columns"
                + NAMED
                + " and column_name = ?",
            row -> {
              String type = row.getString(1);
              boolean isString = type.matches(".*(char|text|binary|blob)");
              return new Storage(
                  isString ? row.getLong(2) : 0, type.equals("binary"), rollsBack, hasTrigger);
            },
            name.schema(UnaryOperator.identity()),
            name.name(),
            column);
    return found.isEmpty() ? new Storage(Long.MAX_VALUE, false, false, false) : found.get(0);
  }

  private boolean rollsBack(Relation table) throws SQLException {
    return query(
            "select transactions from information_schema.tables"
                + " join information_schema.engines using (engine)"
                + NAMED,
            row -> "YES".equals(row.getString(1)),
            table.schema(),
            table.name())
        .contains(true);
  }

  private boolean hasTrigger(Relation table, String column) throws SQLException {
    return query(
            """
            select action_statement from information_schema.triggers
            where event_object_schema = ? and event_object_table = ?
              and event_manipulation = 'UPDATE' and action_timing = 'BEFORE'
            """,
            row -> row.getString(1) == null || SqlText.mentions(row.getString(1), column),
            table.schema(),
            table.name())
        .contains(true);
  }
}
