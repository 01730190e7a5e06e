package dev.latchkey.file.internal;

import java.nio.file.Path;

/** Learns which key files wrap the keysets of another store, and can refuse a new file. */
public interface KeyFileListener {

  /**
   * Called before anything is written.
   *
   * @throws dev.latchkey.LatchkeyException if no key may be created there
   */
  default void beforeCreation(Path file) {}

  default void created(Path file) {}

  default void found(Path file) {}
}
