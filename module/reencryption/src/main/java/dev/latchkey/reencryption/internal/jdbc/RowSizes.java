package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the database measure rows before they are read. Most drivers hold a whole result in memory,
 * and the rows so far say nothing about the size of the next ones.
 */
final class RowSizes {

  /** A whole batch of values that are declared to be this short is small. */
  private static final int SHORT = 1000;

  private static final Set<Integer> BINARY =
      Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);

  private RowSizes() {}

  /** Returns the SQL for the size of these columns in a row; null if they need no measuring. */
  static @Nullable String expression(String table, List<String> columns, Connection connection)
      throws SQLException {
    Syntax syntax = Dialects.of(connection);
    String query = "select %s from %s where 1 = 0".formatted(String.join(", ", columns), table);
    List<String> sizes = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet none = statement.executeQuery()) {
      ResultSetMetaData types = none.getMetaData();
      int room = 2 * SHORT; // for all columns that are not measured
      for (int i = 1; i <= columns.size(); i++) {
        String size = syntax.size(columns.get(i - 1), BINARY.contains(types.getColumnType(i)));
        int length = types.getPrecision(i);
        if (length > 0 && length <= Math.min(SHORT, room)) {
          room -= length;
        } else if (size != null) {
          sizes.add("coalesce(%s, 0)".formatted(size));
        }
      }
    }
    return sizes.isEmpty() ? null : String.join(" + ", sizes);
  }

  /** How many of the first rows make a batch. The row that fills the batch is its last. */
  static int fitting(List<Long> sizes) {
    int rows = 0;
    for (long bytes = 0; rows < sizes.size() && bytes < StoredRow.BATCH_BYTES; rows++) {
      bytes += sizes.get(rows);
    }
    return rows;
  }
}
