package dev.latchkey.reencryption.internal.count;

import dev.latchkey.reencryption.internal.sql.JdbcColumnSql;
import dev.latchkey.reencryption.internal.syntax.Filter;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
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
    List<String> ranges = Collections.nCopies(keys.size(), "(%1$s >= ? and %1$s < ?)");
    return ids("(" + String.join(" or ", ranges) + ")", Filter.ALL, most);
  }

  private List<String> ids(String condition, Filter among, int most) {
    JdbcColumnSql<?> sql = rows.column().sql();
    List<byte[]> bounds =
        keys.stream().sorted().flatMap(key -> Stream.of(prefix(key), prefix(key + 1))).toList();
    Filter filter = Filter.of(condition.formatted(sql.column()), bounds).and(among);
    String query =
        "select %s from %s where not %s%s"
            .formatted(sql.id(), sql.table(), sql.id().missing(), filter.appended());
    return rows.column()
        .query(
            "counted",
            connection -> {
              try (PreparedStatement statement = connection.prepareStatement(query)) {
                int before = statement.getQueryTimeout();
                statement.setMaxRows(most);
                statement.setQueryTimeout(timeoutSeconds);
                try {
                  return rows.ids(statement, filter);
                } finally {
                  statement.setQueryTimeout(before); // a driver may keep it for the session
                }
              }
            });
  }

  /** The byte 1 and the ID. After the highest ID, the first byte is 2. */
  private static byte[] prefix(long key) {
    return ByteBuffer.allocate(5).put((byte) (1 + (key >> 32))).putInt((int) key).array();
  }
}
