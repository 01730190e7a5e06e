package dev.latchkey.command.encryptcolumn.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.check.internal.ColumnNeeds;
import dev.latchkey.fields.value.internal.StoredForm;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the plaintext of a column to find what its definition does not show. It returns the IDs of
 * rows, and never a value.
 *
 * @param connection not in auto-commit mode, so that the driver streams the rows
 */
record RowScan(ColumnNeeds column, Connection connection) {

  /** How many IDs a report names. */
  static final int NAMED = 10;

  /**
   * The rows whose ciphertexts will not fit.
   *
   * @param ids those of the first few
   * @param size the room that the longest ciphertext needs
   */
  record TooLong(long count, List<String> ids, long size) {}

  private interface Visitor {
    void visit(ResultSet row) throws SQLException;
  }

  TooLong tooLong(LongPredicate fits) throws SQLException {
    long[] countAndSize = new long[2];
    List<String> ids = new ArrayList<>();
    each(
        List.of(),
        null,
        row -> {
          long size = column.sizeOf(bytes(row).length);
          if (!fits.test(size)) {
            countAndSize[1] = Math.max(countAndSize[1], size);
            if (++countAndSize[0] <= NAMED) {
              ids.add(id(row));
            }
          }
        });
    return new TooLong(countAndSize[0], ids, countAndSize[1]);
  }

  /**
   * The groups of rows that a key would take for equal once it covers the blind index. The first of
   * two passes keeps only a hash of each row, so that a large table fits into memory.
   */
  List<List<String>> duplicates(TableKey key, Normalization normalization) throws SQLException {
    List<String> others = key.without(column.name());
    LongStream.Builder hashes = LongStream.builder();
    each(others, key.filter(), row -> hashes.add(hash(normalized(row, others, normalization))));
    long[] sorted = hashes.build().sorted().toArray();
    Set<Long> repeated = new HashSet<>();
    for (int i = 1; i < sorted.length; i++) {
      if (sorted[i] == sorted[i - 1]) {
        repeated.add(sorted[i]);
      }
    }
    Map<String, List<String>> groups = new LinkedHashMap<>();
    if (!repeated.isEmpty()) {
      each(
          others,
          key.filter(),
          row -> {
            String value = normalized(row, others, normalization);
            if (repeated.contains(hash(value))) {
              groups.computeIfAbsent(value, it -> new ArrayList<>()).add(id(row));
            }
          });
    }
    return groups.values().stream().filter(ids -> ids.size() > 1).toList();
  }

  private static String normalized(ResultSet row, List<String> others, Normalization normalization)
      throws SQLException {
    StringBuilder key = new StringBuilder();
    for (int i = 0; i < others.size(); i++) {
      String other = row.getString(3 + i);
      key.append(other.length()).append(':').append(other);
    }
    return key + normalization.apply(row.getString(2));
  }

  private static long hash(String text) {
    return text.chars().asLongStream().reduce(0, (hash, next) -> hash * 0x100000001b3L + next);
  }

  private byte[] bytes(ResultSet row) throws SQLException {
    return column.form() == StoredForm.BYTES ? row.getBytes(2) : row.getString(2).getBytes(UTF_8);
  }

  private static String id(ResultSet row) throws SQLException {
    return String.valueOf(row.getString(1)).replaceAll("\\p{Cc}", "?");
  }

  /** Visits the rows with plaintext. Those in which another part is null are equal to none. */
  private void each(List<String> others, @Nullable String filter, Visitor visitor)
      throws SQLException {
    List<String> selected = new ArrayList<>(List.of(column.name()));
    selected.addAll(others);
    String id = column.id().get(0);
    String sql =
        "select %s, %s from %s where %s is not null%s order by %s"
            .formatted(
                id,
                String.join(", ", selected),
                column.table(),
                String.join(" is not null and ", selected),
                filter == null ? "" : " and (" + filter + ")",
                id);
    try (Statement query = connection.createStatement()) {
      query.setFetchSize(1000);
      try (ResultSet row = query.executeQuery(sql)) {
        while (row.next()) {
          // bytes that only look like a ciphertext need room too
          if (column.form() == StoredForm.BYTES
              || !row.getString(2).startsWith(StoredForm.MARKER)) {
            visitor.visit(row);
          }
        }
      }
    }
  }
}
