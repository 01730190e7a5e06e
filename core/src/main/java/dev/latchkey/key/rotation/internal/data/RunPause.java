package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.key.rotation.KeysetStatus;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request to pause a run.
 *
 * @param isNew whether this request has paused a run
 * @param worker the instance that was working on the run, or null
 * @param risk what the pause holds back, in sentences; or null
 */
public record RunPause(boolean isNew, @Nullable String worker, @Nullable String risk) {

  public static final RunPause NO_RUN = new RunPause(false, null, null);

  /** Holds the claim of a paused run. The name of an instance has a slash or a space. */
  public static final String CLAIMANT = "paused";

  /** Whether an operator has paused this run. */
  public static boolean holds(KeysetStatus.@Nullable Reencryption run) {
    return run != null && CLAIMANT.equals(run.instance());
  }
}
