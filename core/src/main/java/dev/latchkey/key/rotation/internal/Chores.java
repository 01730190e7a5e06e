package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs the chores of one refresh, and collects their failures. A failure stops no other chore. Only
 * a write conflict or a frozen keyset does, since the keys in memory then differ from the store's.
 */
final class Chores {

  private final BooleanSupplier isFrozen;
  private final List<RuntimeException> failures = new ArrayList<>();
  private boolean overtaken;

  Chores(BooleanSupplier isFrozen) {
    this.isFrozen = isFrozen;
  }

  /** Runs each chore, and returns whether all have succeeded. */
  boolean run(Runnable... chores) {
    boolean succeeded = true;
    for (Runnable chore : chores) {
      succeeded &= !isOver() && attempt(chore);
    }
    return succeeded;
  }

  /** An interrupt makes a chore fail when the application stops. */
  private boolean isOver() {
    return overtaken
        || isFrozen.getAsBoolean()
        || (!failures.isEmpty() && Thread.currentThread().isInterrupted());
  }

  private boolean attempt(Runnable chore) {
    try {
      chore.run();
      return true;
    } catch (WriteConflictException ex) {
      overtaken = true;
    } catch (RuntimeException ex) {
      failures.add(ex);
    }
    return false;
  }

  /** Whether another instance wrote the keyset first. */
  boolean wereOvertaken() {
    return overtaken;
  }

  /** Whether a chore got no response from the store or the KMS. */
  boolean metOutage() {
    return failures.stream().anyMatch(StoreUnavailableException.class::isInstance);
  }

  Optional<LatchkeyException> firstFailure() {
    return failures.stream()
        .filter(LatchkeyException.class::isInstance)
        .map(LatchkeyException.class::cast)
        .findFirst();
  }

  /** Throws a failure that the status cannot show, since its message may contain a secret. */
  void throwUnexpected() {
    for (RuntimeException failure : failures) {
      if (!(failure instanceof LatchkeyException)) {
        throw failure;
      }
    }
  }
}
