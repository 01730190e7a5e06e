package dev.latchkey.backup.internal;

/**
 * What a recovery does with one keyset or secret.
 *
 * @param text what the store has, and what happens to it
 * @param write a check-and-set against what was found
 */
record RecoveryStep(String text, Verdict verdict, Runnable write) {

  /** Whether the recovery may proceed. */
  enum Verdict {
    SAFE,
    NEEDS_FORCE,
    /** Keys would be lost. */
    REFUSED
  }

  RecoveryStep(String text, Verdict verdict) {
    this(text, verdict, () -> {});
  }
}
