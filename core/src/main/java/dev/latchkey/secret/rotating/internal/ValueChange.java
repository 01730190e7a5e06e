package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.SecretValue;

/** Compares a value that was just read with the one in use. */
record ValueChange(SecretValue before, SecretValue next) {

  /**
   * A writer that fails midway leaves an empty file or half of a JSON object. That must not replace
   * a value that works.
   *
   * @throws LatchkeyException if a field that had a text has become unreadable
   */
  void requireIntact() {
    for (String field : before.fields()) {
      if (next.isText() || (isUnreadable(next, field) && !isUnreadable(before, field))) {
        String ignored = next.get(field); // throws the reason
      }
    }
  }

  private static boolean isUnreadable(SecretValue value, String field) {
    return value.values().get(field) instanceof LatchkeyException;
  }

  /** Whether the next is the same value, and not another one that happens to look alike. */
  boolean isSame() {
    return next.version() > 0
        ? next.version() == before.version() && next.changedAt().equals(before.changedAt())
        : next.values().equals(before.values());
  }

  /** Whether the next is an earlier value, as far as versions and times show. */
  boolean isOlder() {
    return next.version() > 0
        ? next.version() < before.version()
        : next.changedAt().isPresent()
            && before.changedAt().filter(next.changedAt().get()::isBefore).isPresent();
  }
}
