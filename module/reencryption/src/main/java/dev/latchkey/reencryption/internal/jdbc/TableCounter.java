package dev.latchkey.reencryption.internal.jdbc;

import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One count of the columns of a table. The first column that is counted for a tenant sends one
 * statement for all columns. If that statement fails, each column is counted alone.
 */
public final class TableCounter {

  private static final Logger logger = LoggerFactory.getLogger(TableCounter.class);

  /**
   * Selects rows to count.
   *
   * @param name equal for selections of the same rows
   * @param rows has one condition
   * @param isDoubt whether it selects the values that the database cannot judge
   */
  public record Selection(Column<?> column, Object name, Filter rows, boolean isDoubt) {

    static Selection of(Column<?> column, Filter rows) {
      String name = rows.conditions() + Arrays.deepToString(rows.parameters().toArray());
      return new Selection(column, name, rows, false);
    }

    static Selection ofValues(Column<?> column) {
      return of(column, Filter.of(column.sql().hasValue()));
    }

    static Selection ofDoubts(Column<?> column, Filter rows) {
      return new Selection(column, doubtsIn(column), rows, true);
    }
  }

  /**
   * The row at which a count has stopped.
   *
   * @param remains asks the database whether that row would still be counted
   */
  public record Row(Column<?> column, BooleanSupplier remains) {}

  private record Found(Selection selection, @Nullable Filter id) {}

  private final List<? extends Column<?>> columns;
  private final Function<Column<?>, Stream<Selection>> selections;
  private final boolean stopsEarly;
  private final Map<List<?>, Map<Object, Long>> counts = new HashMap<>();
  private @Nullable Row first;

  /**
   * Sends no query.
   *
   * @param selections what will be counted in a column
   * @param stopsEarly whether to stop at the first selected row of any column
   */
  public TableCounter(
      List<? extends Column<?>> columns,
      Function<Column<?>, Stream<Selection>> selections,
      boolean stopsEarly) {
    this.columns = columns;
    this.selections = selections;
    this.stopsEarly = stopsEarly;
  }

  /** Creates a counter that shares no statement. */
  public static TableCounter alone() {
    return ofTotals(List.of());
  }

  /** Creates a counter for the totals of some columns. */
  public static TableCounter ofTotals(List<? extends Column<?>> columns) {
    return new TableCounter(columns, column -> Stream.of(Selection.ofValues(column)), false);
  }

  /** How many rows of a column a run reads. */
  public long total(Column<?> column) {
    return count(Selection.ofValues(column));
  }

  /** The same for a display that a failure does not interrupt. */
  public OptionalLong totalIfKnown(Column<?> column) {
    try {
      return OptionalLong.of(total(column));
    } catch (RuntimeException ex) {
      logger.debug("The number of {} is unknown", column.what(), ex);
      return OptionalLong.empty();
    }
  }

  /** The row at which this count has stopped. From then on, its results are not counts. */
  public Optional<Row> stoppedAt() {
    return Optional.ofNullable(first);
  }

  boolean stopsEarly() {
    return stopsEarly;
  }

  boolean hasStopped() {
    return first != null;
  }

  void stopAt(Column<?> column, BooleanSupplier remains) {
    first = new Row(column, remains);
  }

  /** Whether the shared statement has judged every value of a column. */
  boolean hasNoDoubts(Column<?> column) {
    return shared(column).getOrDefault(doubtsIn(column), 1L) == 0;
  }

  private static Object doubtsIn(Column<?> column) {
    return List.of(column.sql().column(), column.encoding());
  }

  long count(Selection selection) {
    Map<Object, Long> counted = shared(selection.column);
    if (!counted.containsKey(selection.name) && !hasStopped()) {
      counted = count(selection.column, List.of(selection));
    }
    return counted.getOrDefault(selection.name, 1L);
  }

  private Map<Object, Long> shared(Column<?> table) {
    return counts.computeIfAbsent(
        List.of(table.sql().table(), table.route()),
        key -> {
          try {
            List<Selection> all =
                columns.stream().flatMap(each -> selections.apply(each.on(table.route()))).toList();
            return all.size() > 1 ? count(table, all) : Map.of();
          } catch (RuntimeException ex) {
            logger.debug("The {} are counted alone: {}", table.what(), ex.getClass().getName());
            return Map.of();
          }
        });
  }

