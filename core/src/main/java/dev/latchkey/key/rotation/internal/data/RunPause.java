package dev.latchkey.key.rotation.internal.data;

import org.jspecify.annotations.Nullable;

/**
 * The result of a request to pause a run.
 *
 * @param isNew whether this request has paused a run
 * @param worker the instance that had claimed the run, or null
 * @param isSilent whether that instance had stopped reporting, so that it may miss the pause
 * @param risk what the pause holds back, in sentences; or null
 */
public record RunPause(
    boolean isNew, @Nullable String worker, boolean isSilent, @Nullable String risk) {

  public static final RunPause NO_RUN = new RunPause(false, null, false, null);
}
