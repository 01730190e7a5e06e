package dev.latchkey.jpa.search.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.hibernate.query.spi.DomainQueryExecutionContext;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.expression.SqmLiteralNull;
import org.hibernate.query.sqm.tree.expression.SqmSelfRenderingExpression;
import org.hibernate.query.sqm.tree.update.SqmAssignment;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.exec.spi.JdbcParameterBindings;
import org.hibernate.type.BasicType;
import org.jspecify.annotations.Nullable;

/** The ciphertexts and indexes that one bulk statement assigns. */
final class BulkValues {

  private final Parameters parameters;
  private final List<Placeholders> ciphertexts = new ArrayList<>();

  BulkValues(Parameters parameters) {
    this.parameters = parameters;
  }

  /** Assigns the ciphertext of a parameter or a literal. */
  <T> SqmAssignment<T> ciphertext(SqmAssignment<T> plain) {
    Term term = Term.of(plain.getValue());
    parameters.keepPlain(term, plain.getTargetPath());
    String entity = plain.getTargetPath().findRoot().getEntityName();
    return new SqmAssignment<>(
        plain.getTargetPath(),
        translatedBy(
            plain.getTargetPath(),
            converter -> {
              ColumnReference column = column(plain, converter);
              Placeholders placeholder = encrypting(entity, column, argument(term));
              ciphertexts.add(placeholder);
              return placeholder;
            }));
  }

  private static Placeholders encrypting(String entity, ColumnReference column, Argument argument) {
    BasicType<?> type = (BasicType<?>) column.getJdbcMapping();
    EncryptedAttribute attribute = requireNonNull(EncryptedOperand.attribute(column));
    return new Placeholders(
        1,
        type,
        (bindings, session) -> {
          Object value = value(argument, attribute, bindings);
          requireNonNull(EncryptedAttributes.of(session.getFactory()))
              .writes()
              .require(entity, type, value, session);
          return Collections.singletonList(type.convertToRelationalValue(value));
        });
  }

  /** Assigns the index of a parameter or a literal. */
  <T> SqmAssignment<T> index(SqmAssignment<T> plain) {
    Term term = Term.of(plain.getValue());
    return new SqmAssignment<>(
        new IndexTarget<>(plain.getTargetPath()),
        translatedBy(
            plain.getTargetPath(),
            converter ->
                indexing(
                    requireNonNull(EncryptedOperand.attribute(column(plain, converter))),
                    argument(term),
                    EncryptedOperand.indexType(converter))));
  }

  private static Placeholders indexing(
      EncryptedAttribute attribute, Argument argument, BasicType<?> type) {
    int columns = attribute.indexColumns().size();
    return new Placeholders(
        columns,
        type,
        (bindings, session) -> {
          Object value = value(argument, attribute, bindings);
          if (value == null) {
            return Collections.nCopies(columns, null);
          }
          return new ArrayList<>(attribute.indexesOf(value));
        });
  }

  /** Clears the indexes of an attribute or an embeddable. */
  static <T> SqmAssignment<T> noIndex(SqmAssignment<T> plain) {
    SqmPath<T> target = plain.getTargetPath();
    return new SqmAssignment<>(
        new IndexTarget<>(target), new SqmLiteralNull<>(target.nodeBuilder()));
  }

  /** Fails before the first of several tables is updated if a column cannot store its value. */
  void check(JdbcParameterBindings jdbc, DomainQueryExecutionContext context) {
    for (Placeholders each : ciphertexts) {
      var _ = each.compute(jdbc, context.getQueryParameterBindings(), context.getSession());
    }
  }

  private Argument argument(Term term) {
    return parameters.arguments(term).get(0);
  }

  @SuppressWarnings("ReferenceEquality") // a marker
  private static @Nullable Object value(
      Argument argument, EncryptedAttribute attribute, QueryParameterBindings bindings) {
    Object value = argument.valueFor(attribute, bindings);
    if (value == Argument.OUT_OF_RANGE) {
      throw new LatchkeyException(
          "%s cannot be saved: the statement assigns a number that its type cannot hold"
              .formatted(attribute),
          "Assign a %s.".formatted(attribute.returnedClass().getSimpleName()));
    }
    return value instanceof String text ? argument.letterCase().apply(text) : value;
  }

  private static ColumnReference column(SqmAssignment<?> plain, SqmToSqlAstConverter converter) {
    return requireNonNull(
        ((Expression) plain.getTargetPath().accept(converter)).getColumnReference());
  }

  private static <T> SqmExpression<T> translatedBy(
      SqmPath<T> target, Function<SqmToSqlAstConverter, Placeholders> value) {
    return new SqmSelfRenderingExpression<>(
        walker ->
            walker instanceof SqmToSqlAstConverter converter
                ? value.apply(converter).assigned()
                : null,
        target.getNodeType(),
        target.nodeBuilder());
  }
}
