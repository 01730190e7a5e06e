package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.UniqueRule;
import dev.latchkey.fields.internal.value.PlaintextSpellings;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.DuplicateSearch;
import java.util.List;

/** The unique keys of a table's blind indexes, as its last verdict has them. */
record UniqueKeys(String table, List<DuplicateSearch> searches) {

  static UniqueKeys of(GuardedTable table, List<UniqueRule> rules) {
    List<AttributeColumn> columns = table.columns().stream().map(ColumnGuard::column).toList();
    return new UniqueKeys(
        table.name(),
        rules.stream()
            .map(
                rule ->
                    new DuplicateSearch(
                        rule,
                        columns.stream().filter(it -> rule.values().contains(it.name())).toList()))
            .toList());
  }

  boolean has(List<UniqueRule> rules) {
    return searches.stream().map(DuplicateSearch::rule).toList().equals(rules);
  }

  /** Returns whether writes to a column find their duplicates among its plaintext rows. */
  boolean searchPlaintextOf(String column) {
    return searches.stream()
        .filter(each -> each.rule().values().contains(column))
        .allMatch(
            each ->
                each.rule().isDecidable()
                    && !each.fails()
                    && each.columns().stream().allMatch(UniqueKeys::hasCertainPlaintext));
  }

  /** A converter may write another text for the same value each time. */
  private static boolean hasCertainPlaintext(AttributeColumn column) {
    return column.declared().cipher().former() == null
        && PlaintextSpellings.of(column.declared().cipher(), column.form()) != null;
  }
}
