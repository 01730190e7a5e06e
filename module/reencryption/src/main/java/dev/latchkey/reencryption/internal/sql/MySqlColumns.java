package dev.latchkey.reencryption.internal.sql;

import dev.latchkey.reencryption.internal.catalog.Dialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The columns of a table that MySQL and MariaDB treat in a way of their own.
 *
 * @param enums names of those that are sorted by their position, but compared by their text
 * @param stamped quoted names of those that an update sets to the current time unless it assigns
 *     them
 */
record MySqlColumns(List<String> enums, List<String> stamped) {

  private static final MySqlColumns NONE = new MySqlColumns(List.of(), List.of());

  /** The lists are empty for another database. */
  static MySqlColumns of(String table, Dialect dialect, Connection connection) throws SQLException {
    if (dialect != Dialect.MYSQL) {
      return NONE;
    }
    List<String> enums = new ArrayList<>();
    List<String> stamped = new ArrayList<>();
    String name = table.replace(JdbcColumnSql.HISTORY, "");
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("show full columns from " + name)) {
      while (row.next()) {
        String column = row.getString("Field");
        if (row.getString("Type").matches("(?is)(enum|set)\\(.*")) {
          enums.add(column);
        }
        if (String.valueOf(row.getString("Extra")).toLowerCase(Locale.ROOT).contains("on update")
            && String.valueOf(row.getString("Privileges")).contains("update")) {
          stamped.add('`' + column.replace("`", "``") + '`');
        }
      }
    }
    return new MySqlColumns(enums, stamped);
  }

  /** An expression for a column that sorts as it compares. */
  String comparable(String column) {
    String name = column.replaceAll("^[`\"]|[`\"]$", "");
    return enums.stream().anyMatch(name::equalsIgnoreCase) ? "concat(" + column + ")" : column;
  }
}
