package dev.latchkey.property.internal;

import dev.latchkey.LatchkeyException;

/** An address, a credential or another setting of the store has no value on this machine. */
public class MissingSettingException extends LatchkeyException {

  public MissingSettingException(String description, String action) {
    super(description, action);
  }
}
