package dev.latchkey.key.rotation.internal;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.UsageCounters;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How often the keys of one keyset protected something, on this instance and on all instances.
 *
 * <p>The counter of all instances is ahead of the uses on this one, so that a crash loses none: the
 * sum may be too high. No use waits for the store, so a crash does lose uses that went beyond what
 * was counted ahead and are not shared yet.
 */
final class SharedUsage {

  /** The part of the usage limit that one instance counts ahead at most. */
  private static final int MOST = 64;

  /** The part that it counts ahead at least. A thousand idle instances reach no limit by that. */
  private static final int LEAST = 4096;

  private static final long LEAST_OPERATIONS = 16;

  private final KeysetDefinition definition;
  private final KeysetRepository repository;
  private final UsageCounters counters;
  private volatile Known known = new Known(Map.of(), null);

  SharedUsage(KeysetDefinition definition, KeysetRepository repository, UsageCounters counters) {
    this.definition = definition;
    this.repository = repository;
    this.counters = counters;
  }

  UsageCounters counters() {
    return counters;
  }

  /**
   * Adds what was counted since the previous call, and what will be soon, to the counter of all
   * instances, and reads their totals. Writes nothing if there is enough.
   *
   * @throws dev.latchkey.LatchkeyException if the counter cannot be read or written
   */
  synchronized void share(KeysetMetadata keys) {
    Map<Long, Long> next = new HashMap<>();
    for (long id : inUse(keys)) {
      long used = counters.protectedCount(id);
      next.put(id, Math.max(known.shared(id), used + ahead(used)));
    }
    share(keys, next);
  }

  /**
   * Adds what was counted since the previous call, and takes back what was counted ahead.
   *
   * @throws dev.latchkey.LatchkeyException if the counter cannot be read or written
   */
  synchronized void shareLast(KeysetMetadata keys) {
    Map<Long, Long> next =
        inUse(keys).stream().collect(Collectors.toMap(id -> id, counters::protectedCount));
    Known before = known;
    Map<Long, Long> least = new HashMap<>(before.shared());
    next.forEach((id, count) -> least.merge(id, count, Math::min));
    try {
      share(keys, next);
    } finally {
      if (known == before) { // the response may be lost: nothing is taken back twice
        known = new Known(least, before.totals());
      }
    }
  }

  private void share(KeysetMetadata keys, Map<Long, Long> next) {
    Map<Long, Long> more = new HashMap<>();
    next.forEach((id, count) -> more.put(id, count - known.shared(id)));
    more.values().removeIf(count -> count == 0);
    Set<Long> ended =
        keys.keys().stream()
            .map(KeyMetadata::id)
            .filter(id -> !next.containsKey(id))
            .collect(Collectors.toSet());
    Map<Long, Long> totals =
        repository.addUsage(definition.id(), more, ended, definition.createIfAbsent()).orElse(null);
    Map<Long, Long> lost = totals == null ? Map.of() : lost(totals, next);
    if (!lost.isEmpty()) {
      totals = repository.addUsage(definition.id(), lost, ended, false).orElse(null);
    }
    known = new Known(totals != null ? next : known.shared(), totals);
  }

  /**
   * A counter with less than this instance alone has added was removed or restored from backup. It
   * lacks the difference to the last known total.
   */
  private Map<Long, Long> lost(Map<Long, Long> totals, Map<Long, Long> shared) {
    Map<Long, Long> lost = new HashMap<>();
    shared.forEach(
        (id, own) -> {
          long total = totals.getOrDefault(id, 0L);
          if (total < own) {
            long ofOthers = Math.max(0, known.total(id) - known.shared(id));
            lost.put(id, own + ofOthers - total);
          }
        });
    return lost;
  }

  private static Set<Long> inUse(KeysetMetadata keys) {
    return Stream.concat(Stream.of(keys.active()), keys.spare().stream())
        .map(KeyMetadata::id)
        .collect(Collectors.toSet());
  }

  /** As much again as was used, so that the counter is written less and less often. */
  private long ahead(long used) {
    Long limit = definition.policy().maxOperations();
    return limit == null
        ? 0
        : Math.min(limit / MOST, Math.max(used, Math.max(limit / LEAST, LEAST_OPERATIONS)));
  }

  /** Whether a crash could soon lose uses: most of what was counted ahead is used. */
  boolean isShareDue(KeysetMetadata keys) {
    return definition.policy().maxOperations() != null
        && known.totals() != null
        && inUse(keys).stream().anyMatch(this::isNearEnd);
  }

  private boolean isNearEnd(long id) {
    long used = counters.protectedCount(id);
    return 2 * (known.shared(id) - used) < ahead(used);
  }

  /** The uses of a key on all instances as far as known; at least those on this instance. */
  long atLeast(long id) {
    Known now = known;
    long used = counters.protectedCount(id);
    return Math.max(used, used - now.shared(id) + now.total(id));
  }

  /** The same, or empty if the counter of all instances is not known. */
  OptionalLong total(long id) {
    return known.totals() != null ? OptionalLong.of(atLeast(id)) : OptionalLong.empty();
  }

  /**
   * What is known about all instances. Replaced as a whole, so that readers never wait for the
   * store.
   *
   * @param shared what this instance has added, by key id
   * @param totals what all instances have added, or null while unknown
   */
  private record Known(Map<Long, Long> shared, @Nullable Map<Long, Long> totals) {

    private long shared(long id) {
      return shared.getOrDefault(id, 0L);
    }

    private long total(long id) {
      return totals != null ? totals.getOrDefault(id, 0L) : 0;
    }
  }
}
