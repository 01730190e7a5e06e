package dev.latchkey.jpa.search.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.hibernate.query.sqm.TrimSpec;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.expression.SqmCastTarget;
import org.hibernate.query.sqm.tree.expression.SqmCoalesce;
import org.hibernate.query.sqm.tree.expression.SqmFunction;
import org.hibernate.query.sqm.tree.expression.SqmTrimSpecification;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A function of HQL that Latchkey evaluates itself, because it needs the result for an index or a
 * ciphertext. Only functions on whose result databases agree are supported.
 *
 * @param result computes the result from the values of the operands
 */
record ValueFunction(List<? extends SqmTypedNode<?>> operands, Result result) {

  interface Result {
    @Nullable Object of(List<@Nullable Object> values);
  }

  /** Returns the function of a node; null if the node is not a supported function. */
  static @Nullable ValueFunction of(SqmTypedNode<?> node) {
    if (node instanceof SqmCoalesce<?> coalesce) {
      return coalesce(coalesce.getArguments());
    }
    if (!(node instanceof SqmFunction<?> function)) {
      return null;
    }
    List<? extends SqmTypedNode<?>> all = function.getArguments();
    String name = function.getFunctionName().toLowerCase(Locale.ROOT);
    return switch (name) {
      case "lower", "upper" ->
          ofTexts(all, texts -> LetterCase.ofFunction(name).apply(texts.get(0)));
      case "concat" -> ofTexts(all, texts -> String.join("", texts));
      case "replace" ->
          ofTexts(all, texts -> StringUtils.replace(texts.get(0), texts.get(1), texts.get(2)));
      case "trim" ->
          all.size() == 3 && all.get(0) instanceof SqmTrimSpecification ends
              ? ofTexts(
                  all.subList(1, 3),
                  texts -> trim(ends.getSpecification(), texts.get(0).charAt(0), texts.get(1)))
              : null;
      case "cast" ->
          all.get(1) instanceof SqmCastTarget<?> target ? cast(all.get(0), target) : null;
      case "coalesce" -> coalesce(all);
      default -> null;
    };
  }

  private static ValueFunction coalesce(List<? extends SqmTypedNode<?>> operands) {
    return new ValueFunction(
        operands, values -> values.stream().filter(Objects::nonNull).findFirst().orElse(null));
  }

  /**
   * Returns the function for a cast. A cast that may cut off or round its value is not supported.
   */
  private static @Nullable ValueFunction cast(SqmTypedNode<?> operand, SqmCastTarget<?> target) {
    if (target.getLength() != null || target.getPrecision() != null) {
      return null;
    }
    Class<?> type = target.getType().getJavaType();
    if (type == String.class) {
      return ofTexts(List.of(operand), texts -> texts.get(0));
    }
    return type == BigDecimal.class
        ? null
        : new ValueFunction(
            List.of(operand),
            values -> {
              Object value = values.get(0);
              if (value == null
                  || type.isInstance(value)
                  || (isInteger(value) && type == Long.class)) {
                return value;
              }
              throw inconvertible(value, type);
            });
  }

  /** A function of texts, whose result is null if an operand is null. */
  private static ValueFunction ofTexts(
      List<? extends SqmTypedNode<?>> operands, Function<List<String>, String> function) {
    return new ValueFunction(
        operands,
        values ->
            values.contains(null)
                ? null
                : function.apply(values.stream().map(each -> text(requireNonNull(each))).toList()));
  }

  private static String text(Object value) {
    if (value instanceof String || value instanceof Character || isInteger(value)) {
      return value.toString();
    }
    throw inconvertible(value, String.class);
  }

  private static boolean isInteger(Object value) {
    return value instanceof Integer || value instanceof Long || value instanceof Short;
  }

  private static String trim(TrimSpec ends, char removed, String text) {
    String rest =
        ends == TrimSpec.TRAILING ? text : StringUtils.trimLeadingCharacter(text, removed);
    return ends == TrimSpec.LEADING ? rest : StringUtils.trimTrailingCharacter(rest, removed);
  }

  private static LatchkeyException inconvertible(Object value, Class<?> type) {
    return new LatchkeyException(
        "A query cannot convert a %s to a %s for an encrypted attribute"
            .formatted(value.getClass().getSimpleName(), type.getSimpleName()),
        "Pass a %s.".formatted(type.getSimpleName()));
  }
}
