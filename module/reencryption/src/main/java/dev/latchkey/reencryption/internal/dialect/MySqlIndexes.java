package dev.latchkey.reencryption.internal.dialect;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.latchkey.reencryption.internal.catalog.ColumnShape;
import dev.latchkey.reencryption.internal.catalog.Queries;
import dev.latchkey.reencryption.internal.catalog.SqlName;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the indexes of a column when it becomes wider than InnoDB allows for a key. */
final class MySqlIndexes {

  /** A key has 3,072 bytes, and a character takes four. */
  private static final long KEY_CHARACTERS = 768;

  /** The first characters of a ciphertext are the same in all rows. */
  private static final long SHORTEST_PREFIX = 64;

  /**
   * A part of an index.
   *
   * @param column null for an expression
   * @param prefix null if it covers the whole column
   */
  private record Part(
      String index,
      boolean isUnique,
      @Nullable String column,
      @Nullable String prefix,
      String order) {

    boolean covers(SqlName name) {
      return name.name().equalsIgnoreCase(column) && prefix == null;
    }

    String sql(SqlName shortened, long length) {
      String kept = prefix == null ? "" : "(" + prefix + ")";
      return SqlName.quoted('`', column) + (covers(shortened) ? "(" + length + ")" : kept) + order;
    }
  }

  private MySqlIndexes() {}

  /**
   * The clauses that limit each index to the length that the column has now, at which it still
   * distinguishes all values that could be stored so far. Empty if the new size fits into its keys.
   */
  static String shortened(
      Queries queries, SqlName table, SqlName column, ColumnShape shape, long size)
      throws SQLException {
    long length =
        Math.min(size, Math.max(SHORTEST_PREFIX, shape.room() > KEY_CHARACTERS ? 0 : shape.room()));
    Map<String, List<Part>> indexes =
        queries.all("show index from " + table, MySqlIndexes::part).stream()
            .collect(groupingBy(Part::index, LinkedHashMap::new, toList()));
    return indexes.values().stream()
        .filter(parts -> size > KEY_CHARACTERS / parts.size())
        .filter(parts -> parts.stream().anyMatch(part -> part.covers(column)))
        .filter(parts -> parts.stream().allMatch(part -> part.column != null))
        .map(
            parts ->
                ", drop index %1$s, add %2$sindex %1$s (%3$s)"
                    .formatted(
                        SqlName.quoted('`', parts.get(0).index),
                        parts.get(0).isUnique ? "unique " : "",
                        parts.stream()
                            .map(part -> part.sql(column, length))
                            .collect(joining(", "))))
        .collect(joining());
  }

  private static @Nullable Part part(ResultSet row) throws SQLException {
    String index = row.getString("Key_name");
    return index.equals("PRIMARY") || !row.getString("Index_type").equals("BTREE")
        ? null
        : new Part(
            index,
            row.getInt("Non_unique") == 0,
            row.getString("Column_name"),
            row.getString("Sub_part"),
            "D".equals(row.getString("Collation")) ? " desc" : "");
  }
}
