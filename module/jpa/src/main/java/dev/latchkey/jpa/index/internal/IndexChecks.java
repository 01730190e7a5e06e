package dev.latchkey.jpa.index.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.check.internal.ColumnLoop;
import dev.latchkey.fields.table.internal.ColumnDefinition;
import dev.latchkey.fields.table.internal.IndexColumn;
import dev.latchkey.fields.table.internal.MappedColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the blind indexes of a session factory with its database at startup. */
public final class IndexChecks {

  private static final Logger logger = LoggerFactory.getLogger(IndexChecks.class);

  /**
   * An indexed column and what its mapping declares.
   *
   * @param uniqueKeys the columns of each unique constraint that the mapping has for the index
   * @param distinguishesCase whether the index is that of a text, and treats its cases as different
   */
  public record Indexed(
      MappedColumn column, List<List<String>> uniqueKeys, boolean distinguishesCase) {

    IndexColumn index() {
      return new IndexColumn(column.table(), column.name(), requireNonNull(column.index()).name());
    }

    boolean isFirstInAKey() {
      return uniqueKeys.stream().anyMatch(key -> key.indexOf(index().name()) == 0);
    }

    List<String> statementsToMakeUnique(Connection connection) throws SQLException {
      List<String> statements = new ArrayList<>();
      for (List<String> key : uniqueKeys) {
        statements.add(index().statementToMakeUnique(key, connection));
      }
      return statements;
    }

    String attribute() {
      return column.declared().attribute();
    }
  }

  private final List<Indexed> columns;

  public IndexChecks(List<Indexed> columns) {
    this.columns = columns;
  }

  /** The error with the statements that add the columns of indexes; null if none is missing. */
  public @Nullable LatchkeyException missingColumns(DataSource database) {
    List<String> problems = new ArrayList<>();
    List<String> statements = new ArrayList<>();
    List<String> constraints = new ArrayList<>();
    each(
        database,
        (indexed, connection) -> {
          if (indexed.column.mapping().isWritten() && indexed.index().isMissing(connection)) {
            problems.add(
                "Column %s is missing: it stores the blind index of %s"
                    .formatted(indexed.index(), indexed.attribute()));
            statements.addAll(indexed.index().statementsToAdd(connection));
            if (needsUnique(indexed)) {
              if (indexed.isFirstInAKey()) {
                statements.remove(statements.size() - 1); // the constraint serves searches too
              }
              constraints.addAll(indexed.statementsToMakeUnique(connection));
            }
          }
        });
    statements.addAll(constraints); // last, since one can have the columns of several indexes
    return problems.isEmpty()
        ? null
        : new LatchkeyException(
            String.join(System.lineSeparator(), problems),
            "Add the column, and a database index for searches:%n%n%s%n%nFor a table with rows, `latchkey encrypt-column --migration FILE` saves all statements, and also widens the encrypted column."
                .formatted(ColumnDefinition.indented(statements.stream().distinct().toList())));
  }

  /** Warns of what makes searches and constraints differ from those of the plain column. */
  public void warn(DataSource database) {

    each(database, IndexChecks::warnOfCollation);
    each(database, IndexChecks::warnOfDuplicates);
  }

  private static void warnOfCollation(Indexed indexed, Connection connection) throws SQLException {
    if (indexed.distinguishesCase && indexed.index().valueIgnoresCase(connection)) {
      logger.warn(
          "The collation of column {} ignores case, but the index of {} does not: a search for A@x"
              + " no longer finds a@x, and a unique constraint admits both. Set normalization ="
              + " CASE_FOLD in @BlindIndex, or give the column a case-sensitive collation",
          indexed.column,
          indexed.attribute());
    }
  }

  private static void warnOfDuplicates(Indexed indexed, Connection connection) throws SQLException {
    if (needsUnique(indexed) && indexed.index().admitsDuplicates(connection)) {
      logger.warn(
          "{} is unique in the mapping, but column {} admits duplicates. Add the constraint:{}{}",
          indexed.attribute(),
          indexed.index(),
          System.lineSeparator(),
          ColumnDefinition.indented(indexed.statementsToMakeUnique(connection)));
    }
  }

  /** While plaintext is written, the constraint of the value holds, and indexes may be stale. */
  private static boolean needsUnique(Indexed indexed) {
    return !indexed.uniqueKeys.isEmpty()
        && indexed.column.mapping().isWritten()
        && !indexed.column.declared().cipher().writesPlaintext();
  }

  /** The checks of the encrypted columns warn if the database cannot be read. */
  private void each(DataSource database, ColumnLoop.Check<Indexed> check) {
    ColumnLoop.run(
        columns,
        database,
        (indexed, connection) -> {
          try {
            check.run(indexed, connection);
          } catch (SQLException | RuntimeException ex) {
            logger.debug("The index of {} is not checked", indexed.column, ex);
          }
        },
        (text, ex) -> logger.debug("Blind indexes are not checked", ex));
  }
}
