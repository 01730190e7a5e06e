package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.IndexProbe;
import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.fields.internal.watch.SearchRule.Effect;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which rows of one blind index a search would miss, and what the {@link SearchRule}
 * makes of that. A probe asks before the first search, and whenever a count leaves a doubt. An
 * empty tenant means all rows.
 */
final class IndexCoverage {

  /** The ciphertexts of one tenant that a search would miss. */
  record Gap(SomeRows rows, Effect effect) {}

  /**
   * The column of an index.
   *
   * @param places its rows for each declared tenant
   * @param failedRows how many of them runs have reported as failed
   */
  record Index(
      String keyset,
      Column<?> direct,
      Supplier<List<Column<?>>> places,
      LongSupplier failedRows,
      Supplier<Optional<RegisteredColumn.OpenRun>> openRun,
      BooleanSupplier refusesPlaintext) {

    static Index of(RegisteredColumn column, BooleanSupplier refusesPlaintext) {
      return new Index(
          column.keyset(),
          column.direct(),
          () ->
              column.parts().get().stream().<Column<?>>map(RegisteredColumn.Part::column).toList(),
          column.failedRows(),
          column.openRun(),
          refusesPlaintext);
    }

    /** An index that is searched while beans are created, before tenants and runs are known. */
    static Index unregistered(String keyset, Column<?> direct, boolean refusesPlaintext) {
      return new Index(
          keyset, direct, () -> List.of(direct), () -> 0, Optional::empty, () -> refusesPlaintext);
    }
  }

  private static final Logger logger = LoggerFactory.getLogger(IndexCoverage.class);

  private static final Gap NONE = new Gap(SomeRows.NONE, Effect.MISSES_FEW);

  /** A write holds a connection while it waits, and the probe may need that very connection. */
  private static final Duration WAIT_OF_FIRST_WRITE = Duration.ofMillis(200);

  private final Index index;
  private final KeysetRegistry registry;
  private final Executor background;
  private final Clock clock;

  private final Map<Optional<String>, Gap> gaps = new ConcurrentHashMap<>();
  private final Map<Optional<String>, ProbeAttempts> probes = new ConcurrentHashMap<>();
  private final Set<Optional<String>> answered = ConcurrentHashMap.newKeySet();
  private final Set<Optional<String>> written = ConcurrentHashMap.newKeySet();
  private final Map<Optional<String>, CompletableFuture<@Nullable Void>> secondProbes =
      new ConcurrentHashMap<>();
  private final Set<Optional<String>> withPlaintext = ConcurrentHashMap.newKeySet();

  /** For each tenant that was examined since the last run, whether it may have such rows. */
  private final Map<Optional<String>, Boolean> mayHavePlaintext = new ConcurrentHashMap<>();

  /** The tenants in whose large tables the probe has neither found nor ruled out such rows. */
  private final Map<Optional<String>, Column<?>> undecided = new ConcurrentHashMap<>();

  private final ProbeAttempts deciding;
  private final AtomicLong runs = new AtomicLong();
  private final AllTenants tenants;

  /** What the rule makes of all tenants together; null until a refused tenant has led to that. */
  private volatile @Nullable Effect together;

  private volatile long keyOfMissedValue = KeyIds.NONE;

  IndexCoverage(Index index, KeysetRegistry registry, Executor background, Clock clock) {
    this.index = index;
    this.registry = registry;
    this.background = background;
    this.clock = clock;
    this.deciding = new ProbeAttempts(() -> undecided.forEach(this::decide), background, clock);
    this.tenants = new AllTenants(index, place -> probeFor(place, keys()));
  }

  Index index() {
    return index;
  }

  UsableKeys keys() {
    return UsableKeys.ofIndexes(index.keyset, registry);
  }

  /** The key of one value that a search would miss, or {@link KeyIds#NONE}. */
  long keyOfMissedValue() {
    return gaps.isEmpty() ? KeyIds.NONE : keyOfMissedValue;
  }

  /** Whether a probe or a count has found plaintext rows without an index since the last run. */
  boolean lacksPlaintextRows() {
    return !withPlaintext.isEmpty();
  }

