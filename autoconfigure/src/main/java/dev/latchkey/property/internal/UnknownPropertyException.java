package dev.latchkey.property.internal;

import dev.latchkey.LatchkeyException;

/** A value is set under a name that is not a property of Latchkey. */
public final class UnknownPropertyException extends LatchkeyException {

  public UnknownPropertyException(String description, String action) {
    super(description, action);
  }
}
