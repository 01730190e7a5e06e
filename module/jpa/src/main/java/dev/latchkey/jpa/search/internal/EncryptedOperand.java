package dev.latchkey.jpa.search.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.Searchable;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression.WhenFragment;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.BasicType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * An indexed attribute in the SQL of a query. An embeddable has an attribute for each of its uses,
 * and only the translated column shows which one a path means.
 *
 * @param value reads its encrypted column
 * @param index reads its index in the same row
 */
record EncryptedOperand(EncryptedAttribute attribute, Expression value, Expression index) {

  static EncryptedOperand of(SqmPath<?> path, SqmToSqlAstConverter converter) {
    Expression value = (Expression) path.accept(converter);
    // treat tests the type of the row if sibling subclasses share the column
    WhenFragment treated =
        value instanceof CaseSearchedExpression test ? test.getWhenFragments().get(0) : null;
    ColumnReference column = (treated == null ? value : treated.getResult()).getColumnReference();
    EncryptedAttribute attribute = column == null ? null : attribute(column);
    if (column == null || attribute == null) {
      throw Searchable.refused(
          path.getNavigablePath().getLocalName(),
          "the query does not read it from its own column",
          "Compare the attribute of the entity itself.");
    }
    Expression index = indexesOf(column, converter).get(0);
    if (treated != null) {
      List<WhenFragment> same = new ArrayList<>();
      same.add(new WhenFragment(treated.getPredicate(), index));
      index = new CaseSearchedExpression(indexType(converter), same, null);
    }
    return new EncryptedOperand(attribute, value, index);
  }

  static @Nullable EncryptedAttribute attribute(ColumnReference column) {
    return column.getJdbcMapping() instanceof Type type ? EncryptedAttributes.find(type) : null;
  }

  /** The index of an encrypted column and its next column, if any. Both are in the same table. */
  static List<ColumnReference> indexesOf(ColumnReference value, SqmToSqlAstConverter converter) {
    return requireNonNull(attribute(value)).indexColumns().stream()
        .map(each -> each.getQuotedName(converter.getCreationContext().getDialect()))
        .map(
            name ->
                new ColumnReference(
                    value.getQualifier(),
                    name,
                    /* isFormula= */ false,
                    /* customReadExpression= */ null,
                    indexType(converter)))
        .toList();
  }

  static BasicType<byte[]> indexType(SqmToSqlAstConverter converter) {
    return converter
        .getCreationContext()
        .getTypeConfiguration()
        .getBasicTypeForJavaType(byte[].class);
  }
}
