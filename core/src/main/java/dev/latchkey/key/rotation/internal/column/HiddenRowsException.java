package dev.latchkey.key.rotation.internal.column;

import dev.latchkey.LatchkeyException;

/** The database works, but may not show all rows, as with a routing data source. */
public final class HiddenRowsException extends LatchkeyException {

  public HiddenRowsException(String description, String action) {
    super(description, action);
  }
}
