package dev.latchkey.reencryption.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding.Text;
import dev.latchkey.reencryption.internal.jdbc.TableCounter.Selection;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the ciphertexts of a key, in the database as far as that gives the same answer. */
public final class PrefixCounter<I> {

  /** More beginnings than the keys of a keyset have. Texts with further ones are read. */
  private static final int HEADS = 400;

  private final Column<I> column;
  private final JdbcColumnSql<I> sql;
  private final int pageSize;
  private final boolean hasHistory;
  private final TableCounter table;

  private PrefixCounter(Column<I> column, int pageSize, boolean hasHistory, TableCounter table) {
    this.hasHistory = hasHistory;
    this.column = column;
    this.sql = column.sql();
    this.pageSize = pageSize;
    this.table = table;
  }

  /** Includes earlier versions of rows, which need their keys as well. */
  public static <I> PrefixCounter<I> of(Column<I> column, int pageSize, TableCounter table) {
    boolean hasHistory = column.query("counted", each -> column.entry(each).hasHistory());
    return new PrefixCounter<>(
        hasHistory
            ? new Column<>(column.sql().withHistory(), column.encoding(), column.route())
            : column,
        pageSize,
        hasHistory,
        table);
  }

  /**
   * Prepares one statement for some prefixes in the columns of a table.
   *
   * @param usual the prefix that most other values have
   */
  public static TableCounter together(
      List<Column<?>> columns, List<byte[]> prefixes, Supplier<byte[]> usual, boolean stopsEarly) {
    return new TableCounter(
        columns,
        column ->
            column.query(
                "counted", connection -> select(column, prefixes, usual, connection).stream()),
        stopsEarly);
  }

  private static List<Selection> select(
      Column<?> column, List<byte[]> prefixes, Supplier<byte[]> usual, Connection connection)
      throws SQLException {
    List<Selection> all = new ArrayList<>();
    for (byte[] prefix : prefixes) {
      select(column, prefix, connection).ifPresent(all::add);
    }
    TextHeads heads = all.isEmpty() ? null : headsOf(column, prefixes.get(0));
    if (heads != null) {
      List<String> known =
          Stream.concat(prefixes.stream(), Stream.of(usual.get()))
              .flatMap(each -> heads.of(each).stream())
              .toList();
      Filter isKnown = Dialects.of(connection).beginsWith(column.sql().column(), known);
      String name = column.sql().column();
      String others = "%s is not null and not (%s)".formatted(name, isKnown.conditions().get(0));
      all.add(Selection.ofDoubts(column, Filter.of(others, isKnown.parameters())));
    }
    return all;
  }

  /** Selects values that have a prefix; empty if the database cannot judge them. */
  private static Optional<Selection> select(Column<?> column, byte[] prefix, Connection connection)
      throws SQLException {
    Syntax syntax = Dialects.of(connection);
    String name = column.sql().column();
    if (!column.encoding().isText()) {
      Filter between =
          Filter.of("%s >= ? and %s < ?".formatted(name, name), List.of(prefix, next(prefix)));
      return syntax.comparesBytes()
              || !List.of(Types.BLOB, Types.LONGVARBINARY).contains(column.jdbcType(connection))
          ? Optional.of(Selection.of(column, between))
          : Optional.empty();
    }
    String marker = column.encoding().marker();
    return Optional.ofNullable(marker)
        .map(it -> TextHeads.marked(it, prefix))
        .or(() -> Optional.ofNullable(headsOf(column, prefix)).map(it -> it.of(prefix)))
        .filter(heads -> syntax.comparesBytes() && !heads.isEmpty())
        .map(heads -> Selection.of(column, syntax.beginsWith(name, heads)));
  }

  /** Null unless the application encodes the column, with the prefix in the first characters. */
  private static @Nullable TextHeads headsOf(Column<?> column, byte[] prefix) {
    Text text = column.encoding().text();
    return text == null || column.encoding().marker() != null ? null : TextHeads.of(text, prefix);
  }

