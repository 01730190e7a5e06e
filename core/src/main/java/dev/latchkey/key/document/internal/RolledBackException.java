package dev.latchkey.key.document.internal;

import dev.latchkey.LatchkeyException;

/** The store is proven to hold an older generation than the one in use. */
public final class RolledBackException extends LatchkeyException {

  private final long generation;

  RolledBackException(String location, long generation) {
    super(
        "%s was rolled back to generation %s".formatted(location, generation),
        "DO NOT RESTART: restore it from the memory of this instance.");
    this.generation = generation;
  }

  /** The generation in the store. */
  public long generation() {
    return generation;
  }
}
