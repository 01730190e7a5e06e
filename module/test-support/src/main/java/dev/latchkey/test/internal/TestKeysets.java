package dev.latchkey.test.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.OwnedDocuments;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.PropagationRule;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the owners of keysets in a store. A test names the documents next to a keyset that it is
 * about. The others stay out of its way: each owner keeps its own in memory, and receipts remain in
 * the keyset's document, as under a policy that denies their list.
 */
public record TestKeysets(
    KeysetStore store,
    KeyEncryptionKeys keyEncryptionKeys,
    long maxDocumentSize,
    @Nullable UsageTotals usage,
    @Nullable PublicHalves halves,
    DestructionReceipts receipts,
    @Nullable ReferenceNames names) {

  public TestKeysets(KeysetStore store, KeyEncryptionKeys keyEncryptionKeys) {
    this(
        store,
        keyEncryptionKeys,
        1024 * 1024,
        null,
        null,
        new DestructionReceipts(new ReadOnly()),
        null);
  }

  /** A keyset of this application, whose policy is known to be safe. */
  public static KeysetDefinition own(
      KeysetId id,
      KeysetTemplate template,
      RotationPolicy policy,
      boolean createIfAbsent,
      @Nullable Duration maxStaleness) {
    return new KeysetDefinition(
        id,
        template,
        policy,
        createIfAbsent,
        maxStaleness,
        KeysetAccess.OWN,
        PropagationRule.SINGLE_PROCESS);
  }

  /** Data that is only counted. */
  public static ReferenceSource counted(KeyReferences counter) {
    return ReferenceSource.of(counter);
  }

  public TestKeysets limitedTo(long maxDocumentSize) {
    return new TestKeysets(
        store, keyEncryptionKeys, maxDocumentSize, usage, halves, receipts, names);
  }

  public TestKeysets countingIn(UsageTotals usage) {
    return new TestKeysets(
        store, keyEncryptionKeys, maxDocumentSize, usage, halves, receipts, names);
  }

  public TestKeysets publishingIn(PublicHalves halves) {
    return new TestKeysets(
        store, keyEncryptionKeys, maxDocumentSize, usage, halves, receipts, names);
  }

  public TestKeysets filingIn(DestructionReceipts receipts) {
    return new TestKeysets(
        store, keyEncryptionKeys, maxDocumentSize, usage, halves, receipts, names);
  }

  /** The test then declares when an owner's data is complete. */
  public TestKeysets listingIn(ReferenceNames names) {
    return new TestKeysets(
        store, keyEncryptionKeys, maxDocumentSize, usage, halves, receipts, names);
  }

  public KeysetRepository repository() {
    return new KeysetRepository(store, keyEncryptionKeys);
  }

  /** An owner that trusts its clock, unless that differs from the store's by an hour. */
  public KeysetOwner owner(
      KeysetDefinition definition,
      KeysetRegistry registry,
      Clock clock,
      Consumer<? super RotationEvent> listener) {
    return owner(definition, registry, clock, trust(clock), listener);
  }

  public KeysetOwner owner(
      KeysetDefinition definition,
      KeysetRegistry registry,
      Clock clock,
      ClockTrust trust,
      Consumer<? super RotationEvent> listener) {
    return owner(definition, registry, clock, trust, Purpose.SERVICE, listener);
  }

  /** The owner in a process that performs one action. */
  public KeysetOwner action(KeysetDefinition definition, KeysetRegistry registry, Clock clock) {
    return owner(definition, registry, clock, trust(clock), Purpose.ACTION, event -> {});
  }

  private static ClockTrust trust(Clock clock) {
    return new ClockTrust(clock, System::nanoTime, Duration.ofHours(1), memory(), true);
  }

  private KeysetOwner owner(
      KeysetDefinition definition,
      KeysetRegistry registry,
      Clock clock,
      ClockTrust trust,
      Purpose purpose,
      Consumer<? super RotationEvent> listener) {
    OwnedDocuments documents =
        new OwnedDocuments(
            store,
            keyEncryptionKeys,
            maxDocumentSize,
            usage != null ? usage : new UsageTotals(memory()),
            halves != null ? halves : new PublicHalves(memory()),
            receipts,
            names != null ? names : new ReferenceNames(memory()));
    KeysetOwner owner =
        new KeysetOwner(
            definition, documents, registry, clock, trust, Duration.ofHours(1), purpose, listener);
    if (names == null) {
      owner.data().complete();
    }
    return owner;
  }

  /** Creates a store in memory whose keys count as published long ago. */
  private static KeysetStore memory() {
    return new MemoryKeysetStore(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
  }

  private static final class ReadOnly implements KeysetStore {

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      return Optional.empty();
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      throw new LatchkeyException("Permission denied", "Add a line to the policy.");
    }

    @Override
    public String location(KeysetId keyset) {
      return keyset.toString();
    }
  }
}