  /**
   * Returns whether plaintext rows without an index exist, or are not ruled out yet. Sends no
   * query, but may wait briefly for the first probe.
   */
  boolean mayLackPlaintextRows(Optional<String> tenant) {
    if (!answered.contains(tenant)) {
      probeOf(tenant).await(false);
    }
    if (!undecided.isEmpty()) {
      deciding.await(false);
    }
    Collection<Boolean> known =
        tenant.isEmpty()
            ? mayHavePlaintext.values()
            : Stream.ofNullable(mayHavePlaintext.get(tenant)).toList();
    boolean mayLack =
        !answered.contains(tenant)
            || (known.isEmpty() ? index.failedRows.getAsLong() > 0 : known.contains(true));
    if (mayLack) { // another process may have filled the indexes
      var _ = probeOf(tenant).start(false);
    }
    return mayLack;
  }

  /**
   * Returns whether more encrypted rows than strays have no usable index. Sends no query, but may
   * wait briefly for the first probe.
   *
   * @param isUnique whether to assume such rows until the second probe has ended
   */
  boolean lacksManyRows(Optional<String> tenant, boolean isUnique) {
    if (!answered.contains(tenant)) {
      probeOf(tenant).await(false);
    } else if (isUnique && !hasProbedAgain(tenant)) {
      return true;
    }
    return gapsOf(tenant).stream()
        .anyMatch(gap -> gap.effect != Effect.MISSES_FEW || gap.rows.count() > SomeRows.NAMED);
  }

  /**
   * Probes again at the first write, since an application with other keys may have filled a table
   * that was empty. If a count has seen rows of our keys, that application sees them too.
   */
  private boolean hasProbedAgain(Optional<String> tenant) {
    CompletableFuture<@Nullable Void> probe =
        secondProbes.computeIfAbsent(
            tenant, it -> CompletableFuture.runAsync(() -> probeOtherKeys(it), background));
    if (!probe.isDone() && written.add(tenant)) {
      Following.await(WAIT_OF_FIRST_WRITE, Stream.of(probe));
    }
    return probe.isDone();
  }

  /** One query that may read the table costs less than a search before every write. */
  private void decide(Optional<String> tenant, Column<?> place) {
    boolean hasPlaintext =
        probeFor(place, keys()).countUnindexed(RowGroups.Content.PLAINTEXT, 1) > 0;
    synchronized (this) {
      if (undecided.remove(tenant) != null) {
        mayHavePlaintext.put(tenant, hasPlaintext);
      }
    }
  }

  /** Returns how many ciphertexts of all tenants a search is known to miss. */
  long missedRows() {
    return gaps.values().stream().mapToLong(gap -> gap.rows.count()).sum();
  }

  List<Gap> gaps() {
    return List.copyOf(gaps.values());
  }

  /**
   * Returns the failure that has kept both the probe and the count from examining searched rows.
   */
  Optional<RuntimeException> failure() {
    return probes.entrySet().stream()
        .filter(each -> !answered.contains(each.getKey()))
        .flatMap(each -> each.getValue().failure().stream())
        .findFirst();
  }

  /** Why to refuse a search. Sends no query, but may wait briefly for a probe. */
  Optional<Effect> refusal(Optional<String> tenant) {
    // another instance or the command may have filled the indexes since the last probe
    boolean wasRefused = knownRefusal(tenant).isPresent();
    if (wasRefused || !answered.contains(tenant)) {
      probeOf(tenant).await(wasRefused);
    } else if (!gapsOf(tenant).isEmpty()) {
      var _ = probeOf(tenant).start(false);
    }
    return knownRefusal(tenant);
  }

  /**
   * Probes on this thread, and returns whether searches are refused until a run is complete. A few
   * rows of one small tenant must not do that to the others.
   */
  boolean needsFilling() {
    try {
      probeAll();
    } catch (RuntimeException ex) {
      logger.debug("The {} were not probed: {}", index.direct.what(), ex.getClass().getName());
    }
    return hasUnfilledTenant();
  }

  private boolean hasUnfilledTenant() {
    return gaps().stream()
        .anyMatch(gap -> gap.effect == Effect.REFUSED && gap.rows.count() > SomeRows.NAMED);
  }

