package dev.latchkey.jpa.search.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import org.hibernate.query.spi.QueryParameterBindings;
import org.jspecify.annotations.Nullable;
import org.springframework.util.NumberUtils;

/**
 * Where an execution finds one value that a statement compares or assigns. A cached plan holds it,
 * so it does not hold the value of a parameter.
 */
record Argument(Source source, LetterCase letterCase) {

  /** Reads a parameter or a literal, or computes a value from them. */
  interface Source {
    @Nullable Object in(QueryParameterBindings bindings);
  }

  /** A number that the type of the attribute cannot hold, such as 1.5 for an integer. */
  static final Object OUT_OF_RANGE = new Object();

  /** The value in the type of an attribute, null, or {@link #OUT_OF_RANGE}. */
  @Nullable Object valueFor(EncryptedAttribute attribute, QueryParameterBindings bindings) {
    Object value = source.in(bindings);
    Class<?> type = attribute.returnedClass();
    if (value == null || type.isInstance(value)) {
      return value;
    }
    return switch (value) {
      case Number number when NumberUtils.STANDARD_NUMBER_TYPES.contains(type) ->
          number(number, type.asSubclass(Number.class));
      case Character _ when type == String.class -> value.toString();
      case String text when text.length() == 1 && type == Character.class -> text.charAt(0);
      case java.sql.Date date when type == LocalDate.class -> date.toLocalDate();
      default ->
          throw new LatchkeyException(
              "%s is encrypted: a query cannot convert a %s to its type"
                  .formatted(attribute, value.getClass().getSimpleName()),
              "Pass a %s.".formatted(type.getSimpleName()));
    };
  }

  private static Object number(Number value, Class<? extends Number> type) {
    try {
      BigDecimal exact = new BigDecimal(value.toString());
      if (type == BigDecimal.class || type == Double.class || type == Float.class) {
        return NumberUtils.convertNumberToTargetClass(exact, type);
      }
      BigInteger integer = exact.toBigIntegerExact();
      return NumberUtils.convertNumberToTargetClass(integer, type);
    } catch (ArithmeticException | IllegalArgumentException ex) {
      return OUT_OF_RANGE;
    }
  }
}
