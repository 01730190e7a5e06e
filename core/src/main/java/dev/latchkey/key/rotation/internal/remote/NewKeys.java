package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.key.internal.RemoteKey;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Supplies the keys of a KMS for the next generation of a keyset. A key must exist before the
 * check-and-set, so a write that fails leaves it unused. Such a key was never published, and no
 * verifier trusts it. The next attempt uses it instead of creating another one.
 *
 * <p>Only a key that is newer than all keys of the keyset is used, because Transit destroys keys in
 * the order of their creation. Not thread-safe: callers hold the lock of the keyset's owner.
 */
final class NewKeys {

  /** How many keys processes that crash again and again may leave within {@link #RECENT}. */
  static final int MAX_LEFT_OVER = 10;

  private static final Duration RECENT = Duration.ofDays(7);

  /** For how many consistency delays instances use each other's new keys. */
  private static final int SHARED_DELAYS = 3;

  private final Kms kms;
  private final Clock clock;
  private final UnpublishedKeys kept;
  private final ConsistencyWait wait;
  private List<Long> compromised = List.of();

  /** Why a key is needed. */
  enum Occasion {
    /** The keyset is created, and startup waits for it. */
    STARTUP,
    /** An operator waits for the replacement of a compromised key. */
    COMPROMISE,
    /** A later attempt at that replacement, on any instance. */
    AFTER_COMPROMISE,
    /** Any other step. */
    ROTATION
  }

  NewKeys(Kms kms, Clock clock) {
    this.kms = kms;
    this.clock = clock;
    this.kept = new UnpublishedKeys(clock);
    this.wait = new ConsistencyWait(kms, clock);
  }

  /**
   * A key that is proven to sign.
   *
   * @param known the keys that the keyset contains or contained
   */
  RemoteKey next(long id, KeysetTemplate template, List<SigningKey> known, Occasion occasion) {
    boolean mustBeNew = occasion == Occasion.COMPROMISE || occasion == Occasion.AFTER_COMPROMISE;
    SigningAlgorithm algorithm = template.signingAlgorithm().orElseThrow();
    Function<SigningKey, RemoteKey> remote = key -> remote(key, template, id);
    List<Listed> listed = kms.list(algorithm);
    List<Listed> ofOthers = mustBeNew ? List.of() : newerThan(known, listed);
    Supplier<RemoteKey> attempt =
        () -> {
          SigningKey key =
              own(algorithm, known, listed, remote)
                  .or(() -> leftOver(ofOthers, algorithm, remote))
                  .orElseGet(() -> create(algorithm, known));
          RemoteKey proven = remote.apply(key);
          kms.prove(proven);
          kept.appeared(key);
          return proven;
        };
    return switch (occasion) {
      case STARTUP -> wait.fully(attempt);
      case COMPROMISE -> wait.unlessDown(attempt);
      case AFTER_COMPROMISE, ROTATION -> wait.briefly(attempt);
    };
  }

  /** Gives up the keys that exist, once for each compromise: an attacker may have used them. */
  void distrustKeysBefore(List<Long> marked) {
    if (!compromised.containsAll(marked)) {
      kept.distrustAll();
      kms.keys().abandonIncomplete(kms.keyset());
      compromised = marked;
    }
  }

  /** Waits only briefly again for a new key that does not appear. */
  void resetWait() {
    kept.resetWait();
  }

