package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import dev.latchkey.reencryption.internal.AllowedTriggers.Undecided;
import dev.latchkey.sql.internal.dialect.Questions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports the update triggers that would stop a run. If the steps of a table include such a run,
 * the triggers hold back its migrations, so that the team decides before it has changed anything.
 */
record TriggerReport(AllowedTriggers allowed, TablePlan steps, Connection connection) {

  /** Returns the findings for the encrypted columns of a table, or of its history. */
  List<Finding> of(List<ColumnNeeds> columns, Verdict verdict) throws SQLException {
    List<String> rewritten = columns.stream().flatMap(TriggerReport::withIndexes).toList();
    Set<Undecided> triggers = new LinkedHashSet<>();
    Set<ColumnNeeds> firing = new LinkedHashSet<>();
    List<ColumnNeeds> stopped = new ArrayList<>();
    for (ColumnNeeds each : columns) {
      for (String name : withIndexes(each).toList()) {
        List<Undecided> fired =
            new Questions(connection)
                .ask(
                    "its triggers",
                    () -> allowed.undecided(connection, each.table(), name, rewritten, rewritten))
                .orElseGet(() -> allowed.unseen(each.table()));
        if (!fired.isEmpty()) {
          triggers.addAll(fired);
          firing.add(each);
          boolean stopsIndex = !name.equals(each.name()) && !fired.getFirst().isUnseen();
          if (getsEncrypted(each) || (stopsIndex && getsIndexes(each, verdict))) {
            stopped.add(each);
          }
        }
      }
    }
    if (!stopped.isEmpty()) {
      Stream.of(Step.values()).forEach(steps::holdBack);
    }
    return firing.stream()
        .map(each -> finding(each, stopped.contains(each), allowed.objection(triggers)))
        .toList();
  }

  private Finding finding(ColumnNeeds column, boolean isStopped, String objection) {
    return Stream.of(Step.values())
        .filter(step -> isStopped && steps.needs(step))
        .findFirst()
        .map(step -> Finding.obstacle(column, Weight.BLOCKS, step, objection))
        .orElseGet(
            () ->
                Finding.of(
                    column,
                    isStopped ? Weight.BLOCKS : Weight.NOTE,
                    "Before the next re-encryption: " + objection));
  }

  private static Stream<String> withIndexes(ColumnNeeds column) {
    return Stream.of(
            Stream.of(column.name()),
            Stream.ofNullable(column.index()).map(ColumnNeeds.Index::name),
            Stream.ofNullable(column.nextColumn()))
        .flatMap(each -> each);
  }

  private boolean getsEncrypted(ColumnNeeds column) {
    return !column.isEncrypting()
        || steps.columns().stream()
            .anyMatch(
                it -> it.attribute().column().equals(column.name()) && it.counts().plain() > 0);
  }

  private boolean getsIndexes(ColumnNeeds column, Verdict verdict) {
    return steps.isHeldBack(Step.CONSTRAIN)
        || verdict.withoutIndex().contains(column)
        || verdict.findings().stream().anyMatch(it -> it.isOfNextColumn() && it.belongsToScript());
  }
}
