package dev.latchkey.key.rotation.internal;

import static dev.latchkey.internal.problem.ProblemKind.BACKUP_OUTDATED;
import static dev.latchkey.internal.problem.ProblemKind.NOT_BACKED_UP;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.BackupRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares a keyset with the record of its last backup. It only reports: no step waits for it. */
final class BackupWatch {

  /** How late an instance shows a backup that has changed only the time of the last one. */
  private static final Duration INTERVAL = Duration.ofMinutes(15);

  private final FollowedKeyset keyset;
  private final KeysetStore store;
  private final long recipient;
  private final Remedy backUp;
  private volatile @Nullable BackupRecord last;
  private volatile @Nullable LatchkeyException failure;

  /** The write of the keyset that the record was last found to cover. */
  private @Nullable String covered;

  private Instant readAt = Instant.EPOCH;

  BackupWatch(FollowedKeyset keyset, KeysetStore store, long recipient, Remedy backUp) {
    this.keyset = keyset;
    this.store = store;
    this.recipient = recipient;
    this.backUp = backUp;
  }

  /**
   * Reads the record after each change of the keyset, then until a backup has caught up, and
   * otherwise only for its time.
   */
  void follow() {
    KeysetMetadata keys = keyset.metadata();
    Instant now = keyset.storeTime();
    if (keys.operation().equals(covered)
        && Duration.between(readAt, now).abs().compareTo(INTERVAL) < 0) {
      return;
    }
    readAt = now;
    try {
      BackupRecord read = BackupRecord.load(store, keyset.id()).orElse(null);
      last = read;
      failure = null;
      boolean covers =
          read != null && read.equals(BackupRecord.of(keys, read.createdAt(), recipient));
      covered = covers ? keys.operation() : null;
    } catch (LatchkeyException ex) {
      failure = ex;
    }
  }

  Optional<Instant> lastBackup() {
    return Optional.ofNullable(last).map(BackupRecord::createdAt);
  }

  Optional<Problem> problem() {
    BackupRecord record = last;
    LatchkeyException failed = failure;
    return record == null && failed != null
        ? Optional.of(BACKUP_OUTDATED.of("the last backup is unknown").because(failed))
        : problem(record, keyset.metadata(), keyset.storeTime(), recipient, backUp);
  }

  /** Compares keys with the record of their last backup, which is null if there was none. */
  static Optional<Problem> problem(
      @Nullable BackupRecord record,
      KeysetMetadata keys,
      Instant storeNow,
      long recipient,
      Remedy backUp) {
    if (record == null) {
      return Optional.of(NOT_BACKED_UP.of("no backup is recorded").with(backUp));
    }
    Set<Long> missing = record.lacks(keys);
    if (!missing.isEmpty()) {
      String ids =
          missing.stream().sorted().map("key %s"::formatted).collect(Collectors.joining(", "));
      return Optional.of(
          NOT_BACKED_UP
              .of("the backup of %s lacks %s", record.createdAt(), Text.detail(ids, "newer keys"))
              .with(backUp));
    }
    return whyOutdated(record, keys, storeNow, recipient)
        .map(
            why -> BACKUP_OUTDATED.of("the backup of %s %s", record.createdAt(), why).with(backUp));
  }

  private static Optional<String> whyOutdated(
      BackupRecord record, KeysetMetadata keys, Instant storeNow, long recipient) {
    BackupRecord wanted = BackupRecord.of(keys, record.createdAt(), recipient);
    if (record.recipient() != recipient) {
      return Optional.of("is encrypted for another key pair");
    }
    if (!record.compromised().containsAll(wanted.compromised())) {
      return Optional.of("precedes a compromise");
    }
    if (record.keys().stream().anyMatch(id -> keys.state(id).orElse(null) == KeyState.DESTROYED)) {
      return Optional.of("contains a destroyed key");
    }
    return keys.spare()
        .filter(spare -> !record.keys().contains(spare.id()))
        .map(KeyMetadata::promotableFrom)
        .filter(ready -> !ready.isAfter(storeNow))
        .map(ready -> "lacks the next key, which a rotation can now activate");
  }
}
