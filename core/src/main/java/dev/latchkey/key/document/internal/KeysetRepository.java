package dev.latchkey.key.document.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Loads and saves keysets as documents in a store, wrapped by key-encryption keys.
 *
 * <p>Without further settings, a repository shares no usage counts, publishes no public halves, and
 * leaves receipts of destroyed keys in the document.
 */
public final class KeysetRepository {

  /** What Vault accepts with its integrated storage. */
  private static final long DEFAULT_MAX_SIZE = 1024 * 1024;

  private final KeysetStore store;
  private final KeyEncryptionKeys keyEncryptionKeys;
  private final BiFunction<KeysetId, StoredDocument, KeysetSnapshot> opener;
  private final Optional<UsageTotals> usage;
  private final Optional<PublicHalves> publicHalves;
  private final Optional<DestructionReceipts> receipts;
  private final Optional<ReferenceNames> referenceNames;
  private final long maxDocumentSize;

  public KeysetRepository(KeysetStore store, KeyEncryptionKeys keyEncryptionKeys) {
    this(
        store,
        keyEncryptionKeys,
        (keyset, stored) -> document(store, keyEncryptionKeys, keyset).open(stored),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        DEFAULT_MAX_SIZE);
  }

  private KeysetRepository(
      KeysetStore store,
      KeyEncryptionKeys keyEncryptionKeys,
      BiFunction<KeysetId, StoredDocument, KeysetSnapshot> opener,
      Optional<UsageTotals> usage,
      Optional<PublicHalves> publicHalves,
      Optional<DestructionReceipts> receipts,
      Optional<ReferenceNames> referenceNames,
      long maxDocumentSize) {
    this.store = store;
    this.keyEncryptionKeys = keyEncryptionKeys;
    this.opener = opener;
    this.usage = usage;
    this.publicHalves = publicHalves;
    this.receipts = receipts;
    this.referenceNames = referenceNames;
    this.maxDocumentSize = maxDocumentSize;
  }

  /** A repository that only loads, and only the public halves of keysets. */
  public static KeysetRepository of(PublicHalves halves) {
    return new KeysetRepository(
        halves.documents(),
        NotTheOwner.INSTANCE,
        halves::open,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        DEFAULT_MAX_SIZE);
  }

  /** This repository with usage counts that all instances share. */
  public KeysetRepository countingIn(UsageTotals usage) {
    return new KeysetRepository(
        store,
        keyEncryptionKeys,
        opener,
        Optional.of(usage),
        publicHalves,
        receipts,
        referenceNames,
        maxDocumentSize);
  }

  /** This repository with the place where public halves of keysets are published. */
  public KeysetRepository publishingIn(PublicHalves halves) {
    return new KeysetRepository(
        store,
        keyEncryptionKeys,
        opener,
        usage,
        Optional.of(halves),
        receipts,
        referenceNames,
        maxDocumentSize);
  }

  /** This repository with the place where receipts of destroyed keys are stored. */
  public KeysetRepository filingIn(DestructionReceipts receipts) {
    return new KeysetRepository(
        store,
        keyEncryptionKeys,
        opener,
        usage,
        publicHalves,
        Optional.of(receipts),
        referenceNames,
        maxDocumentSize);
  }

  /** This repository with the place where the names of encrypted data are stored. */
  public KeysetRepository listingIn(ReferenceNames names) {
    return new KeysetRepository(
        store,
        keyEncryptionKeys,
        opener,
        usage,
        publicHalves,
        receipts,
        Optional.of(names),
        maxDocumentSize);
  }

  public Optional<ReferenceNames> referenceNames() {
    return referenceNames;
  }

  public KeysetRepository limitedTo(long maxDocumentSize) {
    return new KeysetRepository(
        store,
        keyEncryptionKeys,
        opener,
        usage,
        publicHalves,
        receipts,
        referenceNames,
        maxDocumentSize);
  }

  public long maxDocumentSize() {
    return maxDocumentSize;
  }

  public Optional<PublicHalves> publicHalves() {
    return publicHalves;
  }

  /**
   * Loads the newest generation of a keyset.
   *
   * @param held what is in use: returned, without opening anything, if the store still holds it, or
   *     if it returns an older generation that is not proven to be the newest
   * @return empty only if the store says with authority that the keyset never existed
   * @throws RolledBackException if it is older than {@code held}. It is not opened then, since its
   *     key-encryption key may be gone
   * @throws LatchkeyException if it cannot be read or opened
   */
  public Optional<KeysetReading> load(KeysetId keyset, @Nullable KeysetSnapshot held) {
    return store.load(keyset).map(stored -> reading(keyset, stored, held));
  }

