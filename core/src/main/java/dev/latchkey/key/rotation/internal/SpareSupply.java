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
  private boolean hasFailed;

  SpareSupply(KeysetSteps steps) {
    this.steps = steps;
  }

  /**
   * Adds or replaces the spare, if necessary.
   *
   * @throws WriteConflictException if another instance wrote at the same time
   */
  void tryToSupply() {
    failure = null;
    hasFailed = true; // an application's own KMS client may throw anything
    try {
      steps.supplySpare();
      hasFailed = false;
    } catch (WriteConflictException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      failure = ex;
    }
  }

  /** The same after a step that may have promoted the spare, unless the KMS has just failed. */
  void followStep() {
    if (!hasFailed) {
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
