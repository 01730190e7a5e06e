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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Goes once through a table, with one statement or range by range of its IDs. If the database
 * cancels a statement, the ranges shrink until it allows them.
 */
public final class Ranges<I> {

  private static final int MOST_ROWS = 100_000;

  private static final int FEWEST_ROWS = 10;

  private final Column<I> column;

  private final IdColumns<I> id;

  /**
   * Rows in the order of their IDs.
   *
   * @param end the ID of the last one; null if the range has no end
   */
  private record Range<I>(Filter rows, @Nullable I end) {}

  private enum Stage {
    WHOLE_TABLE,
    ROWS_WITHOUT_ID,
    RANGES,
    ENDED
  }

  private Stage stage;

  private int size;

  private @Nullable I done;

  /** Tries the whole table first. */
  Ranges(Column<I> column) {
    this(column, Stage.WHOLE_TABLE, MOST_ROWS);
  }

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
        column,
        column.sql().id().names().contains(column.sql().source())
            ? Stage.WHOLE_TABLE
            : Stage.ROWS_WITHOUT_ID,
        rows);
  }

  /** Adds up a count for filters that together select each row once. */
  long sum(ToLongFunction<Filter> count) {
    long sum = 0;
    while (!hasEnded()) {
      sum += next(count::applyAsLong).orElse(0L);
    }
    return sum;
  }

  public boolean hasEnded() {
    return stage == Stage.ENDED;
  }

  /** Counts the next rows. Empty if the database has canceled that: the next call takes fewer. */
  public <T> Optional<T> next(Function<Filter, T> count) {
    if (stage == Stage.ROWS_WITHOUT_ID) {
      stage = Stage.RANGES;
      if (column.counted(column::mayLackId)) {
        return Optional.of(count.apply(Filter.of(id.missing())));
      }
    }
    try {
      Range<I> range = stage == Stage.WHOLE_TABLE ? new Range<>(Filter.ALL, null) : nextRange();
      T counted = count.apply(range.rows);
      done = range.end;
      stage = done == null ? Stage.ENDED : Stage.RANGES;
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

  private Range<I> nextRange() {
    return column.counted(
        connection -> {
          Dialect dialect = Dialects.of(connection);
          IdColumns<I> order = id.as(dialect.sortable(column.sql().name()));
          Filter rest = Filter.of("not " + id.missing());
          if (done != null) {
            rest = rest.and(Filter.of(order.after(dialect), id.afterValues(done, dialect)));
          }
          String query = column.sql().idAfter(size - 1, rest, order, dialect);
          I end = first(query, rest, connection).orElse(null);
          return new Range<>(
              end == null
                  ? rest
                  : rest.and(Filter.of(order.upTo(dialect), id.afterValues(end, dialect))),
              end);
        });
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
