package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.LatchkeyException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The reason why the last attempt at something failed, which is reported once. */
final class Problem {

  private volatile @Nullable String text;

  /** The reason with its fix; null if the last attempt succeeded. */
  @Nullable String text() {
    return text;
  }

  /** Returns the text of a failure if it differs from the previous one. */
  Optional<String> failed(RuntimeException failure) {
    String previous = text;
    String now =
        failure instanceof LatchkeyException known
            ? "%s. %s".formatted(known.getMessage(), known.action())
            : "Unexpected " + failure.getClass().getName(); // its text may contain anything
    text = now;
    // times in a message change with each attempt
    return previous != null && withoutDigits(previous).equals(withoutDigits(now))
        ? Optional.empty()
        : Optional.of(now);
  }

  void solved() {
    text = null;
  }

  private static String withoutDigits(String text) {
    return text.replaceAll("\\d", "");
  }
}
