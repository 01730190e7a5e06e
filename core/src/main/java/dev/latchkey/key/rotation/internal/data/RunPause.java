package dev.latchkey.key.rotation.internal.data;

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
}
