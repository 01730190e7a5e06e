package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.internal.plan.DocumentSize;
import dev.latchkey.key.rotation.internal.remote.RemoteKeys;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the generations of a keyset that this application owns, and brings each into use. A write
 * whose response was lost is recognized by the id of its operation.
 */
final class KeysetWriter {

  /** How long a refusal for size holds: an operator may raise the limit of the store. */
  private static final Duration REFUSAL_VALID = Duration.ofDays(1);

  private final FollowedKeyset keyset;
  private final KeysetRepository repository;
  private final Receipts receipts;
  private final HistoryRecorder history;
  private final RemoteKeys remoteKeys;
  private final boolean rejectCompromised;
  private final long maxDocumentSize;
  private final Clock clock;
  private volatile @Nullable TooLarge tooLarge;
  private boolean refusedWrite;

  /** The store accepts less than configured. */
  private record TooLarge(long accepted, Instant at) {}

  KeysetWriter(
      FollowedKeyset keyset,
      KeysetRepository repository,
      Receipts receipts,
      HistoryRecorder history,
      RemoteKeys remoteKeys,
      boolean rejectCompromised,
      long maxDocumentSize,
      Clock clock) {
    this.keyset = keyset;
    this.repository = repository;
    this.receipts = receipts;
    this.history = history;
    this.remoteKeys = remoteKeys;
    this.rejectCompromised = rejectCompromised;
    this.maxDocumentSize = maxDocumentSize;
    this.clock = clock;
  }

  DocumentSize size() {
    TooLarge last = tooLarge;
    return new DocumentSize(
        keyset.held().reading().size(),
        last != null && Durations.isWithin(REFUSAL_VALID, last.at(), clock.instant())
            ? Math.min(maxDocumentSize, last.accepted())
            : maxDocumentSize);
  }

  /**
   * Writes the first generation, unless another instance was first.
   *
   * @param created called if this instance was first, before the keys are used
   */
  void create(KeysetEditor first, Consumer<KeysetMetadata> created) {
    remoteKeys.completeFirst(first);
    KeysetDraft draft = first.draft(rejectCompromised);
    LongFunction<String> by = key -> first.isImported(key) ? KeyHistory.IMPORT : KeyHistory.STARTUP;
    Instant askedAt = clock.instant();
    KeysetReading written;
    try {
      written = repository.create(keyset.id(), draft);
    } catch (WriteConflictException | StoreUnavailableException ex) {
      // another instance was first, or the write succeeded and only its response was lost
      if (!keyset.open()) {
        throw ex;
      }
      if (keyset.metadata().operation().equals(draft.metadata().operation())) {
        history.written(null, keyset.held().snapshot(), by);
      }
      return;
    }
    history.written(null, written.snapshot(), by);
    created.accept(written.snapshot().metadata());
    keyset.accept(written, askedAt);
  }

  /**
   * Writes the generation after the one that is held. If the store has no room for it, leaves out
   * the history of keys, so that compromised keys can be replaced and others destroyed.
   *
   * @throws WriteConflictException if the store holds another generation
   */
  void write(Consumer<KeysetEditor> change) {
    write(change, keyset.wrappedBy());
  }

  /** Writes the same keys again. No other write moves a keyset off a pinned key-encryption key. */
  void rewrap() {
    write(editor -> {}, null);
  }

  private void write(Consumer<KeysetEditor> change, @Nullable KekVersion kept) {
    try {
      writeInFull(change, kept);
    } catch (ValueTooLargeException ex) {
      writeInFull(change.andThen(KeysetEditor::withoutHistory), kept);
    }
  }

  /**
   * Writes the next generation with the whole history of its keys.
   *
   * @throws ValueTooLargeException if the store has no room for the document
   */
  void writeInFull(Consumer<KeysetEditor> change) {
    writeInFull(change, keyset.wrappedBy());
  }

  private void writeInFull(Consumer<KeysetEditor> change, @Nullable KekVersion kept) {
    keyset.requireNotFrozen();
    KeysetSnapshot before = keyset.held().snapshot();
    KeysetEditor editor = KeysetEditor.of(before);
    change.accept(editor);
    writeOver(before.generation(), editor.forget(receipts.moved(editor.erased())), kept);
  }

  /**
   * Writes over a generation that need not precede the written one.
   *
   * @param storedGeneration the generation in the store; 0 if the store holds nothing
   * @param kept the pinned key that wraps the document; null for the key that the KMS prefers
   * @throws WriteConflictException if the store holds another generation
   */
  void writeOver(long storedGeneration, KeysetEditor next, @Nullable KekVersion kept) {
    remoteKeys.complete(next);
    KeysetDraft draft = next.draft(rejectCompromised);
    Instant askedAt = clock.instant();
    try {
      accept(
          storedGeneration == 0
              ? repository.create(keyset.id(), draft, kept)
              : repository.save(keyset.id(), draft, storedGeneration, kept),
          askedAt);
    } catch (ValueTooLargeException ex) {
      tooLarge = new TooLarge(keyset.held().reading().size(), clock.instant());
      throw ex;
    } catch (WriteConflictException | StoreUnavailableException ex) {
      KeysetReading now = keyset.load();
      if (!now.snapshot().metadata().operation().equals(draft.metadata().operation())) {
        keyset.freezeIfForked(now);
        throw ex;
      }
      accept(now, askedAt); // the write succeeded, only its response was lost
    } catch (LatchkeyException ex) {
      refusedWrite = keyset.frozen() == null;
      throw ex;
    }
  }

  private void accept(KeysetReading written, Instant askedAt) {
    history.written(keyset.metadata(), written.snapshot());
    keyset.accept(written, askedAt);
  }

  /** Whether the store or the KMS has refused a write since the last call. */
  boolean takeRefusedWrite() {
    boolean was = refusedWrite;
    refusedWrite = false;
    return was;
  }
}
