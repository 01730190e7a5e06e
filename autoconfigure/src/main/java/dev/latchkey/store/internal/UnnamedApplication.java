package dev.latchkey.store.internal;

import dev.latchkey.LatchkeyException;

/** An application that sets neither its own name nor the owner of its keysets. */
public final class UnnamedApplication {

  /** The owner of its keysets on a store that no other application uses. */
  public static final String OWNER = "application";

  private UnnamedApplication() {}

  /**
   * The owner of its keysets.
   *
   * @throws LatchkeyException if other applications can use the store, too
   */
  public static String owner(boolean isShared) {
    if (isShared) {
      throw new LatchkeyException(
          "spring.application.name is not set, but names the owner of keysets on a shared store",
          "Set spring.application.name to letters, digits, '-' and '_', or set latchkey.owner.");
    }
    return OWNER;
  }
}
