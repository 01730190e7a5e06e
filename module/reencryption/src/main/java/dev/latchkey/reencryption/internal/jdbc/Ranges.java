package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Goes once through a table, with one statement or range by range of its IDs. If the database
 * cancels a statement, the ranges shrink until it allows them.
 */
public final class Ranges<I> {

  private static final int MOST_ROWS = 100_000;

  private static final int FEWEST_ROWS = 10;

  /** Keeps a statement short if each row is a read from the disk. */
  private static final int SCATTERED_ROWS = 1_000;

  private final Column<I> column;

  private final IdColumns<I> id;

  /** The rows that remain, in the order in which they are read. Empty before the first range. */
  private List<Span> remaining = List.of();

  /**
   * The next rows.
   *
   * @param passed how many they are; 0 if they are the last, and were not counted
   * @param rest the rows that remain after them
   */
  private record Range(Filter rows, long passed, List<Span> rest) {}

  private enum Stage {
    WHOLE_TABLE,
    ROWS_WITHOUT_ID,
    RANGES,
    ENDED
  }

  private Stage stage;

  private int size;

  /** The ID after which the ranges began, and up to which they continue from the first row. */
  private @Nullable I start;

  private long passed;

  private Ranges(Column<I> column, Stage first, int size) {
    this.column = column;
    this.id = column.sql().id();
    this.stage = first;
    this.size = size;
  }

  /**
   * Ranges from the beginning, unless the table has no key, so that each range would read it all.
   */
  public static <I> Ranges<I> ofAtMost(int rows, Column<I> column) {
    return new Ranges<>(
        column, column.sql().hasKey() ? Stage.ROWS_WITHOUT_ID : Stage.WHOLE_TABLE, rows);
  }

  /** Whether the table has more rows than one range takes. Reads no more than that. */
  public boolean isLarge() {
    return column.counted(
        connection -> {
          String query =
              "select count(*) from (select 1 as x from %s %s) first_rows"
                  .formatted(column.sql().table(), Dialects.of(connection).limitUnordered(size));
          return Column.count(connection, query, List.of()) == size;
        });
  }

  /** Begins after an ID, or at a random place if it is null. The rows before it come last. */
  public void startAfter(@Nullable I place) {
    start = place != null ? place : column.counted(this::randomPlace).orElse(null);

    size = areScattered() ? Math.min(size, SCATTERED_ROWS) : size;
  }

  /**
   * Whether each row of a range may have its own page, as with random UUIDs, or with a key that
   * begins with a tenant.
   */
  public boolean areScattered() {
    return start != null && (id.count() > 1 || !(id.values(start).get(0) instanceof Number));
  }

  private Optional<I> randomPlace(Connection connection) throws SQLException {
    Dialect dialect = Dialects.of(connection);
    String query =
        "select %s from %s where not %s order by "
            .formatted(id, column.sql().table(), id.missing());
    Optional<I> low = first(query + id + " " + dialect.limit(1), Filter.ALL, connection);
    Optional<I> high =
        first(query + id.descending() + " " + dialect.limit(1), Filter.ALL, connection);
    return low.flatMap(from -> high.map(to -> id.between(from, to)));
  }

  /** How many rows the ranges so far had, without a range that the end of the rows cut short. */
  public long passed() {
    return passed;
  }

  /**
   * Runs a query for filters that together select each row once, until a result suffices. Tries the
   * whole table first.
   */
  static <T> List<T> map(Column<?> column, Function<Filter, T> query, Predicate<T> suffices) {
    Optional<T> last = new Ranges<>(column, Stage.WHOLE_TABLE, MOST_ROWS).next(query);
    if (last.isPresent()) {
      return List.of(last.get());
    }
    Ranges<?> ranges = new Ranges<>(column.alongIndex(), Stage.ROWS_WITHOUT_ID, MOST_ROWS);
    List<T> results = new ArrayList<>();
    while (!ranges.hasEnded() && last.filter(suffices).isEmpty()) {
      last = ranges.next(query);
      last.ifPresent(results::add);
    }
    return Collections.unmodifiableList(results);
  }

  public boolean hasEnded() {
    return stage == Stage.ENDED;
  }

  /** Counts the next rows. Empty if the database has canceled that: the next call takes fewer. */
  public <T> Optional<T> next(Function<Filter, T> count) {
    return next(size, count);
  }

  /** Counts the next rows, but no more than so many. */
  public <T> Optional<T> next(int most, Function<Filter, T> count) {
    int rows = Math.min(size, most);
    if (stage == Stage.ROWS_WITHOUT_ID) {
      stage = Stage.RANGES;
      if (column.counted(column::mayLackId)) {
        return Optional.of(count.apply(Filter.of(id.missing())));
      }
    }
    try {
      Range range =
          stage == Stage.WHOLE_TABLE
              ? new Range(Filter.ALL, 0, List.of())
              : column.counted(connection -> nextRange(rows, connection));
      T counted = count.apply(range.rows);
      remaining = range.rest;
      passed += range.passed;
      stage = remaining.isEmpty() ? Stage.ENDED : Stage.RANGES;
      return Optional.of(counted);
    } catch (LatchkeyException ex) {
      if (stage == Stage.WHOLE_TABLE) {
        stage = Stage.ROWS_WITHOUT_ID;
      } else {
        size /= 4;
      }
      if (!RowErrors.isTimeout(ex) || size < FEWEST_ROWS) {
        throw ex;
      }
      return Optional.empty();
    }
  }

  private Range nextRange(int rows, Connection connection) throws SQLException {
    Dialect dialect = Dialects.of(connection);
    List<Span> spans = new ArrayList<>(remaining.isEmpty() ? allRows(dialect) : remaining);
    Span span = spans.removeFirst();
    Optional<I> end = first(column.sql().idAfter(rows - 1, span, dialect), span.rows(), connection);
    spans.addAll(0, end.map(id::values).map(span::dividedAt).orElse(List.of(span)));
    Filter range = spans.removeFirst().rows();
    if (end.isPresent() && span.open().size() == 1) {
      return new Range(range, rows, spans);
    }
    if (id.count() == 1 || spans.isEmpty()) {
      return new Range(range, 0, spans);
    }
    String count = column.sql().countWhere(String.join(" and ", range.conditions()));
    return new Range(range, Column.count(connection, count, range.parameters()), spans);
  }

  private List<Span> allRows(Dialect dialect) throws SQLException {
    Span all =
        Span.of(Filter.of("not " + id.missing()), id.as(dialect.sortable(column.sql().name())));
    if (start == null) {
      return List.of(all);
    }
    List<Span> spans = new ArrayList<>(all.after(id.values(start)));
    spans.addAll(all.upTo(id.values(start)));
    return List.copyOf(spans);
  }

  private Optional<I> first(String query, Filter filter, Connection connection)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, filter.parameters());
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? Optional.of(id.read(row)) : Optional.empty();
      }
    }
  }
}
