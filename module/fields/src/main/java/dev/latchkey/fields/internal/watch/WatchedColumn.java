package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.TableGroups;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What this instance knows about the rows of one column, and the passes that find it out. */
final class WatchedColumn implements OnePassCount {

  private final RegisteredColumn column;

  private final Supplier<UsableKeys> keys;

  private final @Nullable ValueCipher<?> cipher;

  private final @Nullable IndexCoverage coverage;

  private final @Nullable IndexSample sample;

  private final Clock clock;
  private final AtomicInteger requested = new AtomicInteger();

  /** The pass that began last. What an earlier one still finds may be outdated. */
  private @Nullable Pass newest;

  /** The pass that the schedule continues. */
  private @Nullable Pass unasked;

  private volatile Pass.@Nullable Result known;

  private int failures;
  private volatile LongConsumer keyListener = key -> {};
  private volatile Runnable resultListener = () -> {};

  private WatchedColumn(
      RegisteredColumn column,
      Supplier<UsableKeys> keys,
      @Nullable ValueCipher<?> cipher,
      @Nullable IndexCoverage coverage,
      Clock clock) {
    this.column = column;
    this.keys = keys;
    this.cipher = cipher;
    this.coverage = coverage;
    this.sample = cipher == null ? new IndexSample(column) : null;
    this.clock = clock;
  }

  static WatchedColumn ofValues(
      RegisteredColumn column, ValueCipher<?> cipher, KeysetRegistry registry, Clock clock) {
    List<String> keysets = cipher.contexts().stream().map(each -> each.keys().keyset()).toList();
    return new WatchedColumn(
        column, () -> UsableKeys.ofValues(keysets, registry), cipher, null, clock);
  }

  static WatchedColumn ofIndexes(RegisteredColumn column, IndexCoverage coverage, Clock clock) {
    return new WatchedColumn(column, coverage::keys, null, coverage, clock);
  }

  static WatchedColumn ofNextIndexes(
      RegisteredColumn column, KeysetRegistry registry, Clock clock) {
    return new WatchedColumn(
        column, () -> UsableKeys.ofIndexes(column.keyset(), registry), null, null, clock);
  }

  /**
   * Sets what receives each key that a pass meets, before the result of the pass is known. {@link
   * KeyIds#NONE} represents the rows without a usable key.
   */
  void beforeReporting(LongConsumer listener) {
    keyListener = listener;
  }

  /** Sets what runs after each step of a pass. */
  void afterReporting(Runnable listener) {
    resultListener = listener;
  }

  /** Whether this count is for the next column of an index, which no search reads. */
  boolean isOfNextIndexes() {
    return cipher == null && coverage == null;
  }

  RegisteredColumn column() {
    return column;
  }

  /** The cipher of its values; null for a column of indexes. */
  @Nullable ValueCipher<?> cipher() {
    return cipher;
  }

  /**
   * The last pass that has ended, unless the next has found more. Null if there is none since a
   * run.
   */
  Pass.@Nullable Result known() {
    return known;
  }

  /** How many passes in a row have failed. */
  synchronized int failures() {
    return failures;
  }

  /** Whether the column's keyset exists. Its creation may wait for the database. */
  boolean hasKeys() {
    return !keys.get().enabled().isEmpty();
  }

  boolean misses(long key) {
    UsableKeys now = keys.get();
    return !now.mayOpen(key) && now.isMissing(key);
  }

  /** Whether no pass has begun since startup, a run, or a change of the keys. */
  synchronized boolean isOutdated() {
    return newest == null || !newest.keys().equals(keys.get());
  }

  /** Whether the last pass has found something that a person may be repairing. */
  boolean hasFindings() {
    Pass.Result last = known;
    Tally tally = last == null ? Tally.EMPTY : last.tally();
    return tally.unusable().exist()
        || tally.stale().exist()
        || (coverage != null
            && !coverage.tenantsWith(SearchRule.Effect.REFUSED_FOR_PLAINTEXT).isEmpty())
        || (cipher != null && !cipher.acceptsPlaintext() && tally.plaintext().exist());
  }

  /** Returns whether a former converter writes the column, or a count has found its text. */
  boolean needsConverter() {
    Pass.Result last = known;
    return cipher != null
        && cipher.former() != null
        && (cipher.writesPlaintext() || (last != null && last.tally().plaintext().exist()));
  }

  /** Returns whether a count of all rows has found only Latchkey's ciphertexts. */
  boolean hasOnlyCiphertexts() {
    Pass.Result last = known;
    return last != null && last.isComplete() && !last.tally().plaintext().exist();
  }

  /** Returns whether the last count suggests that rows have another index than a write stores. */
  boolean hasOtherIndexes(LongSupplier activeKey) {
    Pass.Result last = known;
    if (last == null || last.keys().active() == KeyIds.NONE) {
      return false;
    }
    long active = activeKey.getAsLong();
    return last.keys().active() != active
        || last.tally().byKey().entrySet().stream()
            .anyMatch(each -> each.getKey() != active && each.getValue() > 0);
  }

