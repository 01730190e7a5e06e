package dev.latchkey.key.rotation.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads from a store, and drops all writes. An instance reads the usage counter and the names of
 * data by adding its own to them. With this store, an inspection gets the same result and changes
 * neither.
 */
record DryRunStore(KeysetStore store, Clock clock) implements KeysetStore {

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    return store.load(keyset);
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    Instant now = clock.instant();
    return new StoredDocument(content, expectedGeneration + 1, now, now, true);
  }

  @Override
  public String location(KeysetId keyset) {
    return store.location(keyset);
  }
}
