package dev.latchkey.autoconfigure.key;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.Parallel;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.OwnedDocuments;
import dev.latchkey.key.document.internal.PolledKeysetStore;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.KeysetReader;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import dev.latchkey.store.Backend;
import dev.latchkey.store.LatchkeyStoreProperties;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Opens keysets in a backend, as the properties configure them.
 *
 * @param checksRows whether a module looks at stored rows before a keyset is created
 */
record KeysetOpener(
    Backend backend,
    KeysetProperties properties,
    LatchkeyStoreProperties store,
    ApplicationTime time,
    Consumer<Object> events,
    Purpose purpose,
    boolean checksRows) {

  RotationService open(List<KeysetDefinition> definitions) {
    Map<String, PrimitiveFamily> families = new LinkedHashMap<>();
    Map<String, KeysetAccess> access = new HashMap<>();
    for (KeysetDefinition each : definitions) {
      families.put(each.id().name(), each.template().family());
      access.put(each.id().name(), each.access());
    }
    KeysetRegistry registry = new KeysetRegistry(families, access);
    PolledKeysetStore documents =
        new PolledKeysetStore(
            backend.keysets(),
            time.clock(),
            new SecureRandom(),
            backend.shared() ? properties.rotation().maxStaleness() : null);
    RotationService rotation =
        new RotationService(
            registry,
            definitions.stream().map(each -> rotator(each, documents, registry)).toList(),
            backend::type,
            documents::poll);
    Set<String> waiting =
        definitions.stream()
            .filter(this::waitsForRows)
            .map(it -> it.id().name())
            .collect(Collectors.toSet());
    Parallel.withThreads(executor -> rotation.open(executor, waiting::contains));
    for (String name : registry.names()) {
      if (!registry.absent().contains(name)) {
        requireMinimumGeneration(
            name, rotation.keyset(name).orElseThrow(), properties.keysets().get(name));
      }
    }

    return rotation;
  }

  /** Keys in memory never fit earlier rows, and a ciphertext without a key ID shows nothing. */
  private boolean waitsForRows(KeysetDefinition keyset) {
    KeysetProperties.Keyset configured = properties.keysets().get(keyset.id().name());
    return checksRows
        && !backend.isInMemory()
        && !keyset.template().isRawVariant()
        && configured != null
        && configured.importFrom() == null
        && configured.create() == KeysetProperties.Create.IF_ABSENT;
  }

  private static void requireMinimumGeneration(
      String name, KeysetStatus status, KeysetProperties.@Nullable Keyset keyset) {
    Long minimum = keyset == null ? null : keyset.minimumGeneration();
    if (minimum != null && status.generation() < minimum) {
      throw new LatchkeyException(
          "Keyset %s has generation %s, but latchkey.keysets.%s.minimum-generation is %s"
              .formatted(name, status.generation(), name, minimum),
          "An older document was restored: find out who changed the store, and restore the newest"
              + " one. Lower the property only if the store was restored from a backup on"
              + " purpose.");
    }
  }

  private Rotator rotator(
      KeysetDefinition keyset, PolledKeysetStore documents, KeysetRegistry registry) {
    Clock clock = time.clock();
    KeysetProperties.Rotation rotation = properties.rotation();
    return switch (keyset.access()) {
      case OWN ->
          new KeysetOwner(
              keyset,
              owned(documents),
              registry,
              clock,
              new ClockTrust(
                  clock,
                  time::nanoTime,
                  rotation.maxClockDifference(),
                  documents,
                  backend.shared()),
              rotation.recentUse(),
              purpose,
              events);
      case READ ->
          new KeysetReader(
              keyset,
              new KeysetRepository(documents, backend.keyEncryptionKeys()),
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
        backend.keyEncryptionKeys(),
        store.maxDocumentSize().toBytes(),
        UsageTotals.nextTo(unlessInspecting(companions)),
        PublicHalves.nextTo(companions),
        DestructionReceipts.nextTo(companions),
        new ReferenceNames(unlessInspecting(backend.keysets())));
  }

  private KeysetStore unlessInspecting(KeysetStore written) {
    return purpose == Purpose.INSPECTION ? new DryRunStore(written, time.clock()) : written;
  }
}
