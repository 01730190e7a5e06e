package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.rows.RowScan;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.util.List;
import java.util.stream.Stream;

/**
 * Steps 1 and 3 in one file, for an application that is stopped. The unique keys move to blind
 * indexes that are still empty.
 */
final class PauseMigration {

  private static final String HEADING =
      "1 to 3. Scale the application to zero first: no older instance may run once these have run. After that, a rollback needs the way back in Latchkey's docs/fields/existing-rows.md.";

  private PauseMigration() {}

  /** Takes the verdicts for all tables, and at least one. */
  static MigrationFile of(List<Verdict> verdicts) {
    List<Change> checks =
        verdicts.stream()
            .flatMap(each -> each.newKeys().stream().flatMap(key -> requireDistinct(key, each)))
            .toList();
    List<List<Change>> steps =
        List.of(checks, changes(verdicts, Step.PREPARE), changes(verdicts, Step.CONSTRAIN));
    return new MigrationFile("pause", HEADING, verdicts.get(0).ddl().offlineScript(steps));
  }

  /** The keys for which all rows without an index would be duplicates. */
  static List<Finding> obstacles(Verdict verdict) {
    return verdict.newKeys().stream()
        .filter(key -> key.options().nullsAreEqual())
        .flatMap(
            key ->
                columnsIn(key, verdict)
                    .map(
                        column ->
                            Finding.obstacle(
                                column,
                                Finding.Weight.PROBLEM,
                                Step.CONSTRAIN,
                                "the unique key %s treats nulls as equal, so it cannot move to an empty blind index. Run the command without --with-pause"
                                    .formatted(key.name()))))
        .toList();
  }

  private static List<Change> changes(List<Verdict> verdicts, Step step) {
    return verdicts.stream()
        .flatMap(each -> each.changes(step).stream())
        .filter(each -> !each.isCheck())
        .toList();
  }

  /** The command has searched only one database for duplicates, and before the pause. */
  private static Stream<Change> requireDistinct(TableIndex key, Verdict verdict) {
    List<ColumnNeeds> columns =
        columnsIn(key, verdict)
            .filter(each -> !each.isEncrypting() || verdict.withoutIndex().contains(each))
            .toList();
    Ddl ddl = verdict.ddl();
    return columns.stream().anyMatch(PauseMigration::foldsCase)
        ? ddl.requireDistinct(key, sql -> overValues(sql, columns, ddl)).stream()
        : Stream.empty();
  }

  private static String overValues(String expression, List<ColumnNeeds> columns, Ddl ddl) {
    String sql = expression;
    for (ColumnNeeds each : columns) {
      sql =
          CatalogExpressions.renamed(
              sql, RowScan.indexOf(each), ddl.comparable(each.name(), foldsCase(each)));
    }
    return sql;
  }

  private static boolean foldsCase(ColumnNeeds column) {
    ColumnNeeds.Index index = requireNonNull(column.index());
    return index.isOfText() && index.foldsCase();
  }

  private static Stream<ColumnNeeds> columnsIn(TableIndex key, Verdict verdict) {
    return verdict.unique().stream().filter(each -> key.covers(RowScan.indexOf(each)));
  }
}
