package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.LatchkeyException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The reason why the last attempt at something failed, which is reported once. */
final class LastFailure {

  private volatile @Nullable LatchkeyException last;

  /** The failure of the last attempt; null if it succeeded. */
  @Nullable LatchkeyException get() {
    return last;
  }

  /** Returns the text of a failure if it differs from the previous one. */
  Optional<String> failed(RuntimeException failure) {
    LatchkeyException previous = last;
    // the text of any other exception may contain anything
    LatchkeyException next =
        failure instanceof LatchkeyException known
            ? known
            : new LatchkeyException(
                "Unexpected " + failure.getClass().getName(),
                "Remove the cause of that exception.");
    last = next;
    String now = text(next);
    // times in a message change with each attempt
    return previous != null && withoutDigits(text(previous)).equals(withoutDigits(now))
        ? Optional.empty()
        : Optional.of(now);
  }

  void solved() {
    last = null;
  }

  private static String withoutDigits(String text) {
    return text.replaceAll("\\d", "");
  }

  private static String text(LatchkeyException failure) {
    return failure.getMessage() + ". " + failure.action();
  }
}
