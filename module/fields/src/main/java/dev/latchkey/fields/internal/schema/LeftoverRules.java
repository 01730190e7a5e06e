package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the indexes that only the rollout needed. An index of a value slows every save, since each
 * save changes the ciphertext.
 */
record LeftoverRules(Examination table) {

  void judge(Column column) throws SQLException {
    if (column.index() == null) {
      return;
    }
    for (TableIndex index : table.indexes()) {
      if (index.state() != TableIndex.State.REPLACEABLE) {
        continue;
      }
      if (hasMoved(index, column)) {
        offer(column, index, "The index %s serves only searches for plaintext, and the way back");
      } else if (IndexNames.isOfLowerCase(index) && index.covers(column.name())) {
        offer(column, index, "The index %s serves only searches for plaintext");
      } else if (IndexNames.isGenerated(index)
          && !index.isUnique()
          && servesAllSearches(index, column)
          && keysNextTo(index).anyMatch(key -> servesAllSearches(key, column))) {
        offer(column, index, "The index %s repeats a unique key");
      }
    }
  }

  /**
   * Whether an index is a unique key over values, or its rest, and the blind index has that key
   * too.
   */
  private boolean hasMoved(TableIndex index, Column column) throws SQLException {
    KeyTranslation translation = KeyTranslation.of(table);
    if (!translation.valuesIn(index).contains(column)
        || !(index.isUnique() || IndexNames.isOfPlaintext(index))) {
      return false;
    }
    return translation
            .onIndexes(index)
            .map(KeyMeaning::of)
            .filter(
                moved ->
                    keysNextTo(index)
                        .map(KeyMeaning::of)
                        .anyMatch(index.isUnique() ? moved::equals : moved::comparesLike))
            .isPresent()
        && column.value().entry().foreignKeys().isEmpty();
  }

  /** The unique keys that are in force in the table of an index. */
  private Stream<TableIndex> keysNextTo(TableIndex index) {
    return table.indexes().stream()
        .filter(each -> each.isUnique() && each.table().equals(index.table()))
        .filter(each -> each.state() != TableIndex.State.INVALID && !IndexNames.isTemporary(each));
  }

  /** Only a B-tree of all rows also finds those that lack their blind index. */
  private static boolean servesAllSearches(TableIndex index, Column column) {
    return index.parts().size() == 1
        && column.indexName().name().equalsIgnoreCase(index.parts().get(0).column())
        && index.filter() == null
        && index.options().method().isEmpty()
        && !index.options().storage().matches("(?is).* (invisible|ignored)");
  }

  private void offer(Column column, TableIndex index, String reason) {
    table.add(
        Finding.of(column.needs(), Weight.NOTE, reason.formatted(index.name()))
            .correctedIn(Step.CONSTRAIN, List.of(table.ddl().drop(index))));
  }
}
