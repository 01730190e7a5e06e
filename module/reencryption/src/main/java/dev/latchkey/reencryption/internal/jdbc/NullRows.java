package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.syntax.Filter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the rows in which a column is NULL, which no pass reads. */
public final class NullRows {

  private static final Logger logger = LoggerFactory.getLogger(NullRows.class);

  private static final int BATCH = 500;

  private NullRows() {}

  /** Stores a value in each row that is still NULL. A row that refuses the value stays NULL. */
  public static <I> void fill(Column<I> column, byte[] value, BooleanSupplier isStopped) {
    JdbcColumnSql<I> sql = column.sql();
    if (sql.isKeyless()) {
      return;
    }
    // only a computed column is read and compared while it is NULL
    Column<I> all =
        new Column<>(sql.computedFrom(sql.id().names().get(0)), column.encoding(), column.route());
    Pages<I> rows =
        new Pages<>(
                all,
                /* after= */ null,
                BATCH,
                /* associatedData= */ null,
                Filter.of(sql.column() + " is null"))
            .until(isStopped);
    ColumnWriter<I> writer = new ColumnWriter<>(all);
    Map<String, Long> refused = new HashMap<>();
    while (rows.hasNext()) {
      List<StoredRow.Change<I>> changes = new ArrayList<>();
      while (changes.size() < BATCH && rows.hasNext()) {
        changes.add(new StoredRow.Change<>(rows.next(), value));
      }
      var _ = writer.replace(changes, (id, reason) -> refused.merge(reason, 1L, Long::sum));
    }
    refused.forEach(
        (reason, count) -> logger.warn("{} of the {} stay NULL: {}", count, column.what(), reason));
  }
}