  private static RemoteKey remote(SigningKey key, KeysetTemplate template, long id) {
    try {
      return RemoteKey.of(key, template, id);
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "The KMS created %s, which is not a key of template %s".formatted(key, template.name()),
          "Check that the KMS supports the template.",
          ex);
    }
  }

  private SigningKey create(SigningAlgorithm algorithm, List<SigningKey> known) {
    SigningKey key = kms.keys().create(kms.keyset(), algorithm);
    if (isAmong(known, key)) {
      throw new LatchkeyException(
          "The KMS returned %s as a new key, but the keyset already has it".formatted(key),
          "Try again. If the KMS was restored from backup, restart its standbys.");
    }
    kept.add(key);
    return key;
  }

  /** A key from an earlier attempt of this instance. */
  private Optional<SigningKey> own(
      SigningAlgorithm algorithm,
      List<SigningKey> known,
      List<Listed> listed,
      Function<SigningKey, RemoteKey> remote) {
    for (SigningKey key : kept.trusted(algorithm)) {
      if (isAmong(known, key) || isOvertaken(key, known, listed)) {
        continue;
      }
      boolean isLost = !isUsable(key, listed) && kms.refuses(remote.apply(key));
      if (!isLost || !kept.giveUp(key)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /**
   * Chooses an unused key that another process has left in the KMS. Such a key is the last resort,
   * since only the response to its creation proves that the KMS has stored it. Later keys were
   * stored after the oldest one, so that is the safest.
   *
   * <p>If a new key takes minutes to sign, each instance would create one meanwhile. The instances
   * therefore share the first.
   */
  private Optional<SigningKey> leftOver(
      List<Listed> unused, SigningAlgorithm algorithm, Function<SigningKey, RemoteKey> remote) {
    List<SigningKey> recent = createdWithin(RECENT, unused, algorithm);
    if (recent.size() >= MAX_LEFT_OVER) {
      return Optional.of(recent.get(0));
    }
    Duration shared = kms.keys().consistencyDelay().multipliedBy(SHARED_DELAYS);
    Optional<SigningKey> young = createdWithin(shared, unused, algorithm).stream().findFirst();
    if (young.isEmpty() && !shared.isZero() && !recent.isEmpty()) {
      kms.prove(remote.apply(recent.get(0))); // or each startup that may not sign leaves a key
    }
    return young;
  }

  private List<SigningKey> createdWithin(
      Duration age, List<Listed> keys, SigningAlgorithm algorithm) {
    return keys.stream()
        .filter(key -> key.disabled() == null && key.publicKey() != null)
        .filter(key -> Durations.isWithin(age, key.createdAt(), clock.instant()))
        .map(
            key ->
                new SigningKey(key.reference(), algorithm, Objects.requireNonNull(key.publicKey())))
        .toList();
  }

  /**
   * Stops keeping the keys that the keyset contains, and discards those that a newer key has
   * overtaken. No delayed write can publish those: the generation that it expects is gone.
   *
   * @param known the keys that the newest generation contains or contained
   */
  void follow(Collection<SigningKey> known) {
    for (SigningKey key : kept.all()) {
      if (isAmong(known, key)) {
        kept.remove(key);
        continue;
      }
      List<Listed> listed = kms.list(key.algorithm(), known);
      if (isUsable(key, listed)) {
        kept.appeared(key);
      }
      if (isOvertaken(key, known, listed)) {
        kept.remove(key);
        if (kms.keys().consistencyDelay().isZero()) {
          kms.keys().discard(kms.keyset(), key);
        }
      }
    }
  }

  private static boolean isUsable(SigningKey key, List<Listed> listed) {
    return listed.stream().anyMatch(it -> it.is(key) && it.disabled() == null);
  }

  private static boolean isAmong(Collection<SigningKey> known, SigningKey key) {
    return known.stream().anyMatch(it -> it.publicKey().equals(key.publicKey()));
  }

  private static boolean isOvertaken(
      SigningKey key, Collection<SigningKey> known, List<Listed> listed) {
    return listed.stream().anyMatch(it -> it.is(key))
        && newerThan(known, listed).stream().noneMatch(it -> it.is(key));
  }

  private static List<Listed> newerThan(Collection<SigningKey> known, List<Listed> listed) {
    int first = listed.size();
    while (first > 0 && known.stream().noneMatch(listed.get(first - 1)::is)) {
      first--;
    }
    return listed.subList(first, listed.size());
  }
}
