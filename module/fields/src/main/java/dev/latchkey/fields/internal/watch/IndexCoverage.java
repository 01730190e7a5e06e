package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.IndexProbe;
import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Decides whether one blind index covers enough ciphertexts to be searched. The count finds every
 * gap in the end. A short probe finds a new index before the first search, and notices soon when a
 * gap has been filled. An empty tenant means all rows.
 */
final class IndexCoverage {

  /** What a gap does to searches. */
  enum Effect {
    /** Searches miss stray rows, or rows that a run has reported as failed. */
    MISSES_FEW,
    /**
     * Searches miss more rows, but refusing them in a running application would do greater harm.
     */
    MISSES_MANY,
    REFUSED
  }

  /** The ciphertexts of one tenant that a search would miss. */
  record Gap(SomeRows rows, Effect effect) {}

  /**
   * The column of an index.
   *
   * @param places its rows for each declared tenant
   * @param failedRows how many of them runs have reported as failed
   */
  record Index(
      String keyset, Column<?> direct, Supplier<List<Column<?>>> places, LongSupplier failedRows) {

    static Index of(RegisteredColumn column) {
      return new Index(
          column.keyset(),
          column.direct(),
          () ->
              column.parts().get().stream().<Column<?>>map(RegisteredColumn.Part::column).toList(),
          column.failedRows());
    }

    /** An index that is searched while beans are created, before tenants and runs are known. */
    static Index unregistered(String keyset, Column<?> direct) {
      return new Index(keyset, direct, () -> List.of(direct), () -> 0);
    }
  }

  private final Index index;
  private final KeysetRegistry registry;
  private final Executor background;
  private final Clock clock;

  private final Map<Optional<String>, Gap> gaps = new ConcurrentHashMap<>();
  private final Map<Optional<String>, ProbeAttempts> probes = new ConcurrentHashMap<>();
  private final Set<Optional<String>> answered = ConcurrentHashMap.newKeySet();
  private final AtomicLong runs = new AtomicLong();

  IndexCoverage(Index index, KeysetRegistry registry, Executor background, Clock clock) {
    this.index = index;
    this.registry = registry;
    this.background = background;
    this.clock = clock;
  }

  Index index() {
    return index;
  }

  UsableKeys keys() {
    return UsableKeys.ofIndexes(index.keyset, registry);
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

  /** Whether to refuse a search. Sends no query, but may wait briefly for a probe. */
  boolean blocksSearches(Optional<String> tenant) {
    // another instance or the command may have filled the indexes since the last probe
    boolean wasRefused = isRefused(tenant);
    if (wasRefused || !answered.contains(tenant)) {
      probeOf(tenant).await(wasRefused);
    } else if (!gapsOf(tenant).isEmpty()) {
      CompletableFuture<?> unused = probeOf(tenant).start(false);
    }
    return isRefused(tenant);
  }

  private boolean isRefused(Optional<String> tenant) {
    return !gaps.isEmpty() && gapsOf(tenant).stream().anyMatch(gap -> gap.effect == Effect.REFUSED);
  }

  private List<Gap> gapsOf(Optional<String> tenant) {
    return tenant.isEmpty() ? gaps() : Stream.ofNullable(gaps.get(tenant)).toList();
  }

  ProbeAttempts probeOf(Optional<String> tenant) {
    return probes.computeIfAbsent(
        tenant,
        it ->
            new ProbeAttempts(
                () -> it.ifPresentOrElse(this::probeTenant, this::probeAll), background, clock));
  }

  private void probeTenant(String tenant) {
    DataSource database = index.direct.route().dataSource();
    probe(index.direct.on(Route.toTenant(database, tenant)));
  }

  private void probeAll() {
    List<Column<?>> places = index.places.get();
    List<Optional<String>> declared = places.stream().map(IndexCoverage::tenant).toList();
    gaps.keySet().removeIf(tenant -> !declared.contains(tenant) && !probes.containsKey(tenant));
    RuntimeException failure = null;
    for (Column<?> place : places) {
      try {
        probe(place);
      } catch (RuntimeException ex) {
        failure = ex;
      }
    }
    if (failure != null) {
      throw failure;
    }
    if (answered.containsAll(declared)) {
      countedAll();
    }
  }

  private void probe(Column<?> place) {
    long run = runs.get();
    Set<Long> keys = keys().enabled();
    if (keys.isEmpty() || place.encoding().isText()) {
      return;
    }
    IndexProbe probe =
        new IndexProbe(RowGroups.of(place), keys, (int) ProbeAttempts.TIMEOUT.toSeconds());
    List<String> missed = probe.unindexed(SomeRows.NAMED + 1);
    long excused = excused(missed.size());
    if (excused > 0) {
      missed = probe.unindexed((int) Math.min(excused + SomeRows.NAMED + 1, Integer.MAX_VALUE));
    }
    long open = missed.size() - excused;
    long sound = open > 0 && open <= SomeRows.NAMED ? probe.indexed(SomeRows.NAMED).size() : 0;
    synchronized (this) {
      // only a count knows how much more than the limit there is
      if (run == runs.get() && (open <= SomeRows.NAMED || !answered.contains(tenant(place)))) {
        judge(tenant(place), SomeRows.of(missed), sound, excused);
      }
    }
  }

  /** How many rows a run had to leave. They are reported as failed, and block no search. */
  long excused(long missed) {
    return missed == 0 ? 0 : index.failedRows.getAsLong();
  }

  /**
   * Records a count's result for one tenant. Until the count has ended, a gap is certain only if it
   * exceeds a few stray rows.
   */
  synchronized void counted(Pass.Share share, long excused) {
    SomeRows missed = share.tally().unusable();
    Optional<String> tenant = tenant(share.rows());
    if (share.hasEnded()
        || (missed.count() - excused > SomeRows.NAMED && !answered.contains(tenant))) {
      judge(tenant, missed, share.tally().sound(), excused);
    }
  }

  /** Notes that there is an answer for each declared tenant. */
  void countedAll() {
    answered.add(Optional.empty());
  }

  private void judge(Optional<String> tenant, SomeRows missed, long sound, long excused) {
    if (missed.exist()) {
      gaps.put(tenant, new Gap(missed, effect(tenant, missed.count() - excused, sound)));
    } else {
      gaps.remove(tenant);
    }
    answered.add(tenant);
  }

  private Effect effect(Optional<String> tenant, long open, long sound) {
    Gap before = gaps.get(tenant);
    if (open > 0 && before != null && before.effect == Effect.REFUSED) {
      return Effect.REFUSED; // the last rows of a new index are not strays
    }
    if (SomeRows.areStrays(open, sound)) {
      return Effect.MISSES_FEW;
    }
    return answered.contains(tenant) && open <= sound ? Effect.MISSES_MANY : Effect.REFUSED;
  }

  private static Optional<String> tenant(Column<?> place) {
    return Optional.ofNullable(place.route().tenant());
  }

  /** Notes that a run has computed the indexes that it could, in the declared tenants only. */
  synchronized void rewritten() {
    runs.incrementAndGet();
    answered.removeIf(tenant -> tenant.isPresent() && gaps.containsKey(tenant));
    probes.clear();
    gaps.clear();
    countedAll();
  }
}
