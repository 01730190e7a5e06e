package dev.latchkey.key.document.internal;

import dev.latchkey.key.document.KeysetStore;
import java.util.List;
import java.util.Optional;

/**
 * A store that can name all documents of an owner. In contrast, {@link KeysetStore#versions} may
 * leave out the documents that this process has never read.
 */
public interface ListingKeysetStore extends KeysetStore {

  /**
   * Lists the names of an owner's documents, including those that are stored next to a keyset.
   *
   * @return empty if the list may be incomplete, as with a replica or without the permission
   * @throws dev.latchkey.LatchkeyException if the store does not answer
   */
  Optional<List<String>> documentNames(String owner);

  /** Returns whether the store shows that an owner has stored a keyset. */
  default boolean showsKeysetOf(String owner) {
    return documentNames(owner).orElse(List.of()).stream().anyMatch(name -> !name.contains("."));
  }
}
