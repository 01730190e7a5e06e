package dev.latchkey.fields.internal.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads the rows of a table to find what its definition does not show. It returns the IDs of rows,
 * and never a value.
 *
 * @param connection not in auto-commit mode, so that the driver streams the rows
 */
public record RowScan(Connection connection) {

  /** How many IDs a report names. */
  public static final int NAMED = 10;

  /**
   * The rows whose ciphertexts will not fit.
   *
   * @param ids those of the first few
   * @param bytes the length of the longest plaintext
   */
  public record TooLong(long count, List<String> ids, long bytes) {}

  public TooLong tooLong(ColumnNeeds column, LongPredicate fits) throws SQLException {
    LongSummaryStatistics lengths = new LongSummaryStatistics();
    List<String> ids = new ArrayList<>();
    boolean isText = column.form() == StoredForm.TEXT;
    new RowQueries(connection)
        .all(
            "select %1$s, %2$s from %3$s where %2$s is not null order by %1$s"
                .formatted(idOf(column), column.name(), column.table()),
            row -> {
              byte[] stored = isText ? row.getString(2).getBytes(UTF_8) : row.getBytes(2);
              if (!fits.test(column.sizeOf(stored.length)) && !column.form().isCiphertext(stored)) {
                lengths.accept(stored.length);
                if (ids.size() < NAMED) {
                  ids.add(String.valueOf(row.getString(1)));
                }
              }
            });
    return new TooLong(lengths.getCount(), ids, Math.max(0, lengths.getMax()));
  }

  /** Returns the expression that names a row. An ID of two columns looks like {@code 7/1}. */
  public static String idOf(ColumnNeeds column) {
    return column.id().stream().reduce("concat(concat(%s, '/'), %s)"::formatted).orElseThrow();
  }

  public boolean lacksIndexes(ColumnNeeds column, String index, boolean hasConverter)
      throws SQLException {
    // a converter's blank text may represent null, which has no index
    String hasValue =
        hasConverter ? "ltrim(" + column.name() + ") <> ''" : column.name() + " is not null";
    return hasRow(column, "%s and %s is null".formatted(hasValue, index));
  }

  /** Returns whether a column has values, and none of them has a blind index. */
  public boolean hasEmptyIndex(ColumnNeeds column) throws SQLException {
    return !hasRow(column, requireNonNull(column.index()).name() + " is not null")
        && hasRow(column, column.name() + " is not null");
  }

  private boolean hasRow(ColumnNeeds column, String condition) throws SQLException {
    return new Queries(connection)
        .exists(
            "select 1 from %s where %s %s"
                .formatted(column.table(), condition, Dialects.of(connection).limit(1)));
  }

  /**
   * The groups of rows that a new key takes for equal. The database compares the parts that it has.
   * For an index that is not filled, the normalized plaintext is used: the first of two passes
   * keeps only a hash of each row, so that a large table fits into memory.
   */
  public List<List<String>> duplicates(TableIndex key, String id, List<ColumnNeeds> unfilled)
      throws SQLException {
    List<String> stored = new ArrayList<>();
    Map<String, Normalization> values = new LinkedHashMap<>();
    for (TableIndex.Part part : key.parts()) {
      String sql = part.expression();
      ColumnNeeds column =
          unfilled.stream()
              .filter(each -> CatalogExpressions.reads(sql, indexOf(each)))
              .findFirst()
              .orElse(null);
      if (key.kind() == TableIndex.Kind.EXCLUSION
          || (column != null && column.form() == StoredForm.BYTES)) {
        return List.of(); // creating the key shows them
      }
      if (column == null) {
        stored.add(part.value());
      } else {
        values.put(
            CatalogExpressions.replaced(sql, indexOf(column), column.name()),
            requireNonNull(column.index()).normalization());
      }
    }
    return duplicates(query(key, id, stored, values.keySet()), List.copyOf(values.values()));
  }

  /** Selects the ID, a number that is equal for equal stored parts, and the values. */
  private static String query(TableIndex key, String id, List<String> stored, Set<String> values) {
    Stream<String> present =
        key.options().nullsAreEqual()
            ? Stream.of("1 = 1")
            : Stream.concat(stored.stream(), values.stream()).map(each -> each + " is not null");
    return "select %s, %s%s from %s where %s order by 1"
        .formatted(
            id,
            stored.isEmpty()
                ? "0"
                : "dense_rank() over (order by %s)".formatted(String.join(", ", stored)),
            values.stream().map(each -> ", " + each).collect(joining()),
            key.table(),
            Stream.concat(present, Stream.ofNullable(key.filter()))
                .collect(joining(") and (", "(", ")")));
  }

  private List<List<String>> duplicates(String sql, List<Normalization> values)
      throws SQLException {
    LongStream.Builder hashes = LongStream.builder();
    new RowQueries(connection).all(sql, row -> hashes.add(hash(normalized(row, values))));
    long[] sorted = hashes.build().sorted().toArray();
    Set<Long> repeated = new HashSet<>();
    for (int i = 1; i < sorted.length; i++) {
      if (sorted[i] == sorted[i - 1]) {
        repeated.add(sorted[i]);
      }
    }
    Map<String, List<String>> groups = new LinkedHashMap<>();
    if (!repeated.isEmpty()) {
      new RowQueries(connection)
          .all(
              sql,
              row -> {
                String value = normalized(row, values);
                if (repeated.contains(hash(value))) {
                  groups
                      .computeIfAbsent(value, it -> new ArrayList<>())
                      .add(String.valueOf(row.getString(1)));
                }
              });
    }
    return groups.values().stream().filter(ids -> ids.size() > 1).toList();
  }

  private static String normalized(ResultSet row, List<Normalization> values) throws SQLException {
    StringBuilder key = new StringBuilder(row.getString(2));
    for (int i = 0; i < values.size(); i++) {
      String value = row.getString(3 + i);
      String text = value == null ? "" : "=" + values.get(i).apply(value);
      key.append(':').append(text.length()).append(text);
    }
    return key.toString();
  }

  private static long hash(String text) {
    return text.chars().asLongStream().reduce(0, (hash, next) -> hash * 0x100000001b3L + next);
  }

  /** The name of a column's index column, without quotes. */
  public static String indexOf(ColumnNeeds column) {
    return SqlName.of(requireNonNull(column.index()).name()).name();
  }
}
