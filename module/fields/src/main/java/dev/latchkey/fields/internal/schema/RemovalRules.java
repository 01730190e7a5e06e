package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.schema.IndexPairs.Pair;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.State;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Removes a next column, whether the mapping still has it or not. Its keys go before the
 * deployment, which also stops the rotation. The column goes afterwards.
 */
record RemovalRules(Examination table, String name) {

  void judge(Column any) throws SQLException {
    ColumnNeeds needs = any.needs();
    ColumnDefinition found =
        ColumnDefinition.find(table.connection(), needs.table(), name).orElse(null);
    if (found == null) {
      table.add(
          any,
          Weight.PROBLEM,
          "There is no column %s.%s. Check its name, unless you have dropped it"
              .formatted(needs.table(), name));
      return;
    }
    SqlName owner = found.entry().storedTable();
    SqlName next = found.entry().storedName();
    if (!table.knowsIndexes() || !isNextColumn(found)) {
      table.add(
          any,
          Weight.PROBLEM,
          "Column %s.%s is not known to be the next column of a blind index. Check its name"
              .formatted(owner, next));
      return;
    }
    IndexPairs pairs = IndexPairs.of(table);
    for (TableIndex key : table.indexes()) {
      if (key.isUnique() && pairs.covers(key, next)) {
        table.add(drop(key, next, pairs, needs));
      }
    }
    table.add(
        Finding.of(
                needs,
                Weight.NOTE,
                "Without column %s.%s, the key of a unique index no longer rotates"
                    .formatted(owner, next))
            .correctedIn(
                Step.CONSTRAIN, table.ddl().dropIndexes(owner, next, StoredForm.INDEX_SIZE)));
    pairs.pairs().stream()
        .filter(each -> each.next().name().equalsIgnoreCase(next.name()))
        .map(each -> each.column().needs())
        .forEach(
            each ->
                table.add(
                    Finding.obstacle(
                        each,
                        Weight.NOTE,
                        Step.CONSTRAIN,
                        "remove nextColumn from " + each.attribute())));
  }

  /** A mistyped name must not lead to a statement that drops data. */
  private boolean isNextColumn(ColumnDefinition column) throws SQLException {
    SqlName next = column.entry().storedName();
    return column.isBinary()
        && table.columns().stream()
            .noneMatch(
                each ->
                    each.name().equalsIgnoreCase(next.name())
                        || (each.isIndexed()
                            && each.indexName().name().equalsIgnoreCase(next.name())))
        && !new Queries(table.connection())
            .exists(
                "select 1 from %s where octet_length(%s) <> %s %s"
                    .formatted(
                        column.entry().storedTable(),
                        next,
                        StoredForm.INDEX_SIZE,
                        column.entry().syntax().limit(1)));
  }

  private Finding drop(TableIndex twin, SqlName next, IndexPairs declared, ColumnNeeds any) {
    for (Column column : table.columns().stream().filter(Column::isIndexed).toList()) {
      IndexPairs pairs = declared.with(new Pair(column, next));
      boolean mayOwnIt =
          column.needs().nextColumn() == null
              ? declared.pairs().stream()
                  .noneMatch(each -> each.next().name().equalsIgnoreCase(next.name()))
              : column.nextName().name().equalsIgnoreCase(next.name());
      if (mayOwnIt
          && table.indexes().stream().anyMatch(key -> guardsWithout(twin, key, next, pairs))) {
        List<Change> changes = new ArrayList<>(List.of(table.ddl().drop(twin)));
        table.columns().stream()
            .filter(Column::isIndexed)
            .forEach(
                each -> changes.addAll(table.ddl().requireOneKey(twin.table(), each.indexName())));
        return Finding.of(
                column.needs(),
                Weight.NOTE,
                "The unique key %s covers %s, which a version without nextColumn does not write"
                    .formatted(twin.name(), next))
            .correctedIn(Step.PREPARE, changes);
      }
    }
    return Finding.obstacle(
        any,
        Weight.PROBLEM,
        Step.PREPARE,
        "the unique key %s has no twin on the first column. Create the twin, or drop the key if the table does not need it"
            .formatted(twin.name()));
  }

  /** A key whose filter names the next column would be dropped with that column. */
  private static boolean guardsWithout(
      TableIndex twin, TableIndex key, SqlName next, IndexPairs pairs) {
    return key.isUnique()
        && key.state() != State.INVALID
        && !pairs.coversNext(key)
        && !Sql.mayName(Objects.toString(key.filter(), "") + key.options().included(), next.name())
        && pairs.ruleOf(key).equals(pairs.ruleOf(twin));
  }
}
