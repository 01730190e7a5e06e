package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.key.internal.RemoteKey;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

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

  private final Kms kms;
  private final Clock clock;

  /** Created by this instance, and not seen in the keyset yet. */
  private final List<SigningKey> kept = new ArrayList<>();

  NewKeys(Kms kms, Clock clock) {
    this.kms = kms;
    this.clock = clock;
  }

  /**
   * A key that is proven to sign.
   *
   * @param known the keys that the keyset contains or contained
   * @param mustBeNew whether no key may be used that existed before, as after a compromise
   */
  RemoteKey next(long id, KeysetTemplate template, List<SigningKey> known, boolean mustBeNew) {
    SigningAlgorithm algorithm = template.signingAlgorithm().orElseThrow();
    SigningKey key =
        (mustBeNew ? Optional.<SigningKey>empty() : unused(algorithm, known))
            .orElseGet(() -> create(algorithm, known));
    try {
      RemoteKey remote = RemoteKey.of(key, template, id);
      kms.prove(remote);
      return remote;
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "The KMS created %s, which is not a key of template %s".formatted(key, template.name()),
          "Check that the KMS supports the template.",
          ex);
    }
  }

  private SigningKey create(SigningAlgorithm algorithm, List<SigningKey> known) {
    SigningKey key = kms.keys().create(kms.keyset(), algorithm);
    if (known.stream().anyMatch(it -> it.publicKey().equals(key.publicKey()))) {
      throw new LatchkeyException(
          "The KMS returned %s as a new key, but the keyset already has it".formatted(key),
          "Try again. If the KMS was restored from backup, restart its standbys.");
    }
    kept.add(key);
    return key;
  }

  private Optional<SigningKey> unused(SigningAlgorithm algorithm, List<SigningKey> known) {
    List<Listed> usable =
        newerThan(known, kms.list(algorithm)).stream()
            .filter(key -> key.disabled() == null && key.publicKey() != null)
            .toList();
    return kept.stream()
        .filter(key -> usable.stream().anyMatch(listed -> listed.is(key)))
        .findFirst()
        .or(() -> leftOver(usable, algorithm));
  }

  /**
   * A key of another process is the last resort, since only the response to its creation proves
   * that the KMS has stored it. Later keys were stored after the oldest one, so that is the safest.
   */
  private Optional<SigningKey> leftOver(List<Listed> usable, SigningAlgorithm algorithm) {
    Instant since = clock.instant().minus(RECENT);
    List<Listed> recent =
        usable.stream()
            .filter(key -> key.createdAt() != null && key.createdAt().isAfter(since))
            .toList();
    return recent.stream()
        .findFirst()
        .filter(key -> recent.size() >= MAX_LEFT_OVER)
        .map(
            key ->
                new SigningKey(
                    key.reference(), algorithm, Objects.requireNonNull(key.publicKey())));
  }

  /**
   * Stops keeping the keys that the keyset contains, and discards those that a newer key has
   * overtaken. No delayed write can publish those: the generation that it expects is gone.
   *
   * @param known the keys that the newest generation contains or contained
   */
  void follow(Collection<SigningKey> known) {
    kept.removeIf(key -> known.stream().anyMatch(it -> it.publicKey().equals(key.publicKey())));
    for (SigningKey key : List.copyOf(kept)) {
      List<Listed> listed = kms.list(key.algorithm());
      if (newerThan(known, listed).stream().noneMatch(it -> it.is(key))) {
        kept.remove(key);
        if (listed.stream().anyMatch(it -> it.is(key))) {
          kms.keys().discard(kms.keyset(), key);
        }
      }
    }
  }

  private static List<Listed> newerThan(Collection<SigningKey> known, List<Listed> listed) {
    int first = listed.size();
    while (first > 0 && known.stream().noneMatch(listed.get(first - 1)::is)) {
      first--;
    }
    return listed.subList(first, listed.size());
  }
}
