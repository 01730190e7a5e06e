package dev.latchkey.key.document.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;

/**
 * A document next to that of a keyset, in plaintext, that all instances add to.
 *
 * @param store where it is stored, by the id of its keyset
 * @param type its content; the constructor rejects what this version cannot read
 * @param name what it is, for messages
 * @param remedy what to do if it cannot be read
 */
record SharedDocument<T>(KeysetStore store, Class<T> type, String name, String remedy) {

  /** How often a write is tried if other instances write at the same time. */
  private static final int ATTEMPTS = 10;

  /** A document whose loss does no harm. */
  SharedDocument(KeysetStore store, Class<T> type, String name) {
    this(store, type, name, "Latchkey does not overwrite this document. Remove it to start again.");
  }

  /** Reads it. */
  Optional<T> load(KeysetId keyset) {
    return store.load(keyset).map(stored -> parse(keyset, stored));
  }

  /**
   * Changes it, and writes it if that makes a difference.
   *
   * @param first what to change if there is none; empty if it may not be created
   * @return what is stored now; empty if there is none and it may not be created
   * @throws LatchkeyException if it cannot be read or written; after a {@link
   *     dev.latchkey.StoreUnavailableException} it may have been written or not
   */
  Optional<T> change(KeysetId keyset, Optional<T> first, UnaryOperator<T> change) {
    for (int attempt = 1; ; attempt++) {
      Optional<StoredDocument> stored = store.load(keyset);
      Optional<T> before = stored.map(it -> parse(keyset, it)).or(() -> first);
      Optional<T> after = before.map(change);
      if (after.isEmpty() || (stored.isPresent() && after.equals(before))) {
        return after;
      }
      try {
        store.save(
            keyset,
            DocumentJson.COMPACT.writeValueAsString(after.get()),
            stored.map(StoredDocument::generation).orElse(0L));
        return after;
      } catch (WriteConflictException ex) {
        if (attempt == ATTEMPTS) {
          throw ex;
        }
      }
    }
  }

  private T parse(KeysetId keyset, StoredDocument stored) {
    try {
      return Optional.ofNullable(DocumentJson.COMPACT.readValue(stored.content(), type))
          .orElseThrow(() -> new LatchkeyException(unreadable(keyset), remedy));
    } catch (JacksonException ex) {
      throw DocumentJson.isNewer(stored.content(), ex)
          ? new NewerFormatException(unreadable(keyset), remedy)
          : new LatchkeyException(unreadable(keyset), remedy);
    }
  }

  private String unreadable(KeysetId keyset) {
    return "%s is not %s that this version of Latchkey can read"
        .formatted(store.location(keyset), name);
  }
}
