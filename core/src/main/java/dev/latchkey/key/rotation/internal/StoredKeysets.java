package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeyHistories;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.document.internal.KeysetDescription;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.internal.data.CompromisedKeys;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.NamedData;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import dev.latchkey.key.rotation.internal.plan.DocumentSize;
import dev.latchkey.key.rotation.internal.plan.PromotionRule;
import dev.latchkey.key.rotation.internal.plan.RotationPlanner;
import dev.latchkey.key.rotation.internal.plan.Staging;
import dev.latchkey.key.rotation.internal.plan.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the status of keysets from their documents alone, and writes nothing. It asks the judges
 * that {@link KeysetReport} asks, with nothing counted and no instance known.
 *
 * @param backups null if the application writes no backups
 * @param runs reads the last run of a keyset
 */
public record StoredKeysets(
    KeysetStore store,
    KeyEncryptionKeys kms,
    KeysetOpener.Limits limits,
    @Nullable Backups backups,
    BiFunction<KeysetDefinition, DataReencryption.Keyset, DataReencryption> runs) {

  private static final Remedy ASK_THE_APPLICATION =
      Remedy.act(Text.of("The next step depends on its tables, so run the action 'status'."));

  /**
   * How the application writes backups.
   *
   * @param recipient the ID of the key that they are encrypted for; null if it is unknown
   */
  public record Backups(@Nullable Long recipient, Remedy backUp) {}

  /**
   * Reads one keyset.
   *
   * @throws LatchkeyException if it does not exist, or one of its documents cannot be read
   */
  public StoredKeyset read(KeysetDefinition definition) {
    KeysetId id = definition.id();
    KeysetDescription stored = describe(definition);
    KeysetMetadata keys = stored.metadata();
    definition.requireFits(keys, store.location(id));
    boolean owns = definition.access().owns();
    PrimitiveFamily family = definition.template().family();
    Instant now = stored.readAt();
    PromotionRule rule = definition.promotionRule(store);
    NamedData data =
        new NamedData(
            keys,
            owns ? new ReferenceNames(store).load(id).data() : Map.of(),
            atLeast -> rule.olderKeyInUseUntil(keys, atLeast, now));
    data.readRun(keyset -> runs.apply(definition, keyset));
    boolean dependsOnTables =
        data.isReencrypted()
            && (family == PrimitiveFamily.PRF
                || (family.outputsChange() && definition.policy().period() != null));
    OptionalLong uses = owns ? uses(id, keys) : OptionalLong.empty();
    DocumentSize size = new DocumentSize(stored.size(), limits.maxDocumentSize());
    Step step =
        planner(definition, rule, stored, size, dependsOnTables).next(uses.orElse(0), Set.of());
    NextStep next =
        owns && (!dependsOnTables || step.endsUse())
            ? step.shown()
            : new NextStep(NextStep.Action.NONE, null, null, null);
    KeysetStatus status = status(definition, stored, next, uses, data);

    List<Problem> more = new ArrayList<>(data.runs().attention());
    if (owns
        && (family.canReencrypt()
            || family == PrimitiveFamily.STREAMING_AEAD
            || data.isReencrypted())) {
      more.addAll(
          CompromisedKeys.problems(keys, _ -> !definition.policy().rejectCompromised(), data));
    }
    size.warning().filter(_ -> owns).ifPresent(more::add);
    BackupRecord backup = null;
    if (owns && backups != null) {
      backup = BackupRecord.load(store, id).orElse(null);
      long recipient =
          backups.recipient() != null
              ? backups.recipient()
              : backup != null ? backup.recipient() : 0;
      BackupWatch.problem(backup, keys, now, recipient, backups.backUp()).ifPresent(more::add);
    }
    return new StoredKeyset(
        status,
        KeysetProblems.of(status, List.of(), more).stream()
            .map(
                it ->
                    dependsOnTables && KeysetProblems.needsNewKey(it)
                        ? it.with(ASK_THE_APPLICATION)
                        : it)
            .toList(),
        data.runs().state(),
        owns ? history(id, status.metadata()) : KeyHistory.NONE,
        backup == null ? null : backup.createdAt(),
        backup != null && backups != null && backups.recipient() == null,
        now,
        stored.isVerified(),
        dependsOnTables);
  }

  private KeysetDescription describe(KeysetDefinition definition) {
    KeysetId id = definition.id();
    return (definition.access() == KeysetAccess.PUBLIC
            ? PublicHalves.nextTo(store).load(id, null).map(KeysetDescription::of)
            : new KeysetRepository(store, kms).describe(id))
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "Keyset %s does not exist at %s".formatted(id.name(), store.location(id)),
                    "Use the version and the profiles of the deployed application. If the keyset is new, start its owner first. "
                        + LostKeys.ADVICE));
  }

  private KeyHistory history(KeysetId id, KeysetMetadata keys) {
    try {
      return KeyHistory.of(keys, new KeyHistories(store).load(id), null);
    } catch (LatchkeyException ex) {
      return KeyHistory.of(keys, List.of(), ex);
    }
  }

  private OptionalLong uses(KeysetId id, KeysetMetadata keys) {
    return UsageTotals.nextTo(store)
        .load(id)
        .map(totals -> OptionalLong.of(totals.getOrDefault(keys.active().id(), 0L)))
        .orElse(OptionalLong.empty());
  }

  /** Only the store's clock counts: this machine's clock takes no step. */
  private RotationPlanner planner(
      KeysetDefinition definition,
      PromotionRule rule,
      KeysetDescription stored,
      DocumentSize size,
      boolean dependsOnTables) {
    Clock clock = Clock.fixed(stored.readAt(), ZoneOffset.UTC);
    return new RotationPlanner(
        definition.template(),
        dependsOnTables ? definition.policy().withPeriod(null) : definition.policy(),
        definition.template().family().outputsChange(),
        rule,
        stored.metadata(),
        size,
        stored.readAt(),
        new ClockTrust(clock, () -> 0, limits.maxClockDifference(), store, true),
        Set.of(),
        dependsOnTables ? Staging.waitingFor(null) : Staging.NONE,
        false);
  }

  private KeysetStatus status(
      KeysetDefinition definition,
      KeysetDescription stored,
      NextStep next,
      OptionalLong uses,
      NamedData data) {
    boolean owns = definition.access().owns();
    KeysetMetadata keys = stored.metadata();
    KekVersion wrappedBy = stored.wrappedBy();
    Instant provedAt = stored.provedAt();
    return new KeysetStatus(
        definition.id(),
        definition.access(),
        definition.template(),
        definition.policy(),
        definition.createIfAbsent(),
        stored.generation(),
        owns ? keys.with(DestructionReceipts.nextTo(store).load(definition.id())) : keys,
        next,
        new Freshness(
            provedAt == null ? Freshness.State.UNPROVEN : Freshness.State.PROVEN,
            provedAt,
            Duration.ZERO),
        /* frozen= */ false,
        /* problem= */ null,
        new KeysetStatus.Counts(0, 0, 0, 0, 0),
        Map.of(),
        uses,
        keys.keys().stream()
            .filter(key -> owns && key.destructionIsOpen())
            .map(KeyMetadata::id)
            .collect(Collectors.toMap(key -> key, key -> KeyDestroyer.notAttempted(key).status())),
        List.of(),
        wrappedBy == null ? null : new KeysetStatus.Wrapping(wrappedBy, null),
        data.runs().status(),
        List.of(),
        data.status(),
        data.lastCounts(),
        /* signing= */ null);
  }
}
