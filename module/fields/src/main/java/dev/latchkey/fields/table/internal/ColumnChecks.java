package dev.latchkey.fields.table.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.BlindSpot;
import dev.latchkey.reencryption.internal.catalog.CatalogEntry;
import dev.latchkey.reencryption.internal.catalog.ColumnShape.Kind;
import dev.latchkey.reencryption.internal.catalog.ForeignKey;
import dev.latchkey.reencryption.internal.catalog.Trigger.Effect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares encrypted columns with their database at startup. Startup fails only if every write
 * would fail or lose data, or if no row can be read. Everything else is a warning.
 */
public final class ColumnChecks {

  private static final Logger logger = LoggerFactory.getLogger(ColumnChecks.class);

  private final List<String> problems = new ArrayList<>();
  private final List<String> statements = new ArrayList<>();
  private final List<BulkRisk> risks = new ArrayList<>();
  private boolean deletesLargeObjects;

  private ColumnChecks() {}

  /**
   * Checks the definitions of columns.
   *
   * @return what only bulk statements must observe
   * @throws LatchkeyException with the statements for all columns that cannot be written
   */
  public static List<BulkRisk> checkDefinitions(List<TableColumn> columns, DataSource database) {
    ColumnChecks checks = new ColumnChecks();
    each(columns.stream().filter(it -> it.mapping().isWritten()).toList(), database, checks::check);
    if (!checks.problems.isEmpty()) {
      throw new LatchkeyException(
          checks.problems.stream().collect(joining(System.lineSeparator())),
          ("A ciphertext is text or bytes, and is longer than its plaintext. SQL cannot compute"
                  + " with it. Alter the table%s:%n%n%s")
              .formatted(
                  checks.deletesLargeObjects
                      ? ", which moves its large objects into the column and deletes them"
                      : "",
                  LiveColumn.indented(checks.statements.stream().distinct().toList())));
    }
    return List.copyOf(checks.risks);
  }

  /**
   * Opens a few rows of each column.
   *
   * @throws LatchkeyException if none of a column's rows with an enabled key opens
   */
  public static void checkRows(List<TableColumn> columns, DataSource database) {
    each(columns, database, RowSample::check);
  }

  private interface Check {
    void run(TableColumn column, Connection connection) throws SQLException;
  }

  private static void each(List<TableColumn> columns, DataSource database, Check check) {
    if (columns.isEmpty()) {
      return;
    }
    Connection obtained;
    try {
      obtained = database.getConnection();
    } catch (SQLException | RuntimeException ex) { // a routing data source may lack a default
      logger.warn("Encrypted columns {} are not checked: no connection ({})", columns, cause(ex));
      return;
    }
    try (Connection connection = obtained) {
      for (TableColumn column : columns) {
        run(check, column, connection);
      }
    } catch (SQLException ex) {
      logger.warn("Encrypted columns {} are not checked ({})", columns, cause(ex));
    }
  }

  private static void run(Check check, TableColumn column, Connection connection)
      throws SQLException {
    try {
      check.run(column, connection);
    } catch (SQLException | IllegalStateException ex) { // of a lazy proxy without a target
      logger.warn("Encrypted column {} is not checked: it cannot be read ({})", column, cause(ex));
    }
    if (!connection.getAutoCommit()) {
      connection.rollback(); // a database may accept nothing after an error
    }
  }

  private static String cause(Exception ex) {
    return ex instanceof SQLException sql
        ? "SQL state " + sql.getSQLState()
        : ex.getClass().getSimpleName();
  }

  private void check(TableColumn column, Connection connection) throws SQLException {
    Optional<LiveColumn> live = LiveColumn.find(connection, column.table(), column.name());
    if (live.isPresent()) { // else the sample warns
      checkObstacles(column.name(), column, live.get());
      warnOfComputations(column, live.get().entry());
      checkValues(column, live.get());
      noteRisks(column, live.get());
    }
    TableColumn.Index index = column.index();
    Optional<LiveColumn> indexes =
        index == null
            ? Optional.empty()
            : LiveColumn.find(connection, column.table(), index.name());
    if (index != null && indexes.isPresent()) {
      LiveColumn stored = indexes.get();
      checkObstacles(index.name(), column, stored);
      if (!stored.stores(StoredForm.BYTES) || !stored.fits(StoredForm.INDEX_SIZE)) {
        problems.add(
            "Column %s.%s is a %s, which cannot store the %s bytes of the index of %s"
                .formatted(
                    column.table(),
                    index.name(),
                    stored.type(),
                    StoredForm.INDEX_SIZE,
                    attribute(column)));
        statements.addAll(stored.statementsToStore(StoredForm.BYTES, StoredForm.INDEX_SIZE));
      }
    }
  }

