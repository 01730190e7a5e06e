package dev.latchkey.env.internal.follow;

import dev.latchkey.LatchkeyException;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.bind.BindException;

/** A bean did not accept changed properties. Has no cause, whose message may contain a secret. */
public final class RefreshFailure extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final String bean;
  private final boolean isInvalidValue;

  RefreshFailure(String bean, Throwable failure) {
    super(reason(failure));
    this.bean = bean;
    this.isInvalidValue =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(it -> it instanceof BindException || it instanceof TypeMismatchException);
  }

  /** Describes a failure. Any message but our own may contain a secret. */
  public static String reason(Throwable failure) {
    if (failure instanceof LatchkeyException) {
      return String.valueOf(failure.getMessage());
    }
    Throwable cause = failure.getCause();
    return cause == null ? failure.getClass().getName() : reason(cause);
  }

  public String bean() {
    return bean;
  }

  /** Whether another attempt with the same properties would fail again. */
  public boolean isInvalidValue() {
    return isInvalidValue;
  }
}
