package dev.latchkey.rotation;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The next change that Latchkey will make to a keyset, such as a rotation.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.KeysetStatus.NextStep}
 */
@Deprecated(since = "0.1")
public record NextStep(
    Action action, @Nullable Long key, @Nullable Instant at, @Nullable String blockedBy) {

  /** The steps that Latchkey takes automatically. Newer kinds of steps appear as {@link #NONE}. */
  public enum Action {
    PROMOTE,
    ADD_SPARE,
    DISABLE,
    SCHEDULE_DESTROY,
    DESTROY,
    NONE
  }

  /** Returns whether the step is due at this time of the store's clock, and is not blocked. */
  public boolean isDue(Instant storeNow) {
    return action != Action.NONE && blockedBy == null && at != null && !storeNow.isBefore(at);
  }
}
