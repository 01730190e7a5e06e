package dev.latchkey.fields.internal.rollout;

import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.util.Optional;

/** Reads the keysets of an application that is not running. */
public interface KeysetLoader {

  /** Returns a registry with one keyset, or fails with a {@code LatchkeyException}. */
  KeysetRegistry load(String name, PrimitiveFamily family);

  /** Returns whether the store is known not to have a keyset yet. */
  boolean isNew(String name);

  /**
   * Returns the command that writes the application's policy, or empty if the store is not Vault.
   */
  Optional<String> commandToWritePolicy();
}
