package dev.latchkey.key.document.internal;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import java.util.Optional;

/** A store that refuses reads that may be outdated, because they may lack a key or a name. */
public record ProvenReads(KeysetStore store) implements KeysetStore {

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    Optional<StoredDocument> stored = store.load(keyset);
    if (stored.isPresent() && !stored.get().proved()) {
      throw new StoreUnavailableException(
          "%s returned a version that is not confirmed as current".formatted(location(keyset)),
          "Wait until the store's node has caught up with the active node.");
    }
    return stored;
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    return store.save(keyset, content, expectedGeneration);
  }

  @Override
  public String location(KeysetId keyset) {
    return store.location(keyset);
  }
}
