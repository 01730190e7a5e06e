package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Part;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Moves unique keys back from blind indexes, which a version without Latchkey leaves stale. */
final class WayBackRules {

  private final Examination table;
  private final Ddl ddl;
  private final IndexNames names;

  WayBackRules(Examination table) {
    this.table = table;
    this.ddl = table.ddl();
    this.names = new IndexNames(table);
  }

  void judge(Column column) throws SQLException {
    IndexPairs pairs = IndexPairs.of(table);
    for (TableIndex key : table.indexes()) {
      TableIndex first = pairs.coversNext(key) ? pairs.withTwins(key).get(0) : key;
      if (key.isUnique() && !IndexNames.isTemporary(key) && indexesIn(first).indexOf(column) == 0) {
        table.add(
            Finding.of(
                    column.needs(),
                    Weight.NOTE,
                    ("The unique key %s covers the blind index, which a version without"
                            + " Latchkey does not write")
                        .formatted(key.name()))
                .correctedIn(
                    Step.CONSTRAIN, isTwin(key, pairs) ? List.of(ddl.drop(key)) : restore(first)));
      }
    }
  }

  /** Whether a key is on a next column, and its original is there to be moved back. */
  private boolean isTwin(TableIndex key, IndexPairs pairs) {
    return pairs.coversNext(key)
        && table.indexes().stream()
            .anyMatch(
                each ->
                    each.isUnique()
                        && !IndexNames.isTemporary(each)
                        && !pairs.coversNext(each)
                        && pairs.ruleOf(each).equals(pairs.ruleOf(key)));
  }

  private List<Column> indexesIn(TableIndex key) {
    return table.columns().stream()
        .filter(each -> each.isIndexed() && key.covers(each.indexName().name()))
        .toList();
  }

  private List<Change> restore(TableIndex key) throws SQLException {
    KeyTranslation translation = KeyTranslation.of(table);
    KeyMeaning meaning = KeyMeaning.of(translation.onIndexes(key).orElse(key));
    List<TableIndex> originals =
        table.indexes().stream()
            .filter(
                each ->
                    each.state() != TableIndex.State.INVALID
                        && !IndexNames.isTemporary(each)
                        && indexesIn(each).isEmpty())
            .filter(
                each ->
                    translation
                        .onIndexes(each)
                        .map(KeyMeaning::of)
                        .filter(meaning::comparesLike)
                        .isPresent())
            .toList();
    if (originals.stream().anyMatch(TableIndex::isUnique)) {
      return List.of(ddl.drop(key));
    }
    Optional<TableIndex> rest =
        originals.stream()
            .filter(IndexNames::isOfPlaintext)
            .max(Comparator.comparing(each -> each.name().equals(IndexNames.ofPlaintext(key))));
    TableIndex original =
        rest.isPresent() ? withPartsOf(rest.get(), key).where(rest.get().filter()) : onValues(key);
    TableIndex restored =
        wasMadePartial(key) && rest.map(TableIndex::filter).isEmpty()
            ? ddl.referable(original)
            : original;
    List<Change> changes = new ArrayList<>(ddl.replace(key, restored, names.temporary(restored)));
    rest.map(ddl::drop).ifPresent(changes::add);
    table.indexes().stream()
        .filter(IndexNames::isOfLowerCase)
        .filter(each -> indexesIn(key).stream().anyMatch(column -> each.covers(column.name())))
        .forEach(each -> changes.add(ddl.drop(each)));
    return Collections.unmodifiableList(changes);
  }

  /** Whether a key has a filter that excludes no duplicate, as for the sake of a next column. */
  private static boolean wasMadePartial(TableIndex key) {
    return key.filter() != null && KeyMeaning.of(key).filter().isEmpty();
  }

  /** An index that is not unique has lost the operators of an exclusion constraint. */
  private static TableIndex withPartsOf(TableIndex index, TableIndex key) {
    List<Part> parts = new ArrayList<>();
    for (Part part : index.parts()) {
      String operator = key.parts().get(Math.min(parts.size(), key.parts().size() - 1)).operator();
      parts.add(
          new Part(part.expression(), part.prefix(), part.comparison(), part.order(), operator));
    }
    return key.withParts(parts);
  }

  private TableIndex onValues(TableIndex key) throws SQLException {
    List<Part> parts = new ArrayList<>(key.parts());
    String filter = key.filter();
    for (Column column : indexesIn(key)) {
      String index = column.indexName().name();
      String value = column.value().entry().storedName().text();
      filter = filter == null ? null : CatalogExpressions.renamed(filter, index, value);
      parts.replaceAll(
          part ->
              CatalogExpressions.reads(part.expression(), index)
                  ? part.over(CatalogExpressions.replaced(part.expression(), index, value))
                  : part);
    }
    return ddl.fitted(
        key.withParts(parts).where(filter), indexesIn(key).stream().map(Column::name).toList());
  }
}
