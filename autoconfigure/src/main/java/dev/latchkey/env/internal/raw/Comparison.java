package dev.latchkey.env.internal.raw;

import dev.latchkey.internal.Printable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How a property would change without the value that hides its reference, or has changed because
 * its reference outranks an imported value. Contains no value.
 *
 * @param hiddenBy the origin of that value
 * @param variable the name of the environment variable with that value, or else its origin
 * @param isOutranked whether the reference takes precedence over that value
 */
public record Comparison(
    String property,
    String reference,
    String hiddenBy,
    String variable,
    boolean isOutranked,
    Result result,
    String advice) {

  /** The outcome of a comparison. */
  public enum Result {
    EQUAL,
    DIFFERS,
    EMPTY,
    NOT_COMPARED;

    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** One line for all comparisons that are equal; empty if none is. */
  public static Optional<String> textOfEqual(List<Comparison> all) {
    return all.stream()
        .filter(each -> each.result == Result.EQUAL)
        .map(Comparison::variable)
        .distinct()
        .reduce((first, second) -> first + ", " + second)
        .map(
            names ->
                Printable.name(
                    "Comparison: equal for %s. Each of these has the same value as its stored secret. Unless other code needs a variable, remove it from this application, and keep a copy for rollbacks"
                        .formatted(names)));
  }

  /** The line for the log. */
  public String text() {
    String finding =
        isOutranked
            ? "%s uses %s, which takes precedence over %s".formatted(property, reference, hiddenBy)
            : "%s does not use %s, because %s takes precedence"
                .formatted(property, reference, hiddenBy);
    return Printable.name("%s. Comparison: %s. %s".formatted(finding, result.text(), advice));
  }
}
