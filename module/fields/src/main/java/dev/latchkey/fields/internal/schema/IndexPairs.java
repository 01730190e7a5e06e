package dev.latchkey.fields.internal.schema;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Part;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The blind indexes of a table that have a next column. Translates keys between the two columns.
 */
record IndexPairs(List<Pair> pairs, KeyTranslation translation) {

  /** The two columns of the blind index of an encrypted column. */
  record Pair(Column column, SqlName next) {

    SqlName first() {
      return column.indexName();
    }

    String keyset() {
      return requireNonNull(column.needs().index()).keyset();
    }
  }

  /**
   * What a unique key and its twins have in common.
   *
   * @param comparisons the prefix, collation and operator of each part
   */
  record Rule(SqlName table, KeyMeaning meaning, Set<String> comparisons) {}

  static IndexPairs of(Examination table) throws SQLException {
    return new IndexPairs(
        table.columns().stream()
            .filter(each -> each.needs().nextColumn() != null)
            .map(each -> new Pair(each, each.nextName()))
            .toList(),
        KeyTranslation.of(table));
  }

  IndexPairs with(Pair another) {
    return new IndexPairs(Stream.concat(pairs.stream(), Stream.of(another)).toList(), translation);
  }

  /** The pairs of which a key has either column. */
  List<Pair> in(TableIndex key) {
    return pairs.stream()
        .filter(each -> covers(key, each.first()) || covers(key, each.next))
        .toList();
  }

  /** The first and next columns that a key has. */
  List<SqlName> columnsIn(TableIndex key) {
    return pairs.stream()
        .flatMap(each -> Stream.of(each.first(), each.next))
        .filter(each -> covers(key, each))
        .distinct()
        .toList();
  }

  boolean coversNext(TableIndex key) {
    return pairs.stream().anyMatch(each -> covers(key, each.next));
  }

  /** Whether a key has a column, or a column that is generated from it. */
  boolean covers(TableIndex key, SqlName column) {
    return key.parts().stream().anyMatch(part -> reads(part, column));
  }

  Rule ruleOf(TableIndex key) {
    TableIndex first = onFirst(key);
    return new Rule(
        key.table(),
        KeyMeaning.of(first),
        first.parts().stream()
            .map(
                part ->
                    "%s(%s)%s%s"
                        .formatted(
                            KeyMeaning.of(first.withParts(List.of(part))).parts(),
                            part.prefix(),
                            part.comparison(),
                            part.operator().replace(" with =", "")))
            .collect(toSet()));
  }

  /**
   * A key on the first columns, followed by its twins. The columns of one keyset change their key
   * together. Two keysets rotate independently, so each combination needs a twin.
   */
  List<TableIndex> withTwins(TableIndex key) {
    List<TableIndex> all = new ArrayList<>(List.of(onFirst(key)));
    for (String keyset : in(key).stream().map(Pair::keyset).distinct().toList()) {
      all.addAll(all.stream().map(each -> onNext(each, keyset)).toList());
    }
    return all;
  }

  private TableIndex onFirst(TableIndex key) {
    TableIndex first = key;
    for (Pair each : in(key)) {
      first = moved(moved(first, each.first(), each.next), each.next, each.first()); // one spelling
    }
    return first;
  }

  private TableIndex onNext(TableIndex key, String keyset) {
    TableIndex twin = key;
    for (Pair each : in(key)) {
      twin = each.keyset().equals(keyset) ? moved(twin, each.first(), each.next) : twin;
    }
    return twin;
  }

  private TableIndex moved(TableIndex key, SqlName from, SqlName to) {
    UnaryOperator<String> renamed = sql -> CatalogExpressions.renamed(sql, from.name(), to.text());
    List<Part> parts = new ArrayList<>(key.parts());
    parts.replaceAll(
        part ->
            reads(part, from)
                ? part.over(renamed.apply(translation.inlined(part.expression())))
                    .withPrefix(part.prefix() < StoredForm.INDEX_SIZE ? part.prefix() : 0)
                : part);
    String filter = key.filter();
    return key.withParts(parts.stream().distinct().toList())
        .where(filter == null ? null : renamed.apply(inlinedFor(from, filter)));
  }

  /** Replaces the columns that are generated from a column, also in tests for null. */
  private String inlinedFor(SqlName column, String filter) {
    String text = filter;
    for (var each : translation.generated()) {
      if (reads(Part.of(each.expression()), column)) {
        text =
            CatalogExpressions.renamed(
                text, each.name(), "(" + translation.inlined(each.expression()) + ")");
      }
    }
    return text;
  }

  private boolean reads(Part part, SqlName column) {
    return CatalogExpressions.reads(translation.inlined(part.expression()), column.name());
  }
}
