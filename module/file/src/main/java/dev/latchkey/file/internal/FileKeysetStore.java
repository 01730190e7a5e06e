package dev.latchkey.file.internal;

import dev.latchkey.WriteConflictException;
import dev.latchkey.file.internal.PendingChanges.Change;
import dev.latchkey.file.internal.StoreContents.Document;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stores keyset documents in the store's file. */
final class FileKeysetStore implements ListingKeysetStore {

  private final StoreFile file;

  private final Clock clock;

  FileKeysetStore(StoreFile file, Clock clock) {
    this.file = file;
    this.clock = clock;
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    return Optional.ofNullable(file.read().document(keyset.toString()))
        .map(document -> stored(document, notBefore(document.createdAt())));
  }

  @Override
  public Optional<List<String>> documentNames(String owner) {
    String prefix = owner + "/";
    return Optional.of(
        file.read().documents().keySet().stream()
            .filter(each -> each.startsWith(prefix))
            .map(each -> each.substring(prefix.length()))
            .toList());
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    String name = keyset.toString();
    return file.update(
        contents -> {
          Document held = contents.document(name);
          long generation = held == null ? 0 : held.generation();
          if (generation != expectedGeneration) {
            throw new WriteConflictException(location(keyset), expectedGeneration);
          }
          Instant now = held == null ? clock.instant() : notBefore(held.createdAt());
          Document next = new Document(content, generation + 1, now);
          return new Change<>(contents.with(name, next), stored(next, now));
        });
  }

  /**
   * Rewrites the file. Every write overwrites the file that it replaces, and the evidence states
   * whether that succeeded each time, as far back as this process knows.
   */
  @Override
  public Erased erase(KeysetId keyset, long generation) {
    Replaced replaced = file.rewrite();
    return new Erased(
        List.of(
            "%s was rewritten and read back.".formatted(file.path()),
            replaced.evidence(Path.of(file.path()))),
        List.of(
            "files replaced before %s: each was overwritten if the file system allowed it, which can no longer be verified"
                .formatted(replaced.since()),
            "copies of the directory, such as backups",
            "overwritten blocks that the file system, volume or disk retains: snapshots,"
                + " copy-on-write, journals, spare flash cells"));
  }

  /** Contains the store's ID rather than its path, since the directory may be moved. */
  @Override
  public String location(KeysetId keyset) {
    return "file:%s/%s".formatted(file.storeId(), keyset);
  }

  private Instant notBefore(Instant createdAt) {
    return StoredDocument.notBefore(clock.instant(), createdAt);
  }

  private static StoredDocument stored(Document document, Instant readAt) {
    return new StoredDocument(
        document.content(), document.generation(), document.createdAt(), readAt, true);
  }
}
