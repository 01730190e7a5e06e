package dev.latchkey.fields.internal.rows;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.internal.Printable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/**
 * The rows whose blind index is not that of their value, as a version without Latchkey leaves them.
 * Once such a row is encrypted, a search finds it by its former value.
 *
 * @param ids those of the first few
 */
public record StaleIndexes(long count, List<String> ids) {

  /**
   * Reads every row that has an index.
   *
   * @param indexes the index with each of its declared normalizations
   * @param sharers other columns from which the same index is computed
   */
  public static StaleIndexes find(
      AttributeColumn column,
      List<AttributeColumn.Index> indexes,
      List<String> sharers,
      DataSource database)
      throws SQLException {
    String query =
        "select %s, %s, %s from %s where %2$s is not null and (%s is not null or %2$s is not null%s) order by 1"
            .formatted(
                column.id().get(0),
                indexes.get(0).name(),
                column.columns().collect(joining(", ")),
                column.table(),
                column.name(),
                sharers.stream().map(each -> " and " + each + " is null").collect(joining()));
    AtomicLong count = new AtomicLong();
    List<String> ids = new ArrayList<>();
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false); // so that the driver streams the rows
      new RowQueries(connection)
          .all(
              query,
              row -> {
                if (isStale(column, indexes, row) && count.incrementAndGet() <= RowScan.NAMED) {
                  ids.add(Printable.name(String.valueOf(row.getString(1))));
                }
              });
      connection.rollback();
    }
    return new StaleIndexes(count.get(), ids);
  }

  private static boolean isStale(
      AttributeColumn column, List<AttributeColumn.Index> indexes, ResultSet row)
      throws SQLException {
    byte[] stored = column.stored(row);
    if (stored == null) {
      return true;
    }
    Object value;
    try {
      value = column.cipher(row).read(stored, column.form());
    } catch (IllegalStateException | IllegalArgumentException ex) {
      return false; // the value is at fault, not its index
    }
    for (AttributeColumn.Index each : indexes) {
      if (each.finds(value, row)) {
        return false;
      }
    }
    return true;
  }
}
