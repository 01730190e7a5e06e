package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.KeyHistory.Change;
import dev.latchkey.key.internal.KeyLife;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What one write of a keyset adds to its history. If a requested rotation has to wait, an instance
 * performs it later, and the history still names its requester.
 *
 * @param request who has requested with this write that the active key is replaced; or null
 * @param replaced the key that this write has replaced because of an earlier request; or null
 */
public record KeyChanges(
    List<Change> changes, @Nullable Change request, @Nullable String replaced) {

  /**
   * Compares two generations.
   *
   * @param before null if the keyset is new
   * @param by returns the requester for the ID of a key
   */
  public static KeyChanges between(
      @Nullable KeysetMetadata before,
      KeysetMetadata after,
      Instant writtenAt,
      LongFunction<String> by) {
    List<Change> changes = new ArrayList<>();
    for (KeyMetadata key : after.keys()) {
      KeyMetadata old = before == null ? null : before.find(key.id()).orElse(null);
      String requester = by.apply(key.id());
      if (old == null) {
        changes.add(Change.of(key, key.state(), writtenAt, requester));
        continue;
      }
      for (KeyState state : KeyState.values()) {
        Instant at = key.times().get(state);
        boolean isShown = state == key.state() || state == KeyState.COMPROMISED;
        if (isShown && at != null && !at.equals(old.times().get(state))) {
          changes.add(Change.of(key, state, at, requester));
        } else if (state == key.state() && state != old.state() && !wasOnlyMarked(old)) {
          changes.add(Change.of(key, state, writtenAt, requester));
        }
      }
    }
    KeyMetadata active = after.active();
    KeyMetadata earlier = before == null ? active : before.active();
    boolean stays = earlier.id() == active.id();
    return new KeyChanges(
        List.copyOf(changes),
        isToBeReplaced(active) && !(stays && isToBeReplaced(earlier))
            ? Change.of(active, KeyState.RETIRED, writtenAt, by.apply(active.id()))
            : null,
        !stays && isToBeReplaced(earlier) ? Long.toString(earlier.id()) : null);
  }

  /** Such a key is in the history as compromised, although it stays active until it is replaced. */
  private static boolean wasOnlyMarked(KeyMetadata key) {
    return key.state() == KeyState.ACTIVE && key.compromised();
  }

  private static boolean isToBeReplaced(KeyMetadata active) {
    return active.compromised() || KeyLife.replacementRequestedAt(active) != null;
  }

  public boolean isEmpty() {
    return changes.isEmpty() && request == null;
  }

  /** Returns the changes, with the requester of a rotation that has waited. */
  List<Change> after(@Nullable Change earlier) {
    String by =
        earlier != null && Objects.equals(earlier.key(), replaced)
            ? earlier.by()
            : KeyHistory.NOT_RECORDED;
    return changes.stream()
        .map(
            it ->
                replaced != null && it.by().equals(KeyHistory.SCHEDULE)
                    ? new Change(it.at(), it.key(), it.state(), by)
                    : it)
        .toList();
  }
}
