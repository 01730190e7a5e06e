package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Kind;
import dev.latchkey.sql.internal.catalog.TableIndex.Options;
import dev.latchkey.sql.internal.catalog.TableIndex.Part;
import dev.latchkey.sql.internal.catalog.TableIndex.State;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Reads the indexes and unique keys of MySQL and MariaDB. */
final class MySqlIndexes {

  /**
   * The query that returns one row for each part of an index. The columns of this view differ
   * between the two databases.
   */
  static final String PARTS =
      "select * from information_schema.statistics where table_schema = ? and table_name = ? order by index_name, seq_in_index";

  private MySqlIndexes() {}

  static TableIndex part(ResultSet row, SqlName table) throws SQLException {
    String name = row.getString("INDEX_NAME");
    String column = row.getString("COLUMN_NAME");
    String method = row.getString("INDEX_TYPE");
    String comment = row.getString("INDEX_COMMENT");
    String expression =
        column == null
            ? "(" + MySqlText.unescaped(row.getString("EXPRESSION")) + ")"
            : SqlText.quoted(column, '`');
    String order = "D".equals(row.getString("COLLATION")) ? " desc" : "";
    return new TableIndex(
        name,
        table,
        row.getInt("NON_UNIQUE") == 0 ? Kind.UNIQUE_INDEX : Kind.INDEX,
        List.of(new Part(expression, row.getLong("SUB_PART"), "", order, "")),
        null,
        Options.of(
            method.equals("BTREE") ? "" : method,
            (comment.isEmpty() ? "" : " comment " + MySqlText.literal(comment))
                + (has(row, "IS_VISIBLE", "NO") ? " invisible" : "")
                + (has(row, "IGNORED", "YES") ? " ignored" : "")),
        name.equals("PRIMARY") ? State.FIXED : State.REPLACEABLE);
  }

  private static boolean has(ResultSet row, String column, String value) throws SQLException {
    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
      if (row.getMetaData().getColumnLabel(i).equalsIgnoreCase(column)) {
        return value.equals(row.getString(i));
      }
    }
    return false;
  }
}
