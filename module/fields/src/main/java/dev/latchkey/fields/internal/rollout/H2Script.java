package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import dev.latchkey.sql.internal.dialect.H2Table;
import dev.latchkey.sql.internal.dialect.H2Table.Constraint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a migration means for an H2 database that tests or developers build from the same
 * migrations. No older instance runs there, so it needs no care for locks, and a unique key over
 * values can stay next to the one over their blind index.
 */
@FunctionalInterface
interface H2Script {

  /** The statements that match those of one step for one table. */
  List<String> statements(Verdict verdict, Step step);

  default List<String> of(Collection<TablePlan> tables, Step... steps) {
    return Stream.of(steps)
        .flatMap(
            step ->
                tables.stream()
                    .flatMap(TablePlan::verdicts)
                    .flatMap(each -> statements(each, step).stream()))
        .toList();
  }

  static H2Script encrypting() {
    return (verdict, step) -> {
      List<String> statements = new ArrayList<>();
      due(verdict, step).forEach(each -> statements.addAll(clear(each)));
      Set<String> rest = new LinkedHashSet<>();
      for (Finding each : due(verdict, step)) {
        rest.addAll(step == Step.PREPARE ? prepare(each.column()) : keys(each.column(), verdict));
      }
      statements.addAll(rest);
      return statements;
    };
  }

  /** Each finding is about one unique key over a blind index. */
  static H2Script decrypting() {
    return (verdict, step) ->
        due(verdict, step).stream()
            .map(Finding::column)
            .map(each -> table(each).dropOne(Constraint.UNIQUE, indexColumns(each)))
            .toList();
  }

  static H2Script withoutNextColumn(String name) {
    return (verdict, step) ->
        due(verdict, step).stream()
            .map(each -> table(each.column()))
            .map(
                table ->
                    step == Step.PREPARE
                        ? table.dropOne(Constraint.UNIQUE, List.of(name))
                        : table.dropColumn(name))
            .toList();
  }

  private static List<Finding> due(Verdict verdict, Step step) {
    return verdict.findings().stream()
        .filter(each -> each.step() == step && !each.changes().isEmpty())
        .toList();
  }

  /** Drops what the other database drops. A check can also vanish with the type of its column. */
  private static List<String> clear(Finding finding) {
    H2Table table = table(finding.column());
    String column = finding.column().name();
    if (finding.summary().contains("has a check constraint")) {
      return List.of(table.dropOne(Constraint.CHECK, List.of(column)));
    }
    if (finding.changes().stream().anyMatch(each -> each.phase() != Change.Phase.CLEAR)) {
      return List.of();
    }
    if (finding.summary().contains("has a foreign key")) {
      return List.of(table.dropOne(Constraint.FOREIGN_KEY, List.of(column)));
    }
    return finding.summary().contains("has a default")
        ? List.of(table.dropDefault(column))
        : List.of();
  }

  private static List<String> prepare(ColumnNeeds column) {
    H2Table table = table(column);
    List<String> statements = new ArrayList<>();
    statements.add(table.widen(column.name(), column.form() == StoredForm.TEXT));
    indexColumns(column).forEach(it -> statements.add(table.addBytes(it, StoredForm.INDEX_SIZE)));
    indexColumns(column).stream().limit(1).map(table::index).forEach(statements::add);
    return statements;
  }

  /** H2 has neither partial indexes nor indexes of expressions, so it has no such key to match. */
  private static List<String> keys(ColumnNeeds column, Verdict verdict) {
    ColumnNeeds.Index index = column.index();
    List<String> mapped =
        verdict.unique().stream().flatMap(it -> indexColumns(it).stream()).toList();
    return verdict.uniqueKeys().stream()
        .filter(key -> index != null && key.covers(SqlName.of(index.name()).name()))
        .filter(key -> KeyMeaning.of(key).filter().isEmpty())
        .filter(key -> key.parts().stream().allMatch(part -> part.column() != null))
        .flatMap(key -> withTwins(key, verdict.unique()).stream())
        .map(key -> table(column).unique(key, mapped))
        .toList();
  }

  /** The indexes of one keyset move to their next columns together. */
  private static List<List<String>> withTwins(TableIndex key, List<ColumnNeeds> columns) {
    List<ColumnNeeds.Index> indexes =
        columns.stream().map(each -> requireNonNull(each.index())).toList();
    List<List<String>> keys = new ArrayList<>();
    keys.add(key.parts().stream().map(TableIndex.Part::expression).toList());
    for (String keyset : indexes.stream().map(ColumnNeeds.Index::keyset).distinct().toList()) {
      for (List<String> parts : List.copyOf(keys)) {
        keys.add(parts.stream().map(part -> onNext(part, keyset, indexes)).toList());
      }
    }
    return keys;
  }

  private static String onNext(String column, String keyset, List<ColumnNeeds.Index> indexes) {
    return indexes.stream()
        .filter(each -> each.keyset().equals(keyset))
        .filter(each -> SqlName.of(each.name()).name().equalsIgnoreCase(SqlName.of(column).name()))
        .flatMap(each -> Stream.ofNullable(each.next()))
        .findFirst()
        .orElse(column);
  }

  private static List<String> indexColumns(ColumnNeeds column) {
    ColumnNeeds.Index index = column.index();
    return index == null
        ? List.of()
        : Stream.concat(Stream.of(index.name()), Stream.ofNullable(index.next())).toList();
  }

  private static H2Table table(ColumnNeeds column) {
    return new H2Table(SqlName.of(column.table()));
  }
}