  private KeysetReading reading(
      KeysetId keyset, StoredDocument stored, @Nullable KeysetSnapshot held) {
    if (held != null && stored.proved() && older(keyset, stored, held).isPresent()) {
      throw new RolledBackException(location(keyset), stored.generation());
    }
    return held != null && isNoNews(held, stored)
        ? new KeysetReading(
            held, null, stored.readAt(), stored.content().length(), stored.provedAt())
        : new KeysetReading(
            opener.apply(keyset, stored),
            wrappedBy(keyset, stored),
            stored.readAt(),
            stored.content().length(),
            stored.provedAt());
  }

  /** What a document claims to hold, if it is older. After a restore, a lower generation is not. */
  private Optional<KeysetMetadata> older(
      KeysetId keyset, StoredDocument stored, KeysetSnapshot held) {
    return keyEncryptionKeys == NotTheOwner.INSTANCE || stored.generation() >= held.generation()
        ? Optional.empty()
        : document(keyset)
            .claimed(stored)
            .filter(it -> it.restores() <= held.metadata().restores());
  }

  private @Nullable KekVersion wrappedBy(KeysetId keyset, StoredDocument stored) {
    return keyEncryptionKeys == NotTheOwner.INSTANCE
        ? null
        : keyEncryptionKeys.versionOf(keyset, document(keyset).wrapped(stored)).orElse(null);
  }

