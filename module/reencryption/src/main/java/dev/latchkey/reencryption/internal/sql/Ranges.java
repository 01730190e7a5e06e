package dev.latchkey.reencryption.internal.sql;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.catalog.Dialect;
import dev.latchkey.reencryption.internal.dialect.Dialects;
import dev.latchkey.reencryption.internal.dialect.RowErrors;
import dev.latchkey.reencryption.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts a table with one statement, or range by range of its IDs if the database cancels that
 * statement. The ranges shrink until the database allows them.
 */
final class Ranges<I> {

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

  Ranges(Column<I> column) {
    this.column = column;
    this.id = column.sql().id();
  }

  /** Adds up a count for filters that together select each row once. */
  long sum(ToLongFunction<Filter> count) {
    try {
      return count.applyAsLong(Filter.ALL);
    } catch (LatchkeyException ex) {
      if (!RowErrors.isTimeout(ex)) {
        throw ex;
      }
    }
    long sum = column.counted(column::mayLackId) ? count.applyAsLong(Filter.of(id.missing())) : 0;
    int size = MOST_ROWS;
    I done = null;
    while (true) {
      try {
        Range<I> range = next(done, size);
        sum += count.applyAsLong(range.rows);
        if (range.end == null) {
          return sum;
        }
        done = range.end;
      } catch (LatchkeyException ex) {
        size /= 4;
        if (!RowErrors.isTimeout(ex) || size < FEWEST_ROWS) {
          throw ex;
        }
      }
    }
  }

  private Range<I> next(@Nullable I done, int size) {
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
