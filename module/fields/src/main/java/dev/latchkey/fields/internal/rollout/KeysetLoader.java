package dev.latchkey.fields.internal.rollout;

import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;

/** Reads the keysets of an application that is not running. */
public interface KeysetLoader {

  /** Returns a registry with one keyset, or fails with a {@code LatchkeyException}. */
  KeysetRegistry load(String name, PrimitiveFamily family);

  /** Whether the application can create a keyset only after its policy was written again. */
  boolean needsPolicy();
}
