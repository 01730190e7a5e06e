package dev.latchkey.jpa.search.internal;

import java.util.List;
import java.util.Optional;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.predicate.SqmComparisonPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmInListPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmPredicate;

/** A predicate that asks whether an attribute equals one of the values that the caller supplies. */
record Search(
    SqmBasicValuedSimplePath<?> path, LetterCase letterCase, List<Term> values, boolean isNegated) {

  /**
   * Recognizes a search; empty unless the predicate is {@code =}, {@code <>} or {@code in}, with
   * parameters and literals.
   */
  static Optional<Search> of(SqmPredicate predicate) {
    if (predicate instanceof SqmInListPredicate<?> list) {
      return of(list.getTestExpression(), list.getListExpressions(), list.isNegated());
    }
    if (predicate instanceof SqmComparisonPredicate comparison) {
      ComparisonOperator operator = comparison.getSqmOperator();
      if (operator == ComparisonOperator.EQUAL || operator == ComparisonOperator.NOT_EQUAL) {
        boolean isNegated = comparison.isNegated() != (operator == ComparisonOperator.NOT_EQUAL);
        SqmExpression<?> left = comparison.getLeftHandExpression();
        SqmExpression<?> right = comparison.getRightHandExpression();
        return of(left, List.of(right), isNegated).or(() -> of(right, List.of(left), isNegated));
      }
    }
    return Optional.empty();
  }

  private static Optional<Search> of(
      SqmExpression<?> tested, List<? extends SqmExpression<?>> operands, boolean isNegated) {
    Term attribute = Term.of(tested);
    List<Term> values = operands.stream().map(Term::of).toList();
    return attribute.node() instanceof SqmBasicValuedSimplePath<?> path
            && values.stream().allMatch(Term::isValue)
        ? Optional.of(new Search(path, attribute.letterCase(), values, isNegated))
        : Optional.empty();
  }
}
