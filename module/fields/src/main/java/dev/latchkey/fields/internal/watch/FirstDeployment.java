package dev.latchkey.fields.internal.watch;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.PauseScript;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.Script;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Stops the first deployment that would encrypt a column whose unique key then compares
 * ciphertexts. The owner of a keyset records the names of its columns at the end of startup, so a
 * column with a recorded name is in production, and has to start again.
 */
record FirstDeployment(RotationService keysets, DataSource database) {

  /**
   * Checks the tables that have such a key.
   *
   * @throws LatchkeyException with the statements that move the keys
   */
  void check(Map<GuardedTable, Verdict> tables) {
    List<Verdict> refused = new ArrayList<>();
    tables.forEach(
        (table, verdict) -> {
          if (verdict.findings().stream().anyMatch(each -> isRefused(each, table))) {
            refused.add(beforeRollout(table, verdict).only(FirstDeployment::isNeeded));
          }
        });
    if (!refused.isEmpty()) {
      throw refusal(refused);
    }
  }

  private boolean isRefused(Finding finding, GuardedTable table) {
    return finding.stranded() != null
        && finding.column().isEncrypting()
        && table.columns().stream()
            .map(ColumnGuard::column)
            .anyMatch(each -> each.name().equals(finding.column().name()) && isNew(each));
  }

  /** Returns whether this application owns the keysets of a column, and none has recorded it. */
  private boolean isNew(AttributeColumn column) {
    String name = column.dataName(database);
    return column.declared().keysets().stream()
        .allMatch(
            each ->
                keysets
                    .owned(each.keyset())
                    .flatMap(it -> it.data().storedNames())
                    .filter(it -> !it.data().containsKey(name))
                    .isPresent());
  }

  /** No run can fill the indexes before the first start, so the keys move as in a pause. */
  private Verdict beforeRollout(GuardedTable table, Verdict deployed) {
    try {
      return Route.to(database).read(table::judgeBeforeRollout);
    } catch (SQLException ex) {
      return deployed;
    }
  }

  /** The statements that move a key rely on those of step 1. */
  private static boolean isNeeded(Finding finding) {
    return finding.stranded() != null
        || (finding.step() == Step.PREPARE && !finding.changes().isEmpty());
  }

  private static LatchkeyException refusal(List<Verdict> verdicts) {
    return new LatchkeyException(
        verdicts.stream()
            .flatMap(each -> each.texts().stream())
            .distinct()
            .collect(joining(System.lineSeparator())),
        Stream.concat(toMove(verdicts), toReplace(verdicts))
            .collect(joining(System.lineSeparator())));
  }

  private static Stream<String> toMove(List<Verdict> verdicts) {
    String steps =
        "with the mode write, and follow the steps that `latchkey encrypt-column` prints";
    if (verdicts.stream().allMatch(each -> each.changes(Step.CONSTRAIN).isEmpty())) {
      return Stream.empty();
    }
    if (verdicts.stream().anyMatch(each -> !PauseScript.obstacles(each).isEmpty())) {
      return Stream.of("Deploy %s.".formatted(steps));
    }
    Script script =
        verdicts.stream().map(FirstDeployment::withoutChecks).reduce(Script.EMPTY, Script::then);
    return Stream.concat(
        Stream.of(
            "If a version without encryption still runs, deploy %s. Otherwise, alter the table:%n%n%s%n"
                .formatted(steps, Script.indented(script.statements()))),
        script.effects().stream());
  }

  private static Stream<String> toReplace(List<Verdict> verdicts) {
    if (verdicts.stream().flatMap(FirstDeployment::unmovable).findAny().isEmpty()) {
      return Stream.empty();
    }
    List<Change> drops =
        verdicts.stream()
            .flatMap(
                verdict ->
                    unmovable(verdict)
                        .filter(key -> key.state() == TableIndex.State.REPLACEABLE)
                        .map(verdict.ddl()::drop))
            .distinct()
            .toList();
    String advice =
        "To keep the values unique, give the column a blind index with a unique key. With Spring Data JDBC, compute that index yourself. Then drop the old key";
    return Stream.of(
        drops.isEmpty()
            ? advice + "."
            : "%s:%n%n%s".formatted(advice, Script.indented(Ddl.statements(drops))));
  }

  /** The checks would fail, since no row has its index yet. */
  private static Script withoutChecks(Verdict verdict) {
    return Stream.of(Step.PREPARE, Step.CONSTRAIN)
        .map(step -> verdict.changes(step).stream().filter(each -> !each.isCheck()).toList())
        .map(verdict.ddl()::script)
        .reduce(Script.EMPTY, Script::then);
  }

  private static Stream<TableIndex> unmovable(Verdict verdict) {
    return verdict.findings().stream()
        .filter(each -> each.changes().isEmpty())
        .map(each -> requireNonNull(each.stranded()));
  }
}
