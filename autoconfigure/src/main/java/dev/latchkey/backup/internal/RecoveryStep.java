package dev.latchkey.backup.internal;

import java.util.List;

/**
 * What a recovery does with one keyset or secret.
 *
 * @param text what the store has, and what happens to it
 * @param write a check-and-set against what was found
 * @param disputed the fields that keep another value than the backup's, as {@code PATH#FIELD}
 * @param cautions what else does not get its old value back
 */
record RecoveryStep(
    String text, Verdict verdict, Runnable write, List<String> disputed, List<String> cautions) {

  /** Whether the recovery may proceed. */
  enum Verdict {
    SAFE,
    NEEDS_FORCE,
    /** The file lacks a keyset that was not found in the store either. The rest is recovered. */
    MISSING,
    /** The file lacks a stored keyset that does not open. The rest is recovered. */
    LOST,
    /** Keys would be lost. */
    REFUSED
  }

  RecoveryStep(String text, Verdict verdict, Runnable write) {
    this(text, verdict, write, List.of(), List.of());
  }

  RecoveryStep(String text, Verdict verdict) {
    this(text, verdict, () -> {});
  }
}
