package dev.latchkey.fields.internal.rows;

import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.sql.internal.syntax.Filter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks for the first ciphertexts with or without a usable index. Its conditions are ranges, which
 * a database index finds without reading the table.
 *
 * @param keys the keys by whose indexes a search looks; at least one
 * @param timeoutSeconds after which the database cancels a query
 */
public record IndexProbe(RowGroups<?> rows, Set<Long> keys, int timeoutSeconds) {

  /** The IDs of ciphertexts whose index is null, or is in a gap between the keys. */
  public List<String> unindexed(int most) {
    String gaps = " or (%1$s >= ? and %1$s < ?)".repeat(keys.size() - 1);
    return ids(
        "(%1$s is null or %1$s < ?" + gaps + " or %1$s >= ?)",
        rows.with(RowGroups.Content.CIPHERTEXT),
        most);
  }

  /** The IDs of rows with a usable index. */
  public List<String> indexed(int most) {
    return ids(ranges(keys.size()), Filter.ALL, most);
  }

  private List<String> ids(String condition, Filter among, int most) {

    return ids(
        Filter.of(condition.formatted(rows.column().sql().column()), bounds(keys)).and(among),
        most);
  }

  /** Selects the rows whose index in a column names another key than these. */
  static Filter namingNoneOf(Set<Long> keys, String column) {
    List<byte[]> bounds = new ArrayList<>(bounds(keys));
    bounds.add(0, prefix(0));
    bounds.add(prefix(1L << Integer.SIZE));
    return Filter.of(ranges(keys.size() + 1).formatted(column), bounds);
  }

  private static String ranges(int count) {
    return "(" + String.join(" or ", Collections.nCopies(count, "(%1$s >= ? and %1$s < ?)")) + ")";
  }

  private static List<byte[]> bounds(Set<Long> keys) {
    return keys.stream().sorted().flatMap(key -> Stream.of(prefix(key), prefix(key + 1))).toList();
  }

  /** The IDs of the first rows that a filter selects. */
  List<String> ids(Filter filter, int most) {
    JdbcColumnSql<?> sql = rows.column().sql();
    String query =
        "select %s from %s where not %s%s"
            .formatted(sql.id(), sql.table(), sql.id().missing(), filter.appended());
    return rows.ids(query, filter, most, timeoutSeconds);
  }

  /** The byte 1 and the ID. After the highest ID, the first byte is 2. */
  private static byte[] prefix(long key) {
    return ByteBuffer.allocate(5).put((byte) (1 + (key >> 32))).putInt((int) key).array();
  }
}
