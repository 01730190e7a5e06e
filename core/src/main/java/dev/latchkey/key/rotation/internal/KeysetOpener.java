package dev.latchkey.key.rotation.internal;

import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.OptionalCalls;
import dev.latchkey.internal.Parallel;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeyHistories;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.OwnedDocuments;
import dev.latchkey.key.document.internal.PolledKeysetStore;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Assembles the owner or reader of each keyset in a store, and opens them together. */
public record KeysetOpener(
    Store store, Limits limits, ApplicationTime time, Consumer<Object> events, Purpose purpose) {

  /**
   * Where the keysets are.
   *
   * @param isShared whether other processes use the store
   * @param keyEncryptionKeys not asked for if only public halves are read
   */
  public record Store(
      String type,
      boolean isShared,
      KeysetStore keysets,
      Supplier<KeyEncryptionKeys> keyEncryptionKeys) {}

  /**
   * The limits that apply to all keysets.
   *
   * @param maxDocumentSize in bytes
   */
  public record Limits(
      @Nullable Duration maxStaleness,
      Duration maxClockDifference,
      Duration recentUse,
      long maxDocumentSize) {}

  /**
   * Loads the keysets, and creates those that are absent.
   *
   * @param waitsForRows whether an absent keyset is created only after stored rows were examined
   */
  public RotationService open(
      List<KeysetDefinition> definitions, Predicate<KeysetDefinition> waitsForRows) {
    Map<String, PrimitiveFamily> families = new LinkedHashMap<>();
    Map<String, KeysetAccess> access = new HashMap<>();
    for (KeysetDefinition each : definitions) {
      families.put(each.id().name(), each.template().family());
      access.put(each.id().name(), each.access());
    }
    KeysetRegistry registry = new KeysetRegistry(families, access);
    PolledKeysetStore documents =
        new PolledKeysetStore(
            store.keysets(),
            time.clock(),
            new SecureRandom(),
            store.isShared() ? limits.maxStaleness() : null);
    RotationService rotation =
        new RotationService(
            registry,
            definitions.stream().map(each -> rotator(each, documents, registry)).toList(),
            store::type,
            documents::poll);
    HistoryRecorder.Target history =
        new HistoryRecorder.Target(new KeyHistories(store.keysets()), new OptionalCalls());
    rotation.owners().forEach(each -> each.keepHistoryIn(history));
    Set<String> waiting =
        definitions.stream()
            .filter(waitsForRows)
            .map(it -> it.id().name())
            .collect(Collectors.toSet());
    Parallel.withThreads(executor -> rotation.open(executor, waiting::contains));
    return rotation;
  }

  /**
   * Stores new keys for a keyset whose real keys are out of reach, so that beans get its metadata.
   * Call it only for a store in memory.
   */
  public void addStandIn(KeysetDefinition keyset) {
    KeysetSnapshot keys =
        new KeysetRepository(store.keysets(), store.keyEncryptionKeys().get())
            .create(
                keyset.id(),
                KeysetEditor.create(keyset.id(), keyset.template(), keyset.reach().least())
                    .draft(false))
            .snapshot();
    if (keyset.template().family().hasPublicKeys()) {
      var _ = PublicHalves.nextTo(store.keysets()).save(keyset.id(), keys, null);
    }
  }

  private Rotator rotator(
      KeysetDefinition keyset, PolledKeysetStore documents, KeysetRegistry registry) {
    Clock clock = time.clock();
    return switch (keyset.access()) {
      case OWN ->
          new KeysetOwner(
              keyset,
              owned(documents),
              registry,
              clock,
              new ClockTrust(
                  clock, time::nanoTime, limits.maxClockDifference(), documents, store.isShared()),
              limits.recentUse(),
              purpose,
              events);
      case READ ->
          new KeysetReader(
              keyset,
              new KeysetRepository(documents, store.keyEncryptionKeys().get()),
              registry,
              clock,
              events);
      case PUBLIC ->
          new KeysetReader(keyset, PublicHalves.nextTo(documents), registry, clock, events);
    };
  }

  private OwnedDocuments owned(PolledKeysetStore documents) {
    KeysetStore companions = documents.readingOnlyChanges();
    return new OwnedDocuments(
        documents,
        store.keyEncryptionKeys().get(),
        limits.maxDocumentSize(),
        UsageTotals.nextTo(unlessInspecting(companions)),
        PublicHalves.nextTo(companions),
        // read once after a destruction, which a poll may precede
        DestructionReceipts.nextTo(store.keysets()),
        new ReferenceNames(unlessInspecting(store.keysets())));
  }

  private KeysetStore unlessInspecting(KeysetStore written) {
    return purpose == Purpose.INSPECTION ? new DryRunStore(written, time.clock()) : written;
  }
}
