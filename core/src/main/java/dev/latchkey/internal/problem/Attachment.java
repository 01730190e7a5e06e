package dev.latchkey.internal.problem;

import dev.latchkey.LatchkeyException;
import java.util.Optional;
import java.util.stream.Stream;

/** Carries a value with a failure. The public exceptions have only text, and most are final. */
final class Attachment extends RuntimeException {

  private final transient Object value;

  private Attachment(Object value) {
    super(
        "details for the status",
        /* cause= */ null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
    this.value = value;
  }

  static <E extends LatchkeyException> E add(Object value, E failure) {
    failure.addSuppressed(new Attachment(value));
    return failure;
  }

  static <T> Optional<T> find(Class<T> type, Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(Attachment.class::isInstance)
        .map(each -> ((Attachment) each).value)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