  /** A search of an unknown tenant is refused only if one tenant is, and also all together. */
  Optional<Effect> knownRefusal(Optional<String> tenant) {
    if (gaps.isEmpty()) {
      return Optional.empty();
    }
    Optional<Effect> one =
        gapsOf(tenant).stream().map(Gap::effect).filter(Effect::refuses).findFirst();
    if (one.isEmpty() || isRefused(tenant)) {
      return one;
    }
    Effect all = together;
    return all == null
        ? one.filter(it -> hasUnfilledTenant() || !servesATenant())
        : Optional.of(all).filter(Effect::refuses);
  }

  private boolean isRefused(Optional<String> tenant) {
    return gaps.getOrDefault(tenant, NONE).effect.refuses();
  }

  private boolean servesATenant() {
    return answered.stream().anyMatch(it -> it.isPresent() && !isRefused(it));
  }

  /** The tenants on whose rows alone the rule has an effect, as messages show them. */
  List<String> tenantsWith(Effect effect) {
    return gaps.entrySet().stream()
        .filter(each -> each.getValue().effect == effect)
        .flatMap(each -> each.getKey().stream())
        .sorted()
        .map(Printable::name)
        .toList();
  }

  /** Applies the rule to all tenants together, if it refuses one of them. */
  void judgeTogether() {
    long run = runs.get();
    try {
      boolean isOpen = gaps.keySet().stream().anyMatch(it -> it.isPresent() && isRefused(it));
      Effect effect = isOpen ? tenants.judge(together == Effect.REFUSED).orElse(null) : null;
      synchronized (this) {
        if (run == runs.get()) {
          together = effect;
        }
      }
    } catch (RuntimeException ex) {
      logger.debug(
          "The {} are judged again later: {}", index.direct.what(), ex.getClass().getName());
    }
  }

  private List<Gap> gapsOf(Optional<String> tenant) {
    return tenant.isEmpty() ? gaps() : Stream.ofNullable(gaps.get(tenant)).toList();
  }

  ProbeAttempts probeOf(Optional<String> tenant) {
    return probes.computeIfAbsent(
        tenant, it -> new ProbeAttempts(() -> probe(it), background, clock));
  }

  private void probe(Optional<String> tenant) {
    tenant.ifPresentOrElse(it -> probe(placeOf(it), Tally.EMPTY, runs.get()), this::probeAll);
  }

  private Column<?> placeOf(String tenant) {
    return index.direct.on(Route.toTenant(index.direct.route().dataSource(), tenant));
  }

  private void probeOtherKeys(Optional<String> tenant) {
    List<Column<?>> places = tenant.isEmpty() ? index.places.get() : List.of(placeOf(tenant.get()));
    if (places.stream().anyMatch(it -> probeFor(it, keys()).findsOtherKeys())) {
      probe(tenant);
    }
  }

  private void probeAll() {
    List<Column<?>> places = index.places.get();
    List<Optional<String>> declared = places.stream().map(IndexCoverage::tenant).toList();
    gaps.keySet().removeIf(tenant -> !declared.contains(tenant) && !probes.containsKey(tenant));
    RuntimeException failure = null;
    for (Column<?> place : places) {
      try {
        probe(place, Tally.EMPTY, runs.get());
      } catch (RuntimeException ex) {
        failure = ex;
      }
    }
    judgeTogether();
    if (failure != null) {
      throw failure;
    }
    if (answered.containsAll(declared)) {
      countedAll();
    }
  }

  /** Applies the rule to the rows that a probe finds, and to those that a count has found. */
  private void probe(Column<?> place, Tally counted, long run) {
    UsableKeys keys = keys();
    if (keys.enabled().isEmpty() || place.encoding().isText()) {
      return;
    }
    IndexProbe probe = probeFor(place, keys);
    List<LongSupplier> examples = new ArrayList<>();
    IndexProbe.Unindexed seen = probe.unindexed(Pass.RANGE, SomeRows.NAMED, examples::add);
    if (!examples.isEmpty() && place.sql().hasKey()) {
      noteKey(examples.get(0));
    }
    SomeRows missed = new SomeRows(seen.ciphertexts(), seen.ids());
    Gap before = gaps.getOrDefault(tenant(place), NONE);
    if (!seen.isWhole()) {
      missed =
          missed
              .atLeast(counted.unusable())
              .atLeast(before.effect.refuses() ? SomeRows.NONE : before.rows);
      seen =
          new IndexProbe.Unindexed(
              missed.count(),
              missed.ids(),
              Math.max(seen.plaintexts(), counted.plaintext().count()),
              seen.isDense(),
              false);
    }
    SearchRule rule =
        new SearchRule(probe, index, missed.exist() ? index.failedRows.getAsLong() : 0);
    keep(place, new Gap(missed, rule.apply(seen, before.effect == Effect.REFUSED)), seen, run);
  }

