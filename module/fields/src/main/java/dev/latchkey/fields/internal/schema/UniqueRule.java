package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes which rows a unique key over blind indexes takes for duplicates, in terms that also
 * apply to a row that lacks its index: the encrypted values are equal, the other parts are equal,
 * and both rows meet the condition.
 *
 * @param name the name of the key
 * @param values the encrypted columns whose indexes the key covers
 * @param others the other parts of the key, as columns or expressions
 * @param filter the condition of a partial key; null if it covers all rows
 * @param hasMoved false if the key is still on the encrypted columns
 * @param isDecidable whether a query before a write can show that the key would reject the row
 */
public record UniqueRule(
    String name,
    List<String> values,
    List<String> others,
    @Nullable String filter,
    boolean nullsAreEqual,
    boolean hasMoved,
    boolean isDecidable) {

  /** Replaces an encrypted value or its index in an expression: equal, and not null. */
  private static final String SAME = "1";

  /** Returns the rule of a key; empty unless it covers blind indexes, and no next column. */
  static Optional<UniqueRule> of(TableIndex key, KeyTranslation table, boolean hasMoved)
      throws SQLException {
    List<String> parts = key.parts().stream().map(each -> table.inlined(each.value())).toList();
    List<Column> indexed = table.columns().stream().filter(Column::isIndexed).toList();
    List<Column> values =
        indexed.stream().filter(each -> reads(parts, each.indexName().name())).toList();
    if (values.isEmpty()
        || indexed.stream()
            .anyMatch(
                it -> it.needs().nextColumn() != null && reads(parts, it.nextName().name()))) {
      return Optional.empty();
    }
    String filter = key.filter();
    return Optional.of(
        new UniqueRule(
            key.name(),
            values.stream().map(each -> each.needs().name()).toList(),
            parts.stream()
                .map(each -> withEqual(values, each))
                .filter(each -> !each.equals(SAME))
                .toList(),
            filter == null ? null : withEqual(values, table.inlined(filter)),
            key.options().nullsAreEqual(),
            hasMoved,
            isDecidable(key, values.get(0))));
  }

  private static boolean reads(List<String> parts, String column) {
    return parts.stream().anyMatch(each -> CatalogExpressions.reads(each, column));
  }

  private static String withEqual(List<Column> values, String expression) {
    String text = expression;
    for (Column each : values) {
      text = CatalogExpressions.renamed(text, each.indexName().name(), SAME);
      text = CatalogExpressions.renamed(text, each.name(), SAME);
    }
    return text;
  }

  /** A deferred key allows duplicates until the commit, and that of a partition in other ones. */
  private static boolean isDecidable(TableIndex key, Column column) throws SQLException {
    return !key.options().timing().contains("deferred")
        && key.parts().stream().allMatch(each -> List.of("", " with =").contains(each.operator()))
        && key.table().equals(column.value().entry().storedTable());
  }

  /** Returns whether the other parts or the condition may depend on a column. */
  public boolean dependsOn(String column) {
    return Stream.concat(others.stream(), Stream.ofNullable(filter))
        .anyMatch(each -> Sql.mayName(each, column));
  }
}
