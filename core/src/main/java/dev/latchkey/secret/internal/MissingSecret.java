package dev.latchkey.secret.internal;

import dev.latchkey.LatchkeyException;

/**
 * The detail of a failure whose cause is that a source lacks a path, a version or a field.
 *
 * @param prefix the prefix of that source
 */
public record MissingSecret(String prefix) {

  /** Returns a failure after keeping this detail with it. */
  public <E extends LatchkeyException> E causing(E failure) {
    return LatchkeyException.withDetail(failure, this);
  }

  /** Returns whether a failure has this detail. */
  public boolean caused(Throwable failure) {
    return LatchkeyException.detailOf(failure, MissingSecret.class)
        .filter(this::equals)
        .isPresent();
  }
}
