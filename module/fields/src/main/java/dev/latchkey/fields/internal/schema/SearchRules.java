package dev.latchkey.fields.internal.schema;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Kind;
import dev.latchkey.sql.internal.catalog.TableIndex.State;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides which column and which database indexes the searches of an attribute need. */
record SearchRules(Examination table, IndexNames names) {

  void judge(Column column) throws SQLException {
    if (!column.isIndexed()) {
      return;
    }
    ColumnNeeds needs = column.needs();
    SqlName index = column.indexName();
    SqlName owner = column.value().entry().storedTable();
    TableIndex lookup = TableIndex.of("", owner, Kind.INDEX, List.of(index.text()));
    if (column.index() == null) {
      List<Change> changes = new ArrayList<>(table.ddl().create(names.named(lookup)));
      changes.add(table.ddl().addBytes(owner, index, StoredForm.INDEX_SIZE));
      table.ask(column, "its database indexes", it -> changes.addAll(composites(it)));
      table.add(
          Finding.of(
                  needs,
                  Weight.FATAL,
                  "Column %s.%s is missing: it stores the blind index of %s"
                      .formatted(needs.table(), index, needs.attribute()))
              .settledByPause()
              .correctedIn(Step.PREPARE, changes));
    } else if (support(column.name()) > support(index.name())) {
      table.add(
          Finding.of(
                  needs,
                  Weight.PROBLEM,
                  "Column %s.%s leads no database index, so a search for %s reads the whole table"
                      .formatted(needs.table(), index, needs.attribute()))
              .settledByPause()
              .correctedIn(Step.PREPARE, table.ddl().create(names.named(lookup))));
    }
  }

  /**
   * Returns the index by which a write finds its duplicate among the plaintext rows, if it compares
   * them in lower case. The index loses each row that gets its blind index.
   */
  List<Change> forDuplicates(Column column) throws SQLException {
    ColumnNeeds needs = column.needs();
    ColumnNeeds.Index index = requireNonNull(needs.index());
    if (needs.isEncrypting()
        || !index.isOfText()
        || !index.foldsCase()
        || !table.ddl().hasPartialIndexes()
        || !column.value().shape().isText()
        || Dialects.of(table.connection())
            .findsByParameter(SqlName.of(needs.table()), SqlName.of(needs.name()), "a", "A")) {
      return List.of();
    }
    String value = column.value().entry().storedName().text();
    TableIndex lower =
        TableIndex.of(
                "",
                column.value().entry().storedTable(),
                Kind.INDEX,
                List.of("lower(%s)".formatted(value)))
            .where(column.indexName().text() + " is null");
    boolean exists =
        table.indexes().stream()
            .filter(each -> each.state() != State.INVALID)
            .anyMatch(
                each -> KeyMeaning.of(each).parts().containsAll(KeyMeaning.of(lower).parts()));
    return exists ? List.of() : table.ddl().create(names.lowerCase(lower, value));
  }

  /** Copies the composite indexes of a value, so that a search reads no more rows than before. */
  private List<Change> composites(Column column) throws SQLException {
    KeyTranslation translation = KeyTranslation.of(table);
    List<Change> changes = new ArrayList<>();
    for (TableIndex each : table.indexes()) {
      boolean isFirst =
          translation.valuesIn(each).stream()
                  .filter(it -> it.index() == null)
                  .toList()
                  .indexOf(column)
              == 0;
      boolean isOrdinary =
          !each.isUnique() && !IndexNames.isOfPlaintext(each) && each.options().method().isEmpty();
      Optional<TableIndex> copy = translation.onIndexes(each).filter(it -> it.parts().size() > 1);
      if (isFirst && isOrdinary && copy.isPresent()) {
        changes.addAll(table.ddl().create(names.named(copy.get())));
      }
    }
    return changes;
  }

  /** How well indexes serve a column: 2 if one begins with it, 1 if one contains it, or else 0. */
  private int support(String column) {
    return table.indexes().stream()
        .filter(each -> each.state() != State.INVALID && each.covers(column))
        .mapToInt(
            each ->
                KeyMeaning.of(each).filter().isEmpty()
                        && CatalogExpressions.reads(each.parts().get(0).expression(), column)
                    ? 2
                    : 1)
        .max()
        .orElse(0);
  }
}
