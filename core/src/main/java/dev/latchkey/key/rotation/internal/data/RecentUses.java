package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.live.internal.UsageCounters;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Judges what this instance has decrypted or verified with a key whose use is to end. No count of
 * references finds what is stored elsewhere, such as a cookie.
 */
public final class RecentUses {

  private final String keyset;
  private final KeysetRegistry registry;
  private final Duration recent;
  private final Clock clock;
  private final boolean servesRequests;

  /** How often each older key had been used when a run had moved its rows. */
  private final Map<Long, Long> beforeRun = new ConcurrentHashMap<>();

  /**
   * Creates the check for one keyset.
   *
   * @param recent how long after its last use a key is not disabled or scheduled without force
   * @param servesRequests whether the process can see uses at all
   */
  public RecentUses(
      String keyset,
      KeysetRegistry registry,
      Duration recent,
      boolean servesRequests,
      Clock clock) {
    this.servesRequests = servesRequests;
    this.keyset = keyset;
    this.registry = registry;
    this.recent = recent;
    this.clock = clock;
  }

  /** Notes that a run has visited all rows, whose reading explains the uses so far. */
  public void rowsMoved() {
    beforeRun.clear();
    registry.snapshot(keyset).metadata().keys().stream()
        .filter(key -> key.state() != KeyState.ACTIVE && key.state() != KeyState.PENDING)
        .forEach(key -> beforeRun.put(key.id(), used(key.id()).processedCount()));
  }

  /** Why the end of a key without references needs force. Other uses are only a risk. */
  public Optional<Block> objection(long key) {
    KeyUsage used = used(key);
    Instant last = used.lastProcessed();
    if (last == null
        || !last.isAfter(clock.instant().minus(recent))
        || !registry.countsUsesOf(keyset, key)
        || !registry.snapshot(keyset).isEnabled(key) // it has stopped working already
        || used.processedCount() == beforeRun.getOrDefault(key, 0L)) {
      return Optional.empty();
    }
    return Optional.of(
        new Block(
            text(key),
            Text.of(
                "Replace the data or tokens that still need the key, and wait until the key has been unused for %s. With %s, the key stops working anyway, and operations that need it fail until you undo the action.",
                DurationText.of(recent), Text.FORCE),
            last.plus(recent),
            "operations that still need key %s fail until you undo this action: %s"
                .formatted(key, text(key))));
  }

  public boolean servesRequests() {
    return servesRequests;
  }

  public boolean isKnownToBeUnused(long key) {
    return servesRequests
        && registry.countsUsesOf(keyset, key)
        && used(key).lastProcessed() == null;
  }

  /** What this instance knows about the uses of a key, as a clause. */
  public String text(long key) {
    Optional<String> own = text(used(key), "key " + key);
    if (registry.countsUsesOf(keyset, key)) {
      return own.orElse("this instance has not decrypted or verified with it since startup");
    }
    return own.or(
            () ->
                text(
                    registry.usage(keyset).withoutKeyId(),
                    "a key without an ID, such as key " + key))
        .map(uses -> uses + ". Data and tokens that need the key fail until you undo this action")
        .orElse("its uses on this instance are not counted, since its output carries no key ID");
  }

  private static Optional<String> text(KeyUsage used, String key) {
    return Optional.ofNullable(used.lastProcessed())
        .map(
            last ->
                "this instance has decrypted or verified %s times with %s, the last time at about %s"
                    .formatted(used.processedCount(), key, TimeText.of(last)));
  }

  private KeyUsage used(long key) {
    UsageCounters counters = registry.usage(keyset);
    counters.recordLastUses(clock.instant());
    return counters.usage().getOrDefault(key, KeyUsage.NONE);
  }
}
