package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.DocumentVersions.Version;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A store in memory that shows versions, and records its requests. */
public final class ListingStore implements KeysetStore {

  private final Clock clock;
  private final KeysetStore documents;
  private final Map<KeysetId, Version> newest = new HashMap<>();
  final List<String> requests = new ArrayList<>();
  boolean showsVersions = true;
  boolean proves = true;

  public ListingStore(Clock clock) {
    this.clock = clock;
    this.documents = new MemoryKeysetStore(clock);
  }

  /** Takes the recorded requests. */
  public List<String> requests() {
    List<String> taken = List.copyOf(requests);
    requests.clear();
    return taken;
  }

  @Override
  public Optional<DocumentVersions> versions(String owner) {
    requests.add("versions");
    return showsVersions
        ? Optional.of(new DocumentVersions(newest, clock.instant()))
        : Optional.empty();
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    requests.add("load " + keyset.name());
    return documents
        .load(keyset)
        .map(
            it ->
                new StoredDocument(
                    it.content(), it.generation(), it.createdAt(), it.readAt(), proves));
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    requests.add("save " + keyset.name());
    StoredDocument saved = documents.save(keyset, content, expectedGeneration);
    newest.put(keyset, Version.of(saved));
    return saved;
  }

  @Override
  public Erased erase(KeysetId keyset, long generation) {
    return documents.erase(keyset, generation);
  }

  @Override
  public String location(KeysetId keyset) {
    return documents.location(keyset);
  }
}
