package dev.latchkey.rotation;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Shows how recently an instance has confirmed that its keys are the newest in the store.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.KeysetStatus.Freshness}
 */
@Deprecated(since = "0.1")
public record Freshness(State state, @Nullable Instant lastProvedRead, Duration age) {

  /** The degrees of freshness, from the best to the worst. */
  public enum State {
    PROVEN,
    UNPROVEN,
    STALE
  }
}
