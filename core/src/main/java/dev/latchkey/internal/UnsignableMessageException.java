package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;

/** A KMS cannot sign one message, such as a long one. The KMS and its key work. */
public final class UnsignableMessageException extends LatchkeyException {

  public UnsignableMessageException(String description, String action) {
    super(description, action);
  }
}
