package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.table.internal.Catalog.Location;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The constraints by which a database compares the values of a column.
 *
 * @param isUnique whether a unique index covers it
 * @param foreignKeys the statements that drop the foreign keys which refer to it
 */
record KeyConstraints(boolean isUnique, List<String> foreignKeys) {

  static KeyConstraints of(Location column, DatabaseMetaData database) throws SQLException {
    boolean isUnique = false;
    try (ResultSet row =
        database.getIndexInfo(column.catalog(), column.schema(), column.table(), true, true)) {
      while (row.next()) {
        isUnique |=
            !row.getBoolean("NON_UNIQUE")
                && column.name().equalsIgnoreCase(row.getString("COLUMN_NAME"));
      }
    }
    return new KeyConstraints(isUnique, isUnique ? foreignKeys(column, database) : List.of());
  }

  private static List<String> foreignKeys(Location column, DatabaseMetaData database)
      throws SQLException {
    char quote = database.getIdentifierQuoteString().charAt(0);
    List<String> drops = new ArrayList<>();
    try (ResultSet row =
        database.getExportedKeys(column.catalog(), column.schema(), column.table())) {
      while (row.next()) {
        if (column.name().equalsIgnoreCase(row.getString("PKCOLUMN_NAME"))) {
          String schema = row.getString(column.schema() == null ? "FKTABLE_CAT" : "FKTABLE_SCHEM");
          String table =
              Stream.concat(Stream.ofNullable(schema), Stream.of(row.getString("FKTABLE_NAME")))
                  .map(part -> SqlNames.quoted(part, quote))
                  .collect(Collectors.joining("."));
          drops.add(
              "alter table %s drop constraint %s"
                  .formatted(table, SqlNames.quoted(row.getString("FK_NAME"), quote)));
        }
      }
    }
    return drops;
  }
}
