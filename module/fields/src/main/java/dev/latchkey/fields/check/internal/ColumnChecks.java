package dev.latchkey.fields.check.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.table.internal.ColumnDefinition;
import dev.latchkey.fields.table.internal.MappedColumn;
import dev.latchkey.fields.table.internal.RowSample;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares encrypted columns with their database at startup. Startup fails only if every write
 * would fail or lose data, or if no row can be read. Everything else is a warning.
 */
public final class ColumnChecks {

  private static final Logger logger = LoggerFactory.getLogger(ColumnChecks.class);

  private ColumnChecks() {}

  /**
   * Checks the definitions of columns, which also keep what they learn for their writes.
   *
   * @throws LatchkeyException with the statements for all columns that cannot be written
   */
  public static void checkDefinitions(List<ColumnGuard> columns, DataSource database) {
    List<Finding> findings = new ArrayList<>();
    each(columns, database, (column, connection) -> findings.addAll(column.examine(connection)));
    findings.stream().filter(it -> !it.isFatal()).forEach(it -> logger.warn("{}", it));
    List<Finding> fatal = findings.stream().filter(Finding::isFatal).toList();
    if (!fatal.isEmpty()) {
      throw new LatchkeyException(
          fatal.stream().map(Finding::text).collect(joining(System.lineSeparator())),
          ("A ciphertext is text or bytes, and is longer than its plaintext. SQL cannot compute"
                  + " with it. Alter the table%s:%n%n%s")
              .formatted(
                  fatal.stream().anyMatch(it -> it.subject() == Finding.Subject.LARGE_OBJECTS)
                      ? ", which moves its large objects into the column and deletes them"
                      : "",
                  ColumnDefinition.indented(
                      fatal.stream().flatMap(it -> it.statements().stream()).distinct().toList())));
    }
  }

  /**
   * Opens a few rows of each column.
   *
   * @throws LatchkeyException if none of a column's rows with an enabled key opens
   */
  public static void checkRows(List<MappedColumn> columns, DataSource database) {
    each(columns, database, RowSample::check);
  }

  private static <C> void each(List<C> columns, DataSource database, ColumnLoop.Check<C> check) {
    ColumnLoop.run(columns, database, check, (text, ex) -> logger.warn("{} ({})", text, cause(ex)));
  }

  private static String cause(Exception ex) {
    return ex instanceof SQLException sql
        ? "SQL state " + sql.getSQLState()
        : ex.getClass().getSimpleName();
  }
}
