package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import org.jspecify.annotations.Nullable;

/**
 * Gives a keyset a spare if it lacks a usable one. A KMS may refuse new keys for a long time, so
 * that failure is kept, and holds back nothing else. Callers hold the lock of the keyset's owner.
 */
final class SpareSupply {

  private final KeysetSteps steps;

  private @Nullable LatchkeyException failure;

  SpareSupply(KeysetSteps steps) {
    this.steps = steps;
  }

  /**
   * Adds or replaces the spare, if necessary.
   *
   * @throws WriteConflictException if another instance wrote at the same time
   */
  void tryToSupply() {
    try {
      steps.supplySpare();
      failure = null;
    } catch (WriteConflictException ex) {
      failure = null;
      throw ex;
    } catch (LatchkeyException ex) {
      failure = ex;
    }
  }

  /** The same after a step that may have promoted the spare, unless the KMS has just failed. */
  void followStep() {
    if (failure == null) {
      tryToSupply();
    }
  }

  /** Throws what the last attempt has failed with, if anything. */
  void requireSupplied() {
    LatchkeyException failed = failure;
    if (failed != null) {
      throw failed;
    }
  }
}
