package dev.latchkey.fields.internal.watch;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.rows.KeySample;
import dev.latchkey.fields.internal.rows.RowSample;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.TableJudge;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.internal.Purpose;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.sql.internal.ddl.Script;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Compares encrypted columns with their database at startup. Startup fails only if every write
 * would fail or lose data, or if no row can be read. Everything else is a warning.
 */
public final class StartupChecks {

  private static final Logger logger = LoggerFactory.getLogger(StartupChecks.class);

  private StartupChecks() {}

  /**
   * Lets each table be judged. The columns also keep what they learn for their writes.
   *
   * @param problems receives the findings that do not fail startup
   * @param isNeeded selects the columns whose tables can fail startup
   * @return the tables with a unique key that compares ciphertexts, for {@link FirstDeployment}
   * @throws LatchkeyException with the statements for all tables that cannot be written
   */
  static Map<GuardedTable, Verdict> checkDefinitions(
      List<ColumnGuard> columns,
      DataSource database,
      TableProblems problems,
      Predicate<AttributeColumn> isNeeded) {
    Map<GuardedTable, Verdict> unguarded = new LinkedHashMap<>();
    List<Verdict> refused = new ArrayList<>();
    List<GuardedTable> tables = GuardedTable.of(columns);
    tables.forEach(table -> problems.add(table, database));
    each(
        tables,
        database,
        (table, connection) -> {
          for (ColumnGuard column : table.columns()) {
            column.learn(connection);
          }
          Verdict verdict = table.judge(connection);
          if (verdict.findings().stream().anyMatch(it -> it.weight() == Weight.FATAL)
              && table.columns().stream().map(ColumnGuard::column).anyMatch(isNeeded)) {
            // the statements of step 1 depend on each other, and those of step 3 on them
            refused.add(
                verdict.only(it -> it.weight() == Weight.FATAL || it.step() == Step.PREPARE));
            verdict = verdict.only(it -> !it.belongsToScript());
          }
          if (verdict.findings().stream().anyMatch(it -> it.stranded() != null)) {
            unguarded.put(table, verdict);
          }
          problems.present(table, verdict, database);
          TableAdvice.logPause(table, connection);
        });
    if (!refused.isEmpty()) {
      throw refusal(refused);
    }
    return unguarded;
  }

  /**
   * Fails if the index of a column needs a decision before a schema update creates it.
   *
   * @throws LatchkeyException with that decision
   */
  static void checkNewIndexes(List<ColumnGuard> columns, DataSource database) {
    List<Finding> obstacles = new ArrayList<>();
    CheckLoop.run(
        columns.stream()
            .map(each -> ColumnNeeds.of(each.column()))
            .filter(each -> each.index() != null && !each.index().statesNormalization())
            .toList(),
        database,
        (column, connection) -> {
          String index = requireNonNull(column.index()).name();
          if (ColumnDefinition.find(connection, column.table(), index).isEmpty()) {
            obstacles.addAll(TableJudge.beforeIndexing(column, connection));
          }
        },
        (text, ex) -> logger.debug(text)); // the check of the definitions warns
    if (!obstacles.isEmpty()) {
      throw new LatchkeyException(
          obstacles.stream().map(Finding::summary).collect(joining(System.lineSeparator())),
          obstacles.stream().map(Finding::details).distinct().collect(joining(" ")));
    }
  }

  private static LatchkeyException refusal(List<Verdict> verdicts) {
    Script script = verdicts.stream().map(Verdict::script).reduce(Script.EMPTY, Script::then);
    return new LatchkeyException(
        verdicts.stream()
            .flatMap(it -> it.texts().stream())
            .collect(joining(System.lineSeparator())),
        ("A ciphertext is text or bytes, and is longer than its plaintext. SQL cannot compute"
                + " with it. Alter the table%s:%n%n%s%n%n%sFor a table with rows, `latchkey encrypt-column --migration FILE`"
                + " saves the statements of each step, or with --with-pause all of them.")
            .formatted(
                verdicts.stream().allMatch(it -> it.largeObjects().isEmpty())
                    ? ""
                    : ", which moves its large objects into the column and deletes them",
                Script.indented(script.statements()),
                script.effects().stream()
                    .map(it -> it + System.lineSeparator())
                    .collect(joining())));
  }

  /**
   * Opens a few rows of each column.
   *
   * @throws LatchkeyException if none of a column's rows with an enabled key opens
   */
  public static void checkRows(List<AttributeColumn> columns, DataSource database) {
    each(
        columns,
        database,
        (column, connection) -> RowSample.check(column, 0, /* hasTenants= */ false, connection));
  }

  /**
   * Does the same among the first rows of each table. The keysets that this needs are created
   * beforehand, since their store may need the only connection.
   */
  static void checkFirstRows(
      List<AttributeColumn> columns, DataSource database, boolean hasTenants) {
    List<KeySample> needed = new ArrayList<>();
    CheckLoop.run(
        columns.stream().flatMap(KeySample::of).filter(ForeignRows::awaitsFirstUse).toList(),
        database,
        (sample, connection) -> {
          if (RowSample.hasValues(sample.column(), Pass.RANGE, connection)) {
            needed.add(sample);
          }
        },
        (text, ex) -> logger.debug(text)); // the check below warns
    needed.forEach(KeySample::createKeysets);
    each(
        columns,
        database,
        (column, connection) -> RowSample.check(column, Pass.RANGE, hasTenants, connection));
  }

  /** Throws a refusal, or only logs it in an action that writes no row of these keysets. */
  static void failIfWriting(
      LatchkeyException refusal, List<String> keysets, ConfigurableEnvironment environment) {
    if (ProcessPurpose.in(environment) == Purpose.SERVICE
        || (ProcessPurpose.has(ProcessPurpose.Trait.REWRITES_ROWS, environment)
            && ProcessPurpose.needsRowsOf(keysets, environment))) {
      throw refusal;
    }
    logger.warn("{}. {}", refusal.getMessage(), refusal.action());
  }

  private static <C> void each(List<C> columns, DataSource database, CheckLoop.Check<C> check) {
    CheckLoop.run(
        columns, database, check, (text, ex) -> logger.warn("{} ({})", text, CheckLoop.cause(ex)));
  }
}
