package dev.latchkey.key.document.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads and saves keysets as documents in a store, wrapped by key-encryption keys. */
@AccessesKeyMaterial
public final class KeysetRepository implements KeysetLoader {

  private final KeysetStore store;
  private final KeyEncryptionKeys keyEncryptionKeys;

  public KeysetRepository(KeysetStore store, KeyEncryptionKeys keyEncryptionKeys) {
    this.store = store;
    this.keyEncryptionKeys = keyEncryptionKeys;
  }

  /**
   * {@inheritDoc}
   *
   * @throws RolledBackException if it is older than {@code held}. It is not opened then, since its
   *     key-encryption key may be gone
   */
  @Override
  public Optional<KeysetReading> load(KeysetId keyset, @Nullable KeysetSnapshot held) {
    return store.load(keyset).map(stored -> reading(keyset, stored, held));
  }

  private KeysetReading reading(
      KeysetId keyset, StoredDocument stored, @Nullable KeysetSnapshot held) {
    if (held != null && stored.proved() && older(keyset, stored, held).isPresent()) {
      throw new RolledBackException(location(keyset), stored.generation());
    }
    return held != null && KeysetReading.isNoNews(stored, held)
        ? KeysetReading.of(stored, held, null)
        : KeysetReading.of(stored, document(keyset).open(stored), wrappedBy(keyset, stored));
  }

  /** What a document claims to hold, if it is older. After a restore, a lower generation is not. */
  private Optional<KeysetMetadata> older(
      KeysetId keyset, StoredDocument stored, KeysetSnapshot held) {
    return stored.generation() >= held.generation()
        ? Optional.empty()
        : document(keyset)
            .claimed(stored)
            .filter(it -> it.restores() <= held.metadata().restores());
  }

  /**
   * Describes the newest generation, even to a caller that cannot unwrap it.
   *
   * @throws LatchkeyException if it is damaged, has a newer format, or does not open with its key
   */
  public Optional<KeysetDescription> describe(KeysetId keyset) {
    return store.load(keyset).map(stored -> describe(keyset, stored));
  }

  private KeysetDescription describe(KeysetId keyset, StoredDocument stored) {
    KeysetDocument document =
        new KeysetDocument(keyset, location(keyset), () -> keyEncryptionKeys.forKeyset(keyset));
    return document
        .openIfUnwrapped(stored)
        .map(
            keys -> KeysetDescription.of(KeysetReading.of(stored, keys, wrappedBy(keyset, stored))))
        .orElseGet(
            () ->
                new KeysetDescription(
                    document.unverified(stored),
                    stored.generation(),
                    null,
                    stored.readAt(),
                    stored.content().length(),
                    stored.provedAt(),
                    false));
  }

  /** Opens a document that was loaded from the store. */
  public KeysetSnapshot open(KeysetId keyset, StoredDocument stored) {
    return document(keyset).open(stored);
  }

  /** What a document says about its keys, even if it does not open. Not authenticated. */
  public Optional<KeysetMetadata> claimed(KeysetId keyset, StoredDocument stored) {
    return document(keyset).claimed(stored);
  }

  /** What wrapped a document that has been opened, or null if the KMS does not say. */
  public @Nullable KekVersion wrappedBy(KeysetId keyset, StoredDocument stored) {
    return keyEncryptionKeys.versionOf(keyset, document(keyset).wrapped(stored)).orElse(null);
  }

  /**
   * Writes the first generation, after creating the key-encryption key if it is missing.
   *
   * @throws WriteConflictException if another instance was first
   */
  public KeysetReading create(KeysetId keyset, KeysetDraft draft) {
    return create(keyset, draft, null);
  }

  /** Writes a keyset to a store that has lost it. {@code kept} is as for {@link #save}. */
  public KeysetReading create(KeysetId keyset, KeysetDraft draft, @Nullable KekVersion kept) {
    keyEncryptionKeys.createIfAbsent(keyset);
    try {
      return save(keyset, draft, 0, kept);
    } catch (WriteConflictException ex) {
      keyEncryptionKeys.createdByAnother(keyset);
      throw ex;
    }
  }