  /**
   * Counts the ciphertexts with a prefix.
   *
   * @param hasPrefix decides for values that the database cannot judge
   * @return empty if all values must be {@linkplain #read read}
   */
  public OptionalLong count(byte[] prefix, Predicate<byte[]> hasPrefix) {
    Selection selection =
        column.query("counted", each -> select(column, prefix, each)).orElse(null);
    if (selection == null) {
      return OptionalLong.empty();
    }
    TextHeads heads = headsOf(column, prefix);
    if (heads == null
        || table.hasNoDoubts(column)
        || (table.stopsEarly() && table.count(selection) > 0 && table.hasStopped())) {
      return OptionalLong.of(table.count(selection));
    }
    return OptionalLong.of(sum(range -> countText(heads, hasPrefix, range)));
  }

  /** Reads all values, and counts those that match. */
  public long read(Predicate<byte[]> matches) {
    return sum(range -> read(range, matches));
  }

  private long sum(ToLongFunction<Filter> count) {
    return Ranges.map(column, count::applyAsLong, it -> table.hasStopped()).stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  private long read(Filter filter, Predicate<byte[]> matches) {
    return hasHistory
        ? column.counted(connection -> readVersions(filter, matches, connection))
        : read(column.alongIndex(), filter, matches);
  }

  private <J> long read(Column<J> ordered, Filter filter, Predicate<byte[]> matches) {
    long count = 0;
    Pages<J> rows =
        new Pages<>(ordered, /* after= */ null, pageSize, /* associatedData= */ null, filter);
    while (!table.hasStopped() && rows.hasNext()) {
      StoredRow<J> row = rows.next();
      count += matches.test(row.bytes()) ? 1 : 0;
      if (count > 0 && table.stopsEarly()) {
        IdColumns<J> id = ordered.sql().id();
        Filter same = Filter.of(id.equal(), id.values(row.id()));
        table.stopAt(column, () -> column.counted(each -> readVersions(same, matches, each)) > 0);
      }
    }
    return count;
  }

  /** The versions of a row have the same ID, so they cannot be read in pages. */
  private long readVersions(Filter filter, Predicate<byte[]> matches, Connection connection)
      throws SQLException {
    String query = sql.values() + filter.appended();
    CiphertextEncoding encoding = column.encoding();
    long count = 0;
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, filter.parameters());
      statement.setFetchSize(Pages.FEW_ROWS);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          count += matches.test(encoding.decode(encoding.read(row, 1))) ? 1 : 0;
        }
      }
    }
    return count;
  }

  /** The first bytes after every value with the prefix, whose first byte is 1. */
  private static byte[] next(byte[] prefix) {
    byte[] next = prefix.clone();
    int i = next.length - 1;
    while (++next[i] == 0) {
      i--;
    }
    return next;
  }

  /**
   * The database counts the texts that begin as the encoder writes them. All others are read, since
   * they may be ciphertexts with whitespace or in another alphabet.
   */
  private long countText(TextHeads heads, Predicate<byte[]> hasPrefix, Filter range) {
    String head = column.query("counted", Dialects::of).head(sql.column(), heads.length());
    List<byte[]> known = new ArrayList<>();
    long counted = column.counted(each -> countKnown(heads, head, range, known, each));
    String others = "%s not in (%s)".formatted(head, IdColumns.marks(known.size()));
    return counted + read(known.isEmpty() ? range : range.and(Filter.of(others, known)), hasPrefix);
  }

  private long countKnown(
      TextHeads heads, String head, Filter range, List<byte[]> known, Connection connection)
      throws SQLException {
    long count = 0;
    try (PreparedStatement statement =
        connection.prepareStatement(sql.countByHead(head, range, HEADS, Dialects.of(connection)))) {
      IdColumns.set(statement, 1, range.parameters());
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          byte[] found = row.getBytes(1);
          byte[] prefix = heads.prefixOf(new String(found, UTF_8));
          if (prefix != null) {
            known.add(found);
            count += Arrays.equals(prefix, heads.prefix()) ? row.getLong(2) : 0;
          }
        }
      }
    }
    return count;
  }
}
