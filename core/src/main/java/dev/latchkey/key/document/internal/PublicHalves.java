package dev.latchkey.key.document.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Loads and saves the public halves of keysets: documents next to those of the keysets, in
 * plaintext. Anyone with write access can make readers trust other keys.
 */
public final class PublicHalves implements KeysetLoader {

  private final KeysetStore documents;

  public PublicHalves(KeysetStore documents) {
    this.documents = documents;
  }

  public static PublicHalves nextTo(KeysetStore keysets) {
    return new PublicHalves(new CompanionDocuments(keysets, "public"));
  }

  /**
   * What the store holds, whether it is a public half or not.
   *
   * @param held the known public half: returned if the store still holds it
   * @return empty only if the store says with authority that it never existed
   * @throws LatchkeyException if the store returns no document
   */
  public Optional<StoredState> storedState(KeysetId keyset, @Nullable PublicKeyset held) {
    return documents
        .load(keyset)
        .map(
            stored ->
                (held != null && KeysetReading.isAt(stored, held.snapshot()))
                    ? StoredState.of(held)
                    : state(keyset, stored));
  }

  private StoredState state(KeysetId keyset, StoredDocument stored) {
    try {
      return StoredState.of(document(keyset).open(stored));
    } catch (NewerFormatException ex) {
      return new StoredState(stored.generation(), null, ex);
    } catch (LatchkeyException ex) {
      return new StoredState(stored.generation(), null, null);
    }
  }

  /**
   * What the store holds.
   *
   * @param generation the generation
   * @param half the public half; null if the document is not that of this keyset at this location
   * @param newer why the document must not be replaced, or null
   */
  public record StoredState(
      long generation, @Nullable PublicKeyset half, @Nullable NewerFormatException newer) {

    static StoredState of(PublicKeyset half) {
      return new StoredState(half.snapshot().generation(), half, null);
    }
  }

  /**
   * Writes the public half of the keys that the owner holds.
   *
   * @param over what the store holds now; null if it never held anything
   * @throws dev.latchkey.WriteConflictException if the store holds something else
   * @throws dev.latchkey.StoreUnavailableException if there is no response; the write may have
   *     succeeded
   */
  public StoredState save(KeysetId keyset, KeysetSnapshot owned, @Nullable StoredState over) {
    long before = (over != null) ? over.generation() : 0;
    PublicKeyset next = PublicKeyset.of(owned, over != null ? over.half() : null, before + 1);
    StoredDocument stored = documents.save(keyset, document(keyset).seal(next), before);
    return StoredState.of(next.storedAs(stored));
  }

  @Override
  public String location(KeysetId keyset) {
    return documents.location(keyset);
  }

  @Override
  public Optional<KeysetReading> load(KeysetId keyset, @Nullable KeysetSnapshot held) {
    return documents
        .load(keyset)
        .map(
            stored ->
                KeysetReading.of(
                    stored,
                    held != null && KeysetReading.isNoNews(stored, held)
                        ? held
                        : open(keyset, stored),
                    null));
  }

  KeysetSnapshot open(KeysetId keyset, StoredDocument stored) {
    return document(keyset).open(stored).snapshot();
  }

  private PublicKeysetDocument document(KeysetId keyset) {
    return new PublicKeysetDocument(keyset, documents.location(keyset));
  }
}
