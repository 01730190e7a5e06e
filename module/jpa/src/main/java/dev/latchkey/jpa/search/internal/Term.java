package dev.latchkey.jpa.search.internal;

import java.util.stream.Stream;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.expression.AsWrapperSqmExpression;
import org.hibernate.query.sqm.tree.expression.SqmFieldLiteral;
import org.hibernate.query.sqm.tree.expression.SqmFunction;
import org.hibernate.query.sqm.tree.expression.SqmLiteral;
import org.hibernate.query.sqm.tree.expression.SqmParameter;

/** One side of a comparison, without the function that changes its case. */
record Term(SqmTypedNode<?> node, LetterCase letterCase) {

  static Term of(SqmTypedNode<?> expression) {
    if (unwrap(expression) instanceof SqmFunction<?> function
        && function.getArguments().size() == 1
        && LetterCase.ofFunction(function.getFunctionName()) != LetterCase.UNCHANGED) {
      return new Term(
          unwrap(function.getArguments().get(0)),
          LetterCase.ofFunction(function.getFunctionName()));
    }
    return new Term(unwrap(expression), LetterCase.UNCHANGED);
  }

  /** Specifications often call {@code as} with the type that a path already has. */
  private static SqmTypedNode<?> unwrap(SqmTypedNode<?> node) {
    return node instanceof AsWrapperSqmExpression<?> wrapper
            && wrapper.getNodeType().getJavaType().equals(wrapper.getExpression().getJavaType())
        ? wrapper.getExpression()
        : node;
  }

  /** Whether the application supplies the term, so that its index can be computed. */
  boolean isValue() {
    return inputs()
        .allMatch(
            each ->
                each instanceof SqmParameter
                    || each instanceof SqmLiteral
                    || each instanceof SqmFieldLiteral);
  }

  /** The node itself, or the nodes from which {@linkplain ValueFunction functions} compute it. */
  Stream<SqmTypedNode<?>> inputs() {
    return inputs(node);
  }

  private static Stream<SqmTypedNode<?>> inputs(SqmTypedNode<?> node) {
    ValueFunction function = ValueFunction.of(node);
    return function == null
        ? Stream.of(node)
        : function.operands().stream().flatMap(each -> inputs(each));
  }
}