  private void noteRisks(TableColumn column, LiveColumn live) throws SQLException {
    risks.add(
        new BulkRisk(
            column,
            live.shape().hasDefault() ? List.of(live.entry().statementToDropDefault()) : List.of(),
            LiveColumn.obstacles(live.entry().triggers(), Effect.MAY_COMPUTE)));
  }

  private void checkObstacles(String name, TableColumn column, LiveColumn live)
      throws SQLException {
    for (Obstacle each : live.obstacles()) {
      problems.add(
          "Column %s.%s has %s, which does not work with the ciphertexts of %s"
              .formatted(column.table(), name, each.what(), attribute(column)));
      statements.add(each.drop());
    }
  }

  /** The database sees only ciphertexts, which differ for equal values. No data is lost by that. */
  private static void warnOfComputations(TableColumn column, CatalogEntry entry)
      throws SQLException {
    BlindSpot unresolved = entry.unresolved();
    if (unresolved != null) {
      logger.warn(
          "The keys and triggers of column {} are not checked: {}", column, unresolved.cause());
      return;
    }
    if (entry.isUnique()) {
      logger.warn(
          "Column {} has a unique constraint, which does not notice equal values once they are"
              + " encrypted. Move it to the column of a blind index for {}",
          column,
          attribute(column));
    }
    List<String> users = new ArrayList<>();
    entry.derivedColumns().forEach(name -> users.add("the generated column " + name));
    entry
        .triggers()
        .forEach(
            (trigger, effect) -> {
              if (effect == Effect.ASSIGNS || effect == Effect.MAY_COMPUTE) {
                users.add("the trigger " + trigger.name());
              }
            });
    if (entry.foreignKeys().stream().anyMatch(ForeignKey::cascades)) {
      users.add("a foreign key that copies it");
    }
    if (!users.isEmpty()) {
      logger.warn(
          "Column {} is used by {}. The database sees the ciphertexts of {}, not its values",
          column,
          String.join(" and ", users),
          attribute(column));
    }
  }

  private void checkValues(TableColumn column, LiveColumn live) throws SQLException {
    StoredForm form = column.form();
    long shortest = form.size(column.declared().cipher().overhead());
    long declared = column.mapping().plaintextBytes();
    long needed = LiveColumn.sizeFor(declared, form);
    long room = live.shape().room();
    List<String> largeObjects =
        column.mapping().wasLargeObject() ? live.largeObjectsAsText() : List.of();
    if (!live.stores(form)) {
      deletesLargeObjects |= live.shape().kind() == Kind.LARGE_OBJECT;
      refuse(column, "is a %s, which cannot store".formatted(live.type()), live, needed);
    } else if (room < shortest) {
      refuse(column, "has room for %s %s, too few for".formatted(room, form.unit()), live, needed);
    } else if (!largeObjects.isEmpty()) {
      deletesLargeObjects = true;
      problems.add(
          "Column %s contains the numbers of large objects instead of the text of %s"
              .formatted(column, attribute(column)));
      statements.addAll(largeObjects);
    } else if (form == StoredForm.TEXT && live.rejects(shortest) && live.rejects(needed)) {
      refuse(column, "has a check constraint that rejects", live, needed);
    } else if (room < needed || live.shape().kind() == Kind.PADDED_BYTES) {
      logger.warn(
          "Column {} is a {}, with room for {} bytes of the plaintext of {}. Other values are"
              + " refused. To store them:{}{}",
          column,
          live.type(),
          form.longest(room) - column.declared().cipher().overhead(),
          attribute(column),
          System.lineSeparator(),
          LiveColumn.indented(live.statementsToStore(form, needed)));
    }
    if (live.shape().hasDefault() && live.stores(form)) {
      logger.warn(
          "Column {} has a default, which is not encrypted. Initialize {} in its class instead:{}{}",
          column,
          attribute(column),
          System.lineSeparator(),
          LiveColumn.indented(List.of(live.entry().statementToDropDefault())));
    }
  }

  private void refuse(TableColumn column, String reason, LiveColumn live, long needed)
      throws SQLException {
    problems.add("Column %s %s the ciphertexts of %s".formatted(column, reason, attribute(column)));
    if (live.isBinary() && column.form() == StoredForm.TEXT) {
      problems.add(
          "If %s is stored as bytes, also annotate it with @JdbcTypeCode(SqlTypes.VARBINARY)"
              .formatted(attribute(column)));
    }
    statements.addAll(live.statementsToStore(column.form(), needed));
  }

  private static String attribute(TableColumn column) {
    return column.declared().attribute();
  }
}