  /**
   * The version of the key-encryption key that wraps the next generation.
   *
   * @see KeyEncryptionKeys#newestVersion
   */
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    return keyEncryptionKeys.newestVersion(keyset);
  }

  /**
   * The commands with which an operator creates the key-encryption key, if it is missing.
   *
   * @see KeyEncryptionKeys#commandsToCreate
   */
  public List<String> commandsToCreateKey(KeysetId keyset) {
    return keyEncryptionKeys.commandsToCreate(keyset);
  }

  private static boolean isNoNews(KeysetSnapshot held, StoredDocument stored) {
    return KeysetReading.isAt(stored, held)
        || (!stored.proved() && stored.generation() < held.generation());
  }

  /**
   * Writes the first generation, after creating the key-encryption key if it is missing.
   *
   * @throws WriteConflictException if another instance was first
   */
  public KeysetReading create(KeysetId keyset, KeysetDraft draft) {
    keyEncryptionKeys.createIfAbsent(keyset);
    try {
      return save(keyset, draft, 0);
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
    StoredDocument stored =
        store.save(keyset, document(keyset).seal(draft, heldGeneration + 1), heldGeneration);
    byte[] wrapped = document(keyset).wrapped(stored);
    keyEncryptionKeys.stored(keyset, wrapped);
    return new KeysetReading(
        KeysetSnapshot.of(draft, stored.generation(), stored.createdAt()),
        keyEncryptionKeys.versionOf(keyset, wrapped).orElse(null),
        stored.readAt(),
        stored.content().length(),
        stored.provedAt());
  }

  /**
   * Since when instances notice a key without reading its keyset.
   *
   * @see KeysetStore#noticeableSince
   */
  public Optional<Instant> noticeableSince(KeysetId keyset, KeyMetadata key) {
    Instant publishedAt = key.publishedAt();
    return publishedAt == null
        ? Optional.empty()
        : store.noticeableSince(keyset, key.firstGeneration(), publishedAt);
  }

  /** Adds what this instance counted to the shared usage counts. */
  public Optional<Map<Long, Long>> addUsage(
      KeysetId keyset, Map<Long, Long> more, Set<Long> ended, boolean createIfAbsent) {
    return usage.flatMap(totals -> totals.add(keyset, more, ended, createIfAbsent));
  }

  /** Where a counter shows that keys of a keyset protected something; empty if none does. */
  public Optional<String> usedAccordingTo(KeysetId keyset) {
    return usage.flatMap(totals -> totals.used(keyset));
  }

  /** Stores the receipts of destroyed keys outside of the document. */
  public Optional<List<KeyMetadata>> fileReceipts(
      KeysetId keyset, List<KeyMetadata> erased, boolean createIfAbsent) {
    return receipts.flatMap(file -> file.add(keyset, erased, createIfAbsent));
  }

  /** The newest destroyed keys whose receipts are stored outside of the document. */
  public List<KeyMetadata> receipts(KeysetId keyset) {
    return receipts.map(file -> file.load(keyset)).orElse(List.of());
  }

  /**
   * What the store holds, whether it opens or not.
   *
   * @return empty only if the store says with authority that the keyset never existed
   * @throws LatchkeyException if it cannot be read
   */
  public Optional<StoredState> storedState(KeysetId keyset, KeysetSnapshot held) {
    return store.load(keyset).map(stored -> state(keyset, stored, held));
  }

  private StoredState state(KeysetId keyset, StoredDocument stored, KeysetSnapshot held) {
    try {
      KeysetSnapshot opened = opener.apply(keyset, stored);
      return new StoredState(stored.generation(), stored.proved(), opened, null, null);
    } catch (LatchkeyException ex) {
      KeysetMetadata older = older(keyset, stored, held).orElse(null);
      if (older == null && !(ex instanceof UnopenedDocumentException)) {
        throw ex;
      }
      return new StoredState(stored.generation(), stored.proved(), null, ex, older);
    }
  }

  /**
   * What a store holds.
   *
   * @param unopened why it does not open, or null
   * @param older what it claims to hold if it does not open and is older than the keys in use
   */
  public record StoredState(
      long generation,
      boolean proved,
      @Nullable KeysetSnapshot opened,
      @Nullable LatchkeyException unopened,
      @Nullable KeysetMetadata older) {}

  /**
   * Ensures that the next generation is wrapped by a newer version of the key-encryption key than
   * all generations in the store.
   *
   * @return see {@link KeyEncryptionKeys#fence}
   * @throws OperatorNeededException if an operator must do a part of it
   */
  public String fence(KeysetId keyset) {
    return keyEncryptionKeys.fence(keyset, wrapped(keyset));
  }

  /**
   * Erases every generation before the fence, and what could unwrap a copy of it.
   *
   * @param onTrust whether to assume done what the application may not verify
   * @return empty if the newest generation is not beyond the fence and must be written again
   * @throws OperatorNeededException if an operator must do a part of it
   * @throws LatchkeyException if it cannot be done or verified
   */
  public Optional<Erased> erase(KeysetId keyset, KeyDestruction.Fence fence, boolean onTrust) {
    StoredDocument newest = stored(keyset);
    if (newest.generation() < fence.generation() // the store was restored from backup
        || !keyEncryptionKeys.isBeyond(fence.retained(), document(keyset).wrapped(newest))) {
      return Optional.empty();
    }
    Erased stored;
    try {
      stored = store.erase(keyset, fence.generation());
    } catch (OperatorNeededException ex) {
      try {
        keyEncryptionKeys.end(keyset, fence.retained(), onTrust);
      } catch (OperatorNeededException more) {
        throw ex.and(more);
      }
      throw ex;
    }
    return Optional.of(
        stored.and(keyEncryptionKeys.end(keyset, fence.retained(), onTrust)).and(fromMemory()));
  }

  private static Erased fromMemory() {
    return new Erased(
        List.of(),
        List.of(
            "the memory of processes that had the key, until it is used for something else or they"
                + " end; their heap dumps and core dumps",
            "swap space, and images of suspended machines"));
  }

  /**
   * Whether a generation from before a time could still be restored.
   *
   * @see KeyEncryptionKeys#closing
   */
  public Closing closing(KeysetId keyset, Instant before) {
    return keyEncryptionKeys.closing(keyset, before, wrapped(keyset));
  }

  /** Whether a new process could open the keyset; true during an outage, which says nothing. */
  public boolean opensOrIsUnavailable(KeysetId keyset) {
    try {
      return load(keyset, null).isPresent();
    } catch (LatchkeyException ex) {
      return ex instanceof StoreUnavailableException;
    }
  }

  private byte[] wrapped(KeysetId keyset) {
    return document(keyset).wrapped(stored(keyset));
  }

  private StoredDocument stored(KeysetId keyset) {
    return store.load(keyset).orElseThrow(() -> gone(keyset));
  }

  private LatchkeyException gone(KeysetId keyset) {
    return new LatchkeyException(
        "Keyset %s is gone from %s".formatted(keyset.name(), location(keyset)),
        "DO NOT RESTART: restore it from the memory of this instance.");
  }

  /**
   * Whether the store's clock is another one than that of this process.
   *
   * @see KeysetStore#hasOwnClock
   */
  public boolean hasOwnClock() {
    return store.hasOwnClock();
  }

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

  /** The key-encryption keys of an application that only reads public halves. */
  private enum NotTheOwner implements KeyEncryptionKeys {
    INSTANCE;

    @Override
    public Aead forKeyset(KeysetId keyset) {
      throw refusal();
    }

    @Override
    public void createIfAbsent(KeysetId keyset) {
      throw refusal();
    }

    private static IllegalStateException refusal() {
      return new IllegalStateException("Only the owner of a keyset writes it");
    }
  }
}
