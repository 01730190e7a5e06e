package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.text.SecretMask;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What is logged during startup instead of a line that contains a secret. */
record MaskedLine(String message, @Nullable Throwable failure) {

  /** Latchkey's own texts quote no secret, and their commands have to stay whole. */
  private static final String OWN_LOGGERS = LatchkeyException.class.getPackageName() + ".";

  /** Spring Boot's report has been masked, or is one of Latchkey's own texts. */
  private static final String REPORTS = "org.springframework.boot.diagnostics.";

  /** Returns whether the lines of a logger are masked. */
  static boolean covers(String logger) {
    return !logger.startsWith(OWN_LOGGERS) && !logger.startsWith(REPORTS);
  }

  /**
   * Returns the masked form of a line, or empty if the line shows no secret.
   *
   * @param isWarning whether its level is at least {@code WARN}
   */
  static Optional<MaskedLine> of(
      String message, @Nullable Throwable failure, boolean isWarning, SecretMask mask) {
    MaskedLine line =
        new MaskedLine(
            isWarning || failure != null ? mask.apply(message) : mask.applyNarrowly(message),
            failure != null ? MaskedException.of(failure, mask) : null);
    return mask.found().isEmpty() ? Optional.empty() : Optional.of(line);
  }
}
