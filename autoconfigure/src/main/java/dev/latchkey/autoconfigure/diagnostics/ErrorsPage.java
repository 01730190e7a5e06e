package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.internal.Printable;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** The page of the documentation that explains every failure. */
final class ErrorsPage {

  static final String ALL = "https://latchkey.dev/reference/errors/";
  static final String INJECTION_POINTS = ALL + "#injection-points";
  static final String LOOKUPS = ALL + "#lookups";
  static final String PROPERTY_NAMES = ALL + "#property-names";

  private ErrorsPage() {}

  /** Returns an analysis whose action ends with a link to the page. */
  static FailureAnalysis analysis(String page, String description, String action, Throwable cause) {
    return new FailureAnalysis(
        Printable.text(description), "%s%n%nSee %s".formatted(Printable.text(action), page), cause);
  }
}
