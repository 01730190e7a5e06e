package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.backup.internal.RecoveryStep.Verdict;
import dev.latchkey.internal.AccessRefusedException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.ProvenReads;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Names;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.store.Backend;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a keyset of a backup with the store. No key that may have protected data is dropped. */
final class KeysetRecovery {

  private final KeysetId id;
  private final KeysetSnapshot saved;
  private final Names data;
  private final BackupRecord record;
  private final KeysetStore store;
  private final KeyEncryptionKeys kms;
  private final KeysetRepository repository;

  KeysetRecovery(Backup.Keyset keyset, BackupRecord record, Backend backend) {
    this.id = keyset.id();
    this.saved = keyset.keys();
    this.data = Names.NONE.registering(keyset.data());
    this.record = record;
    this.store = new ProvenReads(backend.keysets());
    this.kms = backend.keyEncryptionKeys();
    this.repository = new KeysetRepository(store, kms);
  }

  RecoveryStep plan() {
    StoredDocument document = store.load(id).orElse(null);
    if (document == null) {
      return step(
          "missing from the store: write it", Verdict.SAFE, () -> write(null, 0, Map.of(), null));
    }
    KeysetSnapshot stored;
    try {
      stored = repository.open(id, document);
    } catch (StoreUnavailableException | AccessRefusedException | NewerFormatException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      return overwrite(document, ex);
    }
    if (stored.succeeds(saved)) {
      return step("the store is up to date: keep it", Verdict.SAFE, () -> {});
    }
    if (!stored.sameKeys(saved)) {
      return new RecoveryStep(
          "Keyset %s: the store has other keys with the same IDs, so the file or the store may be forged. Compare the SHA-256 with the log of the job that wrote the file."
              .formatted(id.name()),
          Verdict.REFUSED);
    }
    Map<Long, Instant> kept =
        Stream.concat(disputed(saved, stored), disputed(stored, saved))
            .distinct()
            .collect(Collectors.toMap(key -> key, key -> document.readAt()));
    return step(
        "the store has an older or another keyset: --force merges both"
            + (kept.isEmpty()
                ? ""
                : ", and keeps the destroyed keys %s until no data needs them"
                    .formatted(kept.keySet())),
        Verdict.NEEDS_FORCE,
        () -> write(stored, document.generation(), kept, repository.wrappedBy(id, document)));
  }

  /** The destroyed keys whose bytes one side has. Only an instance can count their data. */
  private static Stream<Long> disputed(KeysetSnapshot side, KeysetSnapshot other) {
    return side.metadata().keys().stream()
        .filter(key -> key.state() != KeyState.DESTROYED)
        .filter(
            key ->
                KeyLife.isKept(key)
                    || other.metadata().state(key.id()).orElse(null) == KeyState.DESTROYED)
        .map(KeyMetadata::id);
  }

  private RecoveryStep overwrite(StoredDocument document, LatchkeyException unopened) {
    String cause = "the stored document does not open (%s)".formatted(unopened.getMessage());
    List<Long> lost =
        repository.claimed(id, document).map(record::lacks).orElse(Set.of()).stream()
            .filter(key -> saved.metadata().state(key).isEmpty())
            .toList();
    if (lost.isEmpty()) {
      return step(
          cause + ": --force overwrites it",
          Verdict.NEEDS_FORCE,
          () -> write(null, document.generation(), Map.of(), null));
    }
    return new RecoveryStep(
        "Keyset %s: %s, and has the keys %s, which the backup lacks. Use a running instance or a newer backup, or restore the key-encryption key. To lose the data of these keys instead, delete %s with all its versions."
            .formatted(id.name(), cause, lost, store.location(id)),
        Verdict.REFUSED);
  }

  /**
   * Also completes the documents next to the keyset, which an interrupted recovery has left out.
   */
  private RecoveryStep step(String text, Verdict verdict, Runnable writeKeys) {
    Runnable writeKeysAndNames =
        () -> {
          writeKeys.run();
          publishIfAbsent();
          Names ignored = new ReferenceNames(store).change(id, false, names -> names.keeping(data));
        };
    String line = "Keyset %s: %s.".formatted(id.name(), text);
    BackupRecord last;
    try {
      last = BackupRecord.load(store, id).orElse(null);
    } catch (LatchkeyException ex) {
      return new RecoveryStep(line, verdict, writeKeysAndNames); // the status reports the record
    }
    if (last != null && last.createdAt().isAfter(record.createdAt())) {
      line += " A newer backup was written at %s.".formatted(last.createdAt());
    }
    return new RecoveryStep(
        line,
        verdict,
        () -> {
          writeKeysAndNames.run();
          if (last == null) {
            record.save(store, id);
          }
        });
  }

  /** With {@code create=never}, no instance would write the public half again. */
  private void publishIfAbsent() {
    PublicHalves halves = PublicHalves.nextTo(store);
    if (KeysetTemplate.of(saved.metadata().active().template()).family().hasPublicKeys()
        && halves.storedState(id, null).isEmpty()) {
      PublicHalves.StoredState ignored =
          halves.save(id, repository.load(id, null).orElseThrow().snapshot(), null);
    }
  }

  private void write(
      @Nullable KeysetSnapshot stored,
      long generation,
      Map<Long, Instant> kept,
      @Nullable KekVersion wrappedBy) {
    KeysetEditor union = KeysetEditor.restore(saved, stored, generation, kept);
    // a destruction may have been canceled since
    Stream.concat(Stream.of(saved), Stream.ofNullable(stored))
        .flatMap(side -> side.metadata().keys().stream())
        .forEach(key -> union.restartWait(key.id()));
    if (stored == null) {
      kms.createIfAbsent(id);
    }
    KeysetReading ignored =
        repository.save(id, union.draft(saved.rejectsCompromised()), generation, wrappedBy);
  }
}
