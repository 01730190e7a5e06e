package dev.latchkey.fields.internal.schema;

import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.Script;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the judge has found in a table.
 *
 * @param newKeys the unique keys that the statements create
 * @param uniqueKeys all unique keys once the statements have run, without new twins
 * @param unique the columns whose blind index is in a unique key once the statements have run
 * @param rules what the unique keys of the schema demand of the blind indexes; null if the table
 *     was not found
 * @param withoutIndex the columns whose index column is missing or cannot store indexes
 * @param largeObjects the columns that contain the numbers of large objects instead of values
 * @param unguarded for each column whose index has a next column, why a step of its rotation could
 *     admit duplicates; an empty list if it cannot
 */
public record Verdict(
    List<Finding> findings,
    List<TableIndex> newKeys,
    List<TableIndex> uniqueKeys,
    List<ColumnNeeds> unique,
    @Nullable List<UniqueRule> rules,
    List<ColumnNeeds> withoutIndex,
    List<ColumnNeeds> largeObjects,
    Map<ColumnNeeds, List<String>> unguarded,
    Ddl ddl) {

  /** A verdict that has only findings. */
  public static Verdict of(List<Finding> findings, Ddl ddl) {
    return new Verdict(
        findings, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(), ddl);
  }

  /** The same verdict with only some of its findings. */
  public Verdict only(Predicate<Finding> wanted) {
    return new Verdict(
        findings.stream().filter(wanted).toList(),
        newKeys,
        uniqueKeys,
        unique,
        rules,
        withoutIndex,
        largeObjects,
        unguarded,
        ddl);
  }

  public List<Change> changes(Step step) {
    return findings.stream()
        .filter(each -> each.step() == step)
        .flatMap(each -> each.changes().stream())
        .toList();
  }

  /** The statements of both steps. */
  public Script script() {
    return ddl.script(changes(Step.PREPARE)).then(ddl.script(changes(Step.CONSTRAIN)));
  }

  public List<String> texts() {
    return findings.stream().map(Finding::text).distinct().toList();
  }
}
