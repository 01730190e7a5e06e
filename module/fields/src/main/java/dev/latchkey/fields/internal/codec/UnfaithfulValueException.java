package dev.latchkey.fields.internal.codec;

import dev.latchkey.LatchkeyException;

/** A value cannot be converted without changing it. The caller adds the name of its column. */
public final class UnfaithfulValueException extends LatchkeyException {

  public UnfaithfulValueException(String reason, String action) {
    super(reason, action);
  }
}
