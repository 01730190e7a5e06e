package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeysetStore;
import java.time.Instant;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the last backup of a keyset contains. Stored in plaintext next to the keyset. It shows that
 * a file was written, not that the file is kept.
 *
 * @param recipient the ID of the {@link BackupKey}
 * @param keys the IDs of the keys that were not destroyed
 * @param compromised those of them that were compromised
 */
public record BackupRecord(
    int format, Instant createdAt, long recipient, Set<Long> keys, Set<Long> compromised) {

  /** The suffix of the document's name. */
  public static final String KIND = "backup";

  public BackupRecord {
    if (format != 1) {
      throw new IllegalArgumentException("unknown format");
    }
    Objects.requireNonNull(createdAt);
    keys = Collections.unmodifiableSet(new TreeSet<>(keys));
    compromised = Collections.unmodifiableSet(new TreeSet<>(compromised));
  }

  public static BackupRecord of(KeysetMetadata keyset, Instant createdAt, long recipient) {
    return new BackupRecord(
        1, createdAt, recipient, ids(keyset, key -> true), ids(keyset, KeyMetadata::compromised));
  }

  private static Set<Long> ids(KeysetMetadata keyset, Predicate<KeyMetadata> which) {
    return keyset.keys().stream()
        .filter(which.and(key -> key.state() != KeyState.DESTROYED))
        .map(KeyMetadata::id)
        .collect(Collectors.toSet());
  }

  /** The keys of a keyset that may have protected data, and that the backup lacks. */
  public Set<Long> lacks(KeysetMetadata keyset) {
    return ids(keyset, key -> key.state() != KeyState.PENDING && !keys.contains(key.id()));
  }

  public static Optional<BackupRecord> load(KeysetStore store, KeysetId keyset) {
    return document(store).load(keyset);
  }

  public void save(KeysetStore store, KeysetId keyset) {
    Optional<BackupRecord> ignored =
        document(store).change(keyset, Optional.of(this), before -> this);
  }

  private static SharedDocument<BackupRecord> document(KeysetStore store) {
    return new SharedDocument<>(
        new CompanionDocuments(store, KIND), BackupRecord.class, "a record of a backup");
  }
}