  /**
   * Writes the generation after {@code heldGeneration}.
   *
   * @throws WriteConflictException if the store holds another generation
   * @throws dev.latchkey.StoreUnavailableException if there is no response; the write may have
   *     succeeded
   */
  public KeysetReading save(KeysetId keyset, KeysetDraft draft, long heldGeneration) {
    return save(keyset, draft, heldGeneration, null);
  }

  /**
   * Writes the generation after {@code heldGeneration}.
   *
   * @param kept what wrapped the keys so far, and wraps them again if the KMS {@linkplain
   *     PinnedKeyEncryptionKeys pins its keys}; null for the key that the KMS prefers
   */
  public KeysetReading save(
      KeysetId keyset, KeysetDraft draft, long heldGeneration, @Nullable KekVersion kept) {
    KeysetDocument next =
        kept != null && keyEncryptionKeys instanceof PinnedKeyEncryptionKeys pinned
            ? new KeysetDocument(keyset, location(keyset), pinned.keeping(keyset, kept))
            : document(keyset);
    StoredDocument stored =
        store.save(keyset, next.seal(draft, heldGeneration + 1), heldGeneration);
    keyEncryptionKeys.stored(keyset, document(keyset).wrapped(stored));
    return KeysetReading.of(
        stored,
        KeysetSnapshot.of(draft, stored.generation(), stored.createdAt()),
        wrappedBy(keyset, stored));
  }

  /**
   * What the store holds, whether it opens or not.
   *
   * @param heldKey what wrapped {@code held}
   * @return empty only if the store says with authority that the keyset never existed
   * @throws LatchkeyException if it cannot be read
   */
  public Optional<StoredState> storedState(
      KeysetId keyset, KeysetSnapshot held, @Nullable KekVersion heldKey) {
    return store
        .load(keyset)
        .map(stored -> state(keyset, stored, held, successor(keyset, stored, heldKey)));
  }

  private @Nullable KekVersion successor(
      KeysetId keyset, StoredDocument stored, @Nullable KekVersion heldKey) {
    try {
      return heldKey != null && keyEncryptionKeys instanceof PinnedKeyEncryptionKeys pinned
          ? pinned.successorOf(keyset, heldKey, document(keyset).wrapped(stored)).orElse(null)
          : null;
    } catch (LatchkeyException | IllegalArgumentException ex) {
      return null; // opening the document reports its damage
    }
  }

  private StoredState state(
      KeysetId keyset, StoredDocument stored, KeysetSnapshot held, @Nullable KekVersion successor) {
    try {
      KeysetSnapshot opened = document(keyset).open(stored);
      return new StoredState(
          stored.generation(), stored.readAt(), stored.proved(), opened, null, null, successor);
    } catch (LatchkeyException ex) {
      KeysetMetadata older = older(keyset, stored, held).orElse(null);
      if (ex instanceof NewerFormatException
          || (older == null && !(ex instanceof UnopenedDocumentException))) {
        throw ex;
      }
      return new StoredState(
          stored.generation(),
          stored.readAt(),
          stored.proved(),
          null,
          ex,
          successor == null ? older : null,
          null);
    }
  }

  /**
   * What a store holds.
   *
   * @param unopened why it does not open, or null
   * @param older what it claims to hold if it does not open and is older than the keys in use,
   *     unless it was rewrapped since
   * @param rewrappedTo its pinned key, if it opens and was rewrapped after the keys in use were
   *     read
   */
  public record StoredState(
      long generation,
      Instant readAt,
      boolean proved,
      @Nullable KeysetSnapshot opened,
      @Nullable LatchkeyException unopened,
      @Nullable KeysetMetadata older,
      @Nullable KekVersion rewrappedTo) {}

  @Override
  public String location(KeysetId keyset) {
    return store.location(keyset);
  }

  private KeysetDocument document(KeysetId keyset) {
    return document(store, keyEncryptionKeys, keyset);
  }

  static KeysetDocument document(
      KeysetStore store, KeyEncryptionKeys keyEncryptionKeys, KeysetId keyset) {
    return new KeysetDocument(keyset, store.location(keyset), keyEncryptionKeys.forKeyset(keyset));
  }
}
