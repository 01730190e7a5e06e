package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.internal.Durations;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keys that this instance has created, and has not seen in the keyset yet. The response to its
 * creation proves that a key exists, so a key that the KMS does not list yet is still used. Not
 * thread-safe.
 */
final class UnpublishedKeys {

  /** How long a key may take to sign for the first time. */
  private static final Duration FIRST_SIGNATURE = Duration.ofMinutes(15);

  private final Clock clock;
  private final List<Entry> entries = new ArrayList<>();

  /** Whether a key was given up that never signed, and no new key has signed since. */
  private boolean gaveUp;

  private static final class Entry {
    final SigningKey key;
    final Instant createdAt;
    boolean hasSigned;
    boolean isTrusted = true;

    Entry(SigningKey key, Instant createdAt) {
      this.key = key;
      this.createdAt = createdAt;
    }
  }

  UnpublishedKeys(Clock clock) {
    this.clock = clock;
  }

  void add(SigningKey key) {
    entries.add(new Entry(key, clock.instant()));
  }

  void remove(SigningKey key) {
    entries.removeIf(entry -> entry.key.equals(key));
  }

  List<SigningKey> all() {
    return entries.stream().map(entry -> entry.key).toList();
  }

  /** The keys that may be published. */
  List<SigningKey> trusted(SigningAlgorithm algorithm) {
    return entries.stream()
        .filter(entry -> entry.isTrusted && entry.key.algorithm() == algorithm)
        .map(entry -> entry.key)
        .toList();
  }

  void distrustAll() {
    entries.forEach(entry -> entry.isTrusted = false);
  }

  void signed(SigningKey key) {
    find(key)
        .filter(entry -> !entry.hasSigned)
        .ifPresent(
            entry -> {
              entry.hasSigned = true;
              gaveUp = false;
            });
  }

  /**
   * Gives up a key that the KMS refuses, unless the key may only be late. If its successor never
   * signs either, a third key would not help.
   *
   * @return whether another key may be created instead
   */
  boolean giveUp(SigningKey key) {
    Entry entry = find(key).orElseThrow();
    if (!entry.hasSigned) {
      if (gaveUp || Durations.isWithin(FIRST_SIGNATURE, entry.createdAt, clock.instant())) {
        return false;
      }
      gaveUp = true;
    }
    return entries.remove(entry);
  }

  private Optional<Entry> find(SigningKey key) {
    return entries.stream().filter(entry -> entry.key.equals(key)).findFirst();
  }
}
