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

  private static final Duration FIRST_WAIT = Duration.ofMinutes(15);
  private static final Duration SECOND_WAIT = Duration.ofDays(2);

  private final Clock clock;
  private final List<Entry> entries = new ArrayList<>();

  /** How long a new key may take to appear. It grows with each key in a row that never did. */
  private Duration wait = FIRST_WAIT;

  private static final class Entry {
    final SigningKey key;
    final Instant createdAt;
    boolean hasAppeared;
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

  /** Records that the KMS has listed a key as usable, or has signed with it. */
  void appeared(SigningKey key) {
    find(key)
        .filter(entry -> !entry.hasAppeared)
        .ifPresent(
            entry -> {
              entry.hasAppeared = true;
              resetWait();
            });
  }

  void resetWait() {
    wait = FIRST_WAIT;
  }

  /**
   * Gives up a key that the KMS refuses, unless the key may only be late.
   *
   * @return whether another key may be created instead
   */
  boolean giveUp(SigningKey key) {
    Entry entry = find(key).orElseThrow();
    if (!entry.hasAppeared) {
      if (Durations.isWithin(wait, entry.createdAt, clock.instant())) {
        return false;
      }
      wait = wait.equals(FIRST_WAIT) ? SECOND_WAIT : wait.multipliedBy(2);
    }
    return entries.remove(entry);
  }

  private Optional<Entry> find(SigningKey key) {
    return entries.stream().filter(entry -> entry.key.equals(key)).findFirst();
  }
}