  /** Forgets all counts, since a run has changed the rows. */
  synchronized void rewritten() {
    newest = null;
    known = null;
    if (coverage != null) {
      coverage.rewritten();
    }
  }

  private synchronized Pass begin(@Nullable TableGroups requestedTable) {
    newest = new Pass(column, keys.get(), sample, clock.instant(), requestedTable);
    unasked = requestedTable == null ? newest : null;
    return newest;
  }

  /**
   * Counts the next part of the table, which is all of a small one. Leaves a requested count alone.
   */
  void countPart() {
    Pass pass;
    synchronized (this) {
      if (requested.get() > 0) {
        return;
      }
      pass =
          unasked == null || unasked.hasEnded() || isOutdated()
              ? begin(/* requestedTable= */ null)
              : unasked;
    }
    advance(pass, false);
  }

  private void advance(Pass pass, boolean isAsked) {
    Tally before = pass.result().tally();
    List<Pass.Share> shares = pass.step();
    Tally after = pass.result().tally();
    after.byKey().keySet().stream()
        .filter(key -> !before.byKey().containsKey(key))
        .forEach(keyListener::accept);
    if (after.unusable().exist() && !before.unusable().exist()) {
      keyListener.accept(KeyIds.NONE);
    }
    if (coverage != null) {
      for (Pass.Share each : shares) {
        if (each.hasEnded() || !isAsked) {
          coverage.counted(each, () -> isCurrent(pass));
        }
      }
      if (pass.hasEnded() || !isAsked) {
        coverage.judgeTogether();
      }
    }
    accept(pass);
    resultListener.run();
  }

  private synchronized boolean isCurrent(Pass pass) {
    return pass.equals(newest) && !isOutdated();
  }

  /** Neither an outage nor a sound part of the table repairs what was found. */
  private synchronized void accept(Pass pass) {
    if (!isCurrent(pass)) {
      return;
    }
    Pass.Result result = pass.result();
    Pass.Result before = known;
    if (result.hasEnded() || result.failure() == null) {
      failures = result.failure() == null ? 0 : failures + 1;
    }
    if (coverage != null && result.isComplete()) {
      coverage.countedAll();
    }
    if (before == null
        || (result.failure() == null
            && (pass.hasReadAll() || !before.keys().equals(result.keys())))) {
      known = result;
    } else if (result.failure() != null
        || !before.isComplete()
        || result.tally().exceeds(before.tally(), result.keys().active())) {
      known = result.keeping(before.tally());
    }
  }

  /** Whether all visible rows were counted since the last run or change of the keys. */
  synchronized boolean isCounted() {
    return newest != null && newest.hasReadAll() && !isOutdated();
  }

  @Override
  public Map<OnePassCount, Totals> countAllNow(List<OnePassCount> columns) {
    return countByTable(
        columns.stream()
            .filter(WatchedColumn.class::isInstance)
            .map(WatchedColumn.class::cast)
            .toList());
  }

  /** Counts columns on this thread, and reads each of their tables once. */
  static Map<OnePassCount, Totals> countByTable(List<WatchedColumn> columns) {
    Map<OnePassCount, Totals> totals = new HashMap<>();
    columns.stream()
        .collect(
            Collectors.groupingBy(
                each -> List.of(each.column.direct().sql().table(), each.column.direct().route()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .forEach(table -> countTable(table, totals));
    return totals;
  }

  private static void countTable(List<WatchedColumn> columns, Map<OnePassCount, Totals> totals) {
    TableGroups table =
        new TableGroups(
            columns.stream().<Column<?>>map(each -> each.column.direct()).toList(), Pass.RANGE);
    columns.forEach(each -> each.requested.incrementAndGet());
    try {
      // all passes begin before the table is read, so that a run or a rotation outdates them all
      Map<WatchedColumn, Pass> passes = new LinkedHashMap<>();
      columns.forEach(each -> passes.put(each, each.begin(table)));
      passes.forEach(
          (each, pass) -> {
            while (!pass.hasEnded()) {
              each.advance(pass, true);
            }
            each.totals(pass.result()).ifPresent(it -> totals.put(each, it));
          });
    } finally {
      columns.forEach(each -> each.requested.decrementAndGet());
    }
  }

  @Override
  public Optional<OnePassCount.Totals> last() {
    return Optional.ofNullable(known).flatMap(this::totals);
  }

  @Override
  public long seen(long key) {
    Pass.Result last = known;
    return last == null ? 0 : last.tally().byKey().getOrDefault(key, 0L);
  }

  private Optional<OnePassCount.Totals> totals(Pass.Result result) {
    return result.failure() == null
            && result.seesAllRows()
            && result.hasAllReferences()
            && result.keys().active() == keys.get().active()
        ? Optional.of(
            new OnePassCount.Totals(result.tally().byKey(), result.beganAt(), !result.hasEnded()))
        : Optional.empty();
  }
}
