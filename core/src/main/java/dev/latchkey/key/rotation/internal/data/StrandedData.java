package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks for data whose key no longer decrypts. The count before the end of a key misses what an
 * instance writes that is cut off, or that has started from a restored store. So a key is counted
 * again whenever there is a sign of such data, and for as long as some is found.
 */
public final class StrandedData {

  private static final ProblemKind KEY_ONLY_IN_MEMORY = ProblemKind.critical("key-only-in-memory");

  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private final Duration drain;
  private final UncountedWrites writes;
  private final Clock clock;
  private final Map<Long, Overtaken> overtaken = new ConcurrentHashMap<>();
  private final Set<Long> uncounted = ConcurrentHashMap.newKeySet();
  private final Set<Long> watched = new HashSet<>();
  private final Map<Long, Instant> counted = new HashMap<>();

  /**
   * A key whose use another instance ended while this one still protected data with it.
   *
   * @param source the last generation in which it was active here
   * @param settledAt when all requests that used it have ended
   * @param need why data may need it, as of the last count
   */
  private record Overtaken(KeysetSnapshot source, Instant settledAt, Optional<String> need) {}

  /**
   * @param drain the longest request
   */
  public StrandedData(Duration drain, UncountedWrites writes, Clock clock) {
    this.drain = drain;
    this.writes = writes;
    this.clock = clock;
  }

  /**
   * The problem of data that is encrypted with a key, if that key does not decrypt everywhere.
   *
   * @param need names the data, and ends with the key
   */
  static Optional<Problem> problem(KeyMetadata key, String need) {
    boolean isDisabled = key.state() == KeyState.DISABLED;
    if (isDisabled || key.state() == KeyState.DESTROY_SCHEDULED) {
      return Optional.of(
          ProblemKind.KEY_UNUSABLE
              .of("%s, which is %s", need, isDisabled ? "disabled" : "scheduled for destruction")
              .act("Make the key usable, then re-encrypt them.")
              .send(isDisabled ? Request.enable(key.id()) : Request.cancelDestroy(key.id())));
    }
    return KeyLife.isKept(key)
        ? Optional.of(
            ProblemKind.KEY_UNUSABLE
                .of("%s, which was destroyed and has been restored", need)
                .act("Restart the instances that show it as DESTROYED, then re-encrypt the data.")
                .send(Request.reencrypt()))
        : Optional.empty();
  }

  /** Called when this instance replaces the keys in use. */
  public void followed(KeysetSnapshot before, KeysetMetadata next) {
    long active = before.metadata().active().id();
    if (isDestroyed(active, next) || needsAdvice(active, next)) {
      overtaken.put(active, new Overtaken(before, clock.instant().plus(drain), Optional.empty()));
      counted.remove(active);
      if (writes.wereUnexpectedWith(active)) {
        uncounted.add(active);
      }
    }
  }

  /**
   * Makes the keys due that are destroyed by now, since their last count may be from before a
   * re-encryption.
   *
   * @return whether there are any
   */
  public boolean countAgainIfDestroyed(KeysetMetadata next) {
    Set<Long> destroyed = onlyInMemory(next).keySet();
    counted.keySet().removeAll(destroyed);
    return !destroyed.isEmpty();
  }

  /**
   * Counts the keys that are due.
   *
   * @param signs keys with which a decryption has failed, or for which a count has found data
   */
  public void follow(KeysetMetadata metadata, Set<Long> signs, Inquiry inquiry) {
    writes.refreshed(metadata.active().id());
    watched.addAll(signs);
    metadata.keys().stream().filter(KeyLife::isKept).forEach(key -> watched.add(key.id()));
    overtaken.keySet().removeIf(id -> !isDestroyed(id, metadata) && !needsAdvice(id, metadata));
    uncounted.retainAll(overtaken.keySet());
    uncounted.removeIf(id -> metadata.find(id).filter(KeyLife::isKept).isPresent());
    watched.removeIf(id -> !needsAdvice(id, metadata));
    watched.addAll(overtaken.keySet());
    counted.keySet().removeIf(id -> metadata.find(id).isEmpty() && !watched.contains(id));
    for (long key : List.copyOf(watched)) {
      Instant now = clock.instant();
      if (isDue(key, now)) {
        Verdict verdict = inquiry.isUnreferenced(key);
        if (!verdict.isPostponed()) {
          counted(key, now, verdict);
        }
      }
    }
  }

  private boolean isDue(long key, Instant now) {
    Instant last = counted.get(key);
    Overtaken used = overtaken.get(key);
    return last == null
        || !Durations.isWithin(INTERVAL, last, now)
        || (used != null && last.isBefore(used.settledAt()) && !now.isBefore(used.settledAt()));
  }

  private void counted(long key, Instant at, Verdict verdict) {
    counted.put(key, at);
    Optional<String> need =
        verdict.objection().map(block -> block.reason()).or(() -> uncountedNeed(key));
    overtaken.computeIfPresent(
        key,
        (id, used) ->
            need.isEmpty() && !at.isBefore(used.settledAt())
                ? null
                : new Overtaken(used.source(), used.settledAt(), need));
    if (need.isEmpty()) {
      watched.remove(key);
    }
  }

  private Optional<String> uncountedNeed(long key) {
    return Optional.of(key)
        .filter(this::hasUncountedData)
        .map(
            "values that this instance wrote while it was cut off are encrypted with key %s"
                ::formatted);
  }

  /** Whether this instance has encrypted data with an ended key that no count would find. */
  public boolean hasUncountedData(long key) {
    return uncounted.contains(key);
  }

  /** Lists the problems of stranded data whose key is not destroyed. */
  public List<Problem> attention(KeysetMetadata metadata) {
    return metadata.keys().stream()
        .filter(key -> !KeyLife.isKept(key))
        .flatMap(key -> uncountedNeed(key.id()).flatMap(need -> problem(key, need)).stream())
        .toList();
  }

  /** The destroyed keys whose bytes this instance still has, each with a generation that does. */
  public Map<Long, KeysetSnapshot> onlyInMemory(KeysetMetadata metadata) {
    Map<Long, KeysetSnapshot> keys = new HashMap<>();
    overtaken.forEach((id, used) -> keys.put(id, used.source()));
    keys.keySet().removeIf(id -> !isDestroyed(id, metadata));
    return keys;
  }

  /** Why a restart would lose data. */
  public List<Problem> problems(KeysetMetadata metadata) {
    return overtaken.entrySet().stream()
        .filter(each -> isDestroyed(each.getKey(), metadata))
        .flatMap(each -> each.getValue().need().stream())
        .map(
            need ->
                KEY_ONLY_IN_MEMORY
                    .of("%s, which was destroyed while this instance still used it", need)
                    .act("DO NOT RESTART: only this instance has the key. Write it back from here.")
                    .send(Request.restore()))
        .toList();
  }

  private static boolean isDestroyed(long key, KeysetMetadata metadata) {
    return metadata.state(key).equals(Optional.of(KeyState.DESTROYED));
  }

  private static boolean needsAdvice(long key, KeysetMetadata metadata) {
    return metadata.find(key).flatMap(it -> problem(it, "")).isPresent();
  }
}