  /** The key only improves the advice, so its query must not fail the probe. */
  private void noteKey(LongSupplier query) {
    try {
      keyOfMissedValue = query.getAsLong();
    } catch (RuntimeException ex) {
      logger.debug("No value of the {} was read: {}", index.direct.what(), ex.getClass().getName());
    }
  }

  private static IndexProbe probeFor(Column<?> place, UsableKeys keys) {
    return new IndexProbe(
        RowGroups.of(place), keys.enabled(), (int) ProbeAttempts.TIMEOUT.toSeconds());
  }

  /**
   * Takes what a count has found so far for one tenant. The count only reports: a refusal always
   * rests on a probe.
   *
   * @param isCurrent whether no run and no newer count has outdated it
   */
  void counted(Pass.Share share, BooleanSupplier isCurrent) {
    long run = runs.get();
    if (!isCurrent.getAsBoolean()) {
      return;
    }
    if (share.tally().sound() > 0) {
      secondProbes.put(tenant(share.rows()), CompletableFuture.completedFuture(null));
    }
    SomeRows missed = share.tally().unusable();
    if (share.hasEnded()
        && !missed.exist()
        && !SearchRule.hasRefusedPlaintext(index, share.tally().plaintext().count())) {
      long seeded = share.tally().plaintext().count();
      keep(share.rows(), NONE, new IndexProbe.Unindexed(0, List.of(), seeded, false, true), run);
      return;
    }
    Gap before = gaps.getOrDefault(tenant(share.rows()), NONE);
    if (!before.effect.refuses() && (share.hasEnded() || missed.count() > before.rows.count())) {
      boolean areFew =
          SomeRows.areStrays(missed.count() - index.failedRows.getAsLong(), share.tally().sound());
      report(share.rows(), new Gap(missed, areFew ? Effect.MISSES_FEW : Effect.MISSES_MANY), run);
    }
    try {
      probe(share.rows(), share.tally(), run);
    } catch (RuntimeException ex) {
      logger.debug(
          "The {} are probed again later: {}", share.rows().what(), ex.getClass().getName());
    }
  }

  private synchronized void report(Column<?> place, Gap gap, long run) {
    if (run == runs.get()) {
      gaps.merge(tenant(place), gap, (last, next) -> last.effect.refuses() ? last : next);
    }
  }

  private synchronized void keep(Column<?> place, Gap gap, IndexProbe.Unindexed seen, long run) {
    if (run == runs.get()) {
      gaps.compute(tenant(place), (tenant, last) -> gap.equals(NONE) ? null : gap);
      answered.add(tenant(place));
      tenants.found(place, seen);
      if (seen.plaintexts() > 0) {
        withPlaintext.add(tenant(place));
      } else if (seen.isWhole()) {
        withPlaintext.remove(tenant(place));
      }
      if (seen.plaintexts() > 0 || seen.isWhole()) {
        mayHavePlaintext.put(tenant(place), seen.plaintexts() > 0);
        undecided.remove(tenant(place));
      } else if (mayHavePlaintext.putIfAbsent(tenant(place), run == 0) == null && run == 0) {
        undecided.put(tenant(place), place);
      }
    }
  }

  /** Notes that there is an answer for each declared tenant. */
  void countedAll() {
    answered.add(Optional.empty());
  }

  private static Optional<String> tenant(Column<?> place) {
    return Optional.ofNullable(place.route().tenant());
  }

  /** Notes that a run has computed the indexes that it could, in the declared tenants only. */
  synchronized void rewritten() {
    runs.incrementAndGet();
    answered.removeIf(
        tenant ->
            tenant.isPresent() && (gaps.containsKey(tenant) || withPlaintext.contains(tenant)));
    mayHavePlaintext.clear();
    undecided.clear();
    probes.clear();
    withPlaintext.clear();
    gaps.values().removeIf(gap -> gap.effect != Effect.REFUSED_FOR_PLAINTEXT);
    tenants.rewritten();
    if (together == Effect.REFUSED) {
      together = null;
    }
    countedAll();
  }
}
