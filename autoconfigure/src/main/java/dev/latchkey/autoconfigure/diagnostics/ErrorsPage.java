package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.internal.CommandName;
import dev.latchkey.internal.Printable;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** The page in the repository that explains every failure. */
final class ErrorsPage {

  static final String ALL = "Latchkey's docs/reference/errors.md";
  static final String INJECTION_POINTS = ALL + "#injection-points";
  static final String LOOKUPS = ALL + "#lookups";
  static final String PROPERTY_NAMES = ALL + "#property-names";

  private ErrorsPage() {}

  /** One of Latchkey's own analyses. */
  static final class Analysis extends FailureAnalysis {

    private Analysis(String description, String action, Throwable cause) {
      super(description, action, cause);
    }
  }

  /** Returns an analysis whose action ends with the name of the page. */
  static FailureAnalysis analysis(String page, String description, String action, Throwable cause) {
    return new Analysis(
        Printable.text(description),
        "%s%n%nSee %s".formatted(Printable.text(CommandName.ofProjectIn(action)), page),
        cause);
  }
}
