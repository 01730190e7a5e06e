package dev.latchkey.env.internal.text;

import dev.latchkey.LatchkeyException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;

public final class SecretLookupException extends LatchkeyException {

  private final transient List<Failure> failures;

  public SecretLookupException(List<Failure> failures) {
    super(
        failures.size() == 1
            ? failures.get(0).toString()
            : "%s (and %s more)".formatted(failures.get(0), failures.size() - 1),
        failures.get(0).cause().action(),
        failures.get(0).cause());
    this.failures = List.copyOf(failures);
  }

  public SecretLookupException(String reference, Place place, LatchkeyException cause) {
    this(List.of(new Failure(reference, place.property, place.origin, cause)));
  }

  public List<Failure> failures() {
    return failures;
  }

  /**
   * Where a text is used.
   *
   * @param property the property that contains the text, or null if it is used elsewhere
   * @param origin the origin of the property, such as file and line, or null if unknown
   */
  public record Place(@Nullable String property, @Nullable Origin origin) {

    public static final Place OUTSIDE_PROPERTIES = new Place(null, null);

    /** Whether the name of the property starts with a prefix. */
    public boolean isIn(String prefix) {
      return property != null && property.startsWith(prefix);
    }
  }

  /** A reference that cannot be resolved. */
  public record Failure(
      String reference,
      @Nullable String property,
      @Nullable Origin origin,
      LatchkeyException cause) {

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder(reference);
      if (property != null) {
        text.append(" in property '").append(property).append("'");
      }
      if (origin != null) {
        text.append(" (").append(origin).append(")");
      }
      return text.append(" cannot be resolved: ").append(cause.getMessage()).toString();
    }
  }
}
