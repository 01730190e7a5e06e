package dev.latchkey.jpa.search.internal;

import dev.latchkey.jpa.internal.EncryptedAttribute;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.query.sqm.SemanticQueryWalker;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.query.sqm.tree.SqmCopyContext;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.predicate.SqmComparisonPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmInListPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.predicate.NegatedPredicate;
import org.hibernate.sql.ast.tree.predicate.Predicate;

/**
 * Copies of predicates that translate themselves into a search of the index. That works with every
 * translator of Hibernate, also with those for several tables, which cannot be replaced.
 */
record SearchPredicates(Parameters parameters) {

  /** A copy is of the class of its original, as Hibernate expects. */
  SqmPredicate copy(SqmPredicate original, SqmCopyContext context) {
    return original instanceof SqmInListPredicate<?> list
        ? copyOfList(list, context)
        : copyOfComparison((SqmComparisonPredicate) original, context);
  }

  @SuppressWarnings("serial") // the copy is only translated
  private SqmPredicate copyOfComparison(SqmComparisonPredicate original, SqmCopyContext context) {
    return new SqmComparisonPredicate(
        original.getLeftHandExpression().copy(context),
        original.isNegated() ? original.getSqmOperator().negated() : original.getSqmOperator(),
        original.getRightHandExpression().copy(context),
        original.nodeBuilder()) {
      @Override
      public <X> X accept(SemanticQueryWalker<X> walker) {
        return walker instanceof SqmToSqlAstConverter
            ? translate(this, walker)
            : super.accept(walker);
      }
    };
  }

  @SuppressWarnings("serial") // the copy is only translated
  private <T> SqmPredicate copyOfList(SqmInListPredicate<T> original, SqmCopyContext context) {
    List<SqmExpression<T>> values = new ArrayList<>();
    original.getListExpressions().forEach(each -> values.add(each.copy(context)));
    return new SqmInListPredicate<T>(
        original.getTestExpression().copy(context),
        values,
        original.isNegated(),
        original.nodeBuilder()) {
      @Override
      public <X> X accept(SemanticQueryWalker<X> walker) {
        return walker instanceof SqmToSqlAstConverter
            ? translate(this, walker)
            : super.accept(walker);
      }
    };
  }

  @SuppressWarnings("unchecked") // a converter returns objects
  private <X> X translate(SqmPredicate predicate, SemanticQueryWalker<X> converter) {
    return (X) translate(Search.of(predicate).orElseThrow(), (SqmToSqlAstConverter) converter);
  }

  private Predicate translate(Search search, SqmToSqlAstConverter converter) {
    EncryptedOperand operand = EncryptedOperand.of(search.path(), converter);
    EncryptedAttribute attribute = operand.attribute();
    List<Argument> arguments =
        search.values().stream().flatMap(each -> parameters.arguments(each).stream()).toList();
    IndexValues indexes =
        new IndexValues(
            attribute,
            search.letterCase(),
            arguments,
            converter.getLoadQueryInfluencers().getSessionFactory());
    Placeholders placeholders =
        new Placeholders(indexes.count(), EncryptedOperand.indexType(converter), indexes);
    JdbcMappingContainer result =
        converter
            .getCreationContext()
            .getTypeConfiguration()
            .getBasicTypeForJavaType(Boolean.class);
    if (arguments.isEmpty() || !attribute.declared().cipher().acceptsPlaintext()) {
      return new InListPredicate(
          operand.index(), placeholders.expressions(), search.isNegated(), result);
    }
    Predicate found =
        new PlaintextRows(converter, operand)
            .or(
                new InListPredicate(operand.index(), placeholders.expressions()),
                search.letterCase(),
                arguments);
    return search.isNegated() ? new NegatedPredicate(found) : found;
  }
}
