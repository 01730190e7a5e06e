package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;

/** The store says that it has deleted the newest version of a document or a secret. */
public class DeletedException extends LatchkeyException {

  public DeletedException(String description, String action) {
    super(description, action);
  }
}
