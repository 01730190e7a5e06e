package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the last run of a keyset is doing, as far as this instance knows. It is never stored. Phase
 * and claim are independent, because a retry has a worker while the run is still interrupted.
 *
 * @param isDue whether an instance begins a run or its next pass without a request
 * @param decrypted the names of the data that the run decrypts; empty for a re-encryption
 * @param reasonToIgnoreRate why the unfinished run ignores the rate of earlier runs; or null
 * @param timeToNextPass how long a run between its passes still waits; null if that is unknown
 */
public record RunState(
    Phase phase,
    Claim claim,
    boolean isDue,
    List<String> decrypted,
    @Nullable String reasonToIgnoreRate,
    @Nullable Duration timeToNextPass) {

  /** The state of a keyset that has had no run, and needs none. */
  public static final RunState NONE =
      new RunState(Phase.NONE, Claim.NONE, false, List.of(), null, null);

  /** The advice for a run that {@link #awaitsInstance}. Its {@link #resumption} follows. */
  public static final Text NO_WORKER =
      Text.of("No instance is working on the run. Start an instance, or resume the run yourself.");

  /** A run is in the first of these phases that applies. */
  public enum Phase {
    NONE,
    /** It has read all rows. It may still be outdated, or have left out data. */
    ENDED,
    PAUSED,
    INTERRUPTED,
    /** It reads all rows again once every instance has followed the rotation. */
    BETWEEN_PASSES,
    OPEN
  }

  /** Which instance works on the run. */
  public enum Claim {
    HERE,
    ELSEWHERE,
    /** The worker has stopped reporting: it has ended, or cannot reach the store. */
    EXPIRED,
    NONE
  }

  public boolean isPaused() {
    return phase == Phase.PAUSED;
  }

  public boolean hasWorker() {
    return claim == Claim.HERE || claim == Claim.ELSEWHERE;
  }

  /** Whether the run has neither ended nor stopped, or this instance still has to report that. */
  public boolean isUnderWay() {
    return claim == Claim.HERE || phase == Phase.OPEN || phase == Phase.BETWEEN_PASSES;
  }

  /** Whether a re-encryption continues or begins without a request, if an instance is running. */
  public boolean proceeds() {
    return switch (phase) {
      case NONE, ENDED -> isDue;
      case PAUSED, INTERRUPTED -> false;
      case BETWEEN_PASSES, OPEN -> decrypted.isEmpty();
    };
  }

  /** Whether the run has lost its worker in the middle of a pass. */
  public boolean isAbandoned() {
    return phase == Phase.OPEN && !hasWorker();
  }

  /** Whether a re-encryption {@link #proceeds}, and is not abandoned. */
  public boolean advances() {
    return proceeds() && !isAbandoned();
  }

  /**
   * Whether the run could continue now, but no instance works on it. That is not a warning, since
   * every deployment releases a claim briefly.
   */
  public boolean awaitsInstance() {
    return isAbandoned() || (phase == Phase.BETWEEN_PASSES && isDue && !hasWorker());
  }

  /** Returns whether the next pass cannot begin until all instances have followed the rotation. */
  public boolean awaitsNextPass() {
    return phase == Phase.BETWEEN_PASSES && !isDue && !hasWorker();
  }

  /** The request that resumes the run. */
  public Request resumption() {
    return decrypted.isEmpty() ? Request.reencrypt() : Request.decrypt();
  }
}
