package dev.latchkey.vault.internal.kv;

import dev.latchkey.internal.DeletedException;

/** The newest version of a path is deleted or destroyed. */
public final class GoneVersionException extends DeletedException {

  GoneVersionException(String description, String action) {
    super(description, action);
  }
}