  /** Returns the count of each selection by its name, or nothing unless all rows were examined. */
  private Map<Object, Long> count(Column<?> table, List<Selection> all) {
    Map<Object, Long> sums = new HashMap<>();
    all.forEach(each -> sums.put(each.name, 0L));
    if (stopsEarly) {
      try {
        return hasAny(table.alongIndex(), all) ? Map.of() : sums;
      } catch (LatchkeyException ex) { // unlike a count, it reads the ID
        logger.debug("The {} are counted in full: {}", table.what(), ex.getMessage());
      }
    }
    List<long[]> ranges =
        Ranges.map(table, range -> table.counted(it -> count(table, all, range, it)), it -> false);
    for (int i = 0; i < all.size(); i++) {
      int index = i;
      sums.put(all.get(i).name, ranges.stream().mapToLong(range -> range[index]).sum());
    }
    return sums;
  }

  private static long[] count(
      Column<?> table, List<Selection> all, Filter range, Connection connection)
      throws SQLException {
    Filter rows = anyOf(all).and(range);
    String what =
        all.size() == 1
            ? "count(*)"
            : conditions(all)
                .map("count(case when %s then 1 end)"::formatted)
                .collect(joining(", "));
    String query = table.sql().select(what, rows.conditions());
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      int next = all.size() == 1 ? 1 : IdColumns.set(statement, 1, anyOf(all).parameters());
      IdColumns.set(statement, next, rows.parameters());
      try (ResultSet row = statement.executeQuery()) {
        row.next();
        long[] counted = new long[all.size()];
        for (int i = 0; i < counted.length; i++) {
          counted[i] = row.getLong(i + 1);
        }
        return counted;
      }
    }
  }

  private boolean hasAny(Column<?> table, List<Selection> all) {
    Found found =
        Ranges.map(table, range -> find(table, all, range), Optional::isPresent).stream()
            .flatMap(Optional::stream)
            .findFirst()
            .orElse(null);
    if (found != null && !found.selection.isDoubt) {
      Filter id = found.id;
      List<Selection> only = List.of(found.selection);
      stopAt(found.selection.column, () -> id != null && find(table, only, id).isPresent());
    }
    return found != null;
  }

  private static <I> Optional<Found> find(Column<I> table, List<Selection> all, Filter range) {
    IdColumns<I> id = table.sql().id();
    Filter rows = anyOf(all).and(range);
    String what =
        IntStream.range(0, all.size())
            .mapToObj(i -> "when %s then %s".formatted(all.get(i).rows.conditions().get(0), i))
            .collect(joining(" ", "case ", " end"));
    String query =
        table
            .sql()
            .select(
                "%s, case when %s then 0 else 1 end, %s".formatted(what, id.missing(), id),
                rows.conditions());
    return table.counted(
        connection -> {
          try (PreparedStatement statement =
              connection.prepareStatement(
                  query + " " + Dialects.of(connection).limitUnordered(1))) {
            int next = IdColumns.set(statement, 1, anyOf(all).parameters());
            IdColumns.set(statement, next, rows.parameters());
            try (ResultSet row = statement.executeQuery()) {
              if (!row.next()) {
                return Optional.empty();
              }
              Selection selected = all.get(row.getInt(1));
              Filter found =
                  row.getInt(2) == 0 ? null : Filter.of(id.equal(), id.values(id.read(row, 3)));
              return Optional.of(new Found(selected, found));
            }
          }
        });
  }

  /** Lets the database use the indexes of the columns. */
  private static Filter anyOf(List<Selection> all) {
    List<Object> parameters = new ArrayList<>();
    all.forEach(each -> parameters.addAll(each.rows.parameters()));
    return Filter.of(conditions(all).collect(joining(" or ", "(", ")")), parameters);
  }

  private static Stream<String> conditions(List<Selection> all) {
    return all.stream().map(each -> each.rows.conditions().get(0));
  }
}
