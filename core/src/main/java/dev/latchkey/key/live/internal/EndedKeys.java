package dev.latchkey.key.live.internal;

import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static dev.latchkey.key.KeyState.DISABLED;

import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeyLife;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports data that can no longer be decrypted or verified because of the state of its key. To the
 * caller, Tink only says that it failed.
 */
final class EndedKeys {

  private static final ProblemKind DATA_REJECTED = ProblemKind.warning("data-rejected");

  private static final Logger logger = LoggerFactory.getLogger(EndedKeys.class);

  private static final long INTERVAL = Duration.ofMinutes(1).toNanos();

  /** How long a failure is shown. */
  private static final long SHOWN = Duration.ofHours(1).toNanos();

  private final String keyset;
  private final LongSupplier nanoTime;
  private final BooleanSupplier hasList;
  private final Map<Long, Long> reported = new ConcurrentHashMap<>();
  private final Map<Long, Failure> failures = new ConcurrentHashMap<>();

  private volatile @Nullable Loss loss;

  /** The last failure of stored data whose key was destroyed or unknown. */
  private record Loss(long key, long at) {}

  /** The last failure with a key, as the key was then. */
  private record Failure(KeyMetadata key, long at) {}

  EndedKeys(String keyset, LongSupplier nanoTime, BooleanSupplier hasList) {
    this.hasList = hasList;
    this.keyset = keyset;
    this.nanoTime = nanoTime;
  }

  /** Logs a failure once a minute for each key, unless the list of problems has it. */
  void failed(KeysetMetadata metadata, long keyId) {
    String reason = reason(metadata, keyId).orElse(null);
    if (reason == null) {
      return;
    }
    metadata
        .find(keyId)
        .filter(key -> key.state() == DISABLED || key.state() == DESTROY_SCHEDULED || isKept(key))
        .ifPresent(key -> failures.put(keyId, new Failure(key, nanoTime.getAsLong())));
    if (isDue(keyId) && !(hasList.getAsBoolean() && recent(metadata).containsKey(keyId))) {
      logger.warn("Keyset {}: {}", keyset, text(keyId, reason));
    }
  }

  void storedDataFailed(KeysetMetadata metadata, long keyId) {
    if (lossOf(metadata, keyId).isPresent()) {
      loss = new Loss(keyId, nanoTime.getAsLong());
    }
  }

  private static Optional<Problem> lossOf(KeysetMetadata metadata, long keyId) {
    KeyState state = metadata.state(keyId).orElse(null);
    if (state != null && state != KeyState.DESTROYED) {
      return Optional.empty();
    }
    return Optional.of(
        ProblemKind.KEY_UNUSABLE
            .of(
                "a stored value names key %s, which %s",
                keyId, state == null ? "this keyset does not have" : "is DESTROYED")
            .act("%s", LostKeys.ADVICE)
            .send(Request.restore()));
  }

  /** A search that misses rows does not fail, so such a finding does not expire. */
  Map<Long, Problem> lostIndexes(KeysetMetadata metadata) {
    Loss last = loss;
    return last == null || lossOf(metadata, last.key()).isEmpty()
        ? Map.of()
        : Map.of(
            last.key(),
            ProblemKind.KEY_UNUSABLE
                .of(
                    "stored indexes name key %s, which this keyset does not have, so a search misses their rows, and a unique constraint accepts their values again",
                    last.key())
                .send(Request.reencrypt()));
  }

  void forgetLoss() {
    loss = null;
  }

  /** The recent failures that an action would end, by key. */
  Map<Long, Problem> recent(KeysetMetadata metadata) {
    long now = nanoTime.getAsLong();
    failures.values().removeIf(it -> now - it.at() >= SHOWN || !metadata.keys().contains(it.key()));
    Map<Long, Problem> texts = new TreeMap<>();
    Loss last = loss;
    if (last != null && now - last.at() < SHOWN) {
      lossOf(metadata, last.key()).ifPresent(text -> texts.put(last.key(), text));
    }
    failures.forEach((id, failure) -> texts.put(id, rejection(failure.key())));
    return texts;
  }

  /**
   * Any client can send data of a key that was disabled on purpose, so that is critical only once a
   * count finds stored data.
   */
  private static Problem rejection(KeyMetadata key) {
    String found = text(key.id(), key.state().name());
    return isKept(key)
        ? ProblemKind.KEY_UNUSABLE
            .of("%s", found)
            .act("A restore has kept its bytes: restart this instance to use them.")
        : DATA_REJECTED
            .of("%s", found)
            .act("If that data is still needed, make the key usable again.")
            .send(
                key.state() == DISABLED
                    ? Request.enable(key.id())
                    : Request.cancelDestroy(key.id()));
  }

  private static String text(long keyId, String reason) {
    return "data that names key %s was not accepted, since that key is %s".formatted(keyId, reason);
  }

  /** The state of a key that may do nothing, followed by the remedy. */
  static Optional<String> reason(KeysetMetadata metadata, long keyId) {
    boolean isKept = metadata.find(keyId).filter(EndedKeys::isKept).isPresent();
    return metadata
        .state(keyId)
        .filter(state -> !remedy(state).isEmpty())
        .map(
            state ->
                "%s. %s"
                    .formatted(
                        state,
                        isKept
                            ? "A restore has kept its bytes: restart this instance to use them"
                            : remedy(state)));
  }

  private static boolean isKept(KeyMetadata key) {
    return key.state() == KeyState.DESTROYED && KeyLife.AGAIN.equals(key.destruction());
  }

  private boolean isDue(long keyId) {
    long now = nanoTime.getAsLong();
    Long before = reported.get(keyId);
    if (before != null && now - before < INTERVAL) {
      return false;
    }
    reported.put(keyId, now);
    return true;
  }

  private static String remedy(KeyState state) {
    return switch (state) {
      case DISABLED -> "The action 'enable' makes it usable again";
      case DESTROY_SCHEDULED -> "The action 'cancel-destroy' makes it usable again";
      case COMPROMISED -> "Its keyset rejects compromised keys";
      case DESTROYED -> "Its bytes are gone";
      case PENDING, ACTIVE, RETIRED -> "";
    };
  }
}
