package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What this instance knows about the rows of one column, and the passes that find it out. */
final class WatchedColumn implements OnePassCount {

  private final RegisteredColumn column;

  private final Supplier<UsableKeys> keys;

  private final @Nullable ValueCipher<?> cipher;

  private final @Nullable IndexCoverage coverage;

  private final @Nullable IndexSample sample;

  private final Clock clock;

  /** The pass that began last. What an earlier one still finds may be outdated. */
  private @Nullable Pass newest;

  private volatile Pass.@Nullable Result known;

  private int failures;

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

  /** The last pass that has ended, or the first one so far. Null if there is none since a run. */
  Pass.@Nullable Result known() {
    return known;
  }

  /** How many passes in a row have not seen all rows. */
  synchronized int failures() {
    return failures;
  }

  /** Whether the column's keyset exists. Its creation may wait for the database. */
  boolean hasKeys() {
    return !keys.get().enabled().isEmpty();
  }

  /** Whether no pass has begun since startup, a run, or a change of the keys. */
  synchronized boolean isOutdated() {
    Pass.Result last = known;
    return newest == null || (last != null && !last.keys().equals(keys.get()));
  }

  /** Whether the last pass has found something that a person may be repairing. */
  boolean hasFindings() {
    Pass.Result last = known;
    Tally tally = last == null ? Tally.EMPTY : last.tally();
    return tally.unusable().exist()
        || tally.stale().exist()
        || (cipher != null && !cipher.acceptsPlaintext() && tally.plaintext().exist());
  }

  /** Forgets all counts, since a run has changed the rows. */
  synchronized void rewritten() {
    newest = null;
    known = null;
    if (coverage != null) {
      coverage.rewritten();
    }
  }

  synchronized Pass begin() {
    newest = new Pass(column, keys.get(), sample, clock.instant());
    return newest;
  }

  /** Counts one range of a pass, and returns whether it has ended or has become pointless. */
  boolean advance(Pass pass) {
    Optional<Pass.Share> share = pass.step();
    Pass.Result result = pass.result();
    // may read the store, so it precedes the lock
    long excused = coverage == null ? 0 : coverage.excused(result.tally().unusable().count());
    synchronized (this) {
      if (!pass.equals(newest)) {
        return true;
      }
      if (!result.keys().equals(keys.get())) {
        newest = null;
        return true;
      }
      if (coverage != null && share.isPresent()) {
        coverage.counted(share.get(), excused);
      }
      if (coverage != null && result.isComplete()) {
        coverage.countedAll();
      }
      accept(result, pass.wasCutShort());
      return result.hasEnded();
    }
  }

  private void accept(Pass.Result result, boolean wasCutShort) {
    Pass.Result before = known;
    if (result.hasEnded()) {
      failures = result.isComplete() ? 0 : failures + 1;
    }
    if (result.hasEnded() || before == null || !before.hasEnded()) {
      // an outage does not repair what was found
      known = before != null && wasCutShort ? result.keeping(before.tally()) : result;
    }
  }

  @Override
  public Optional<OnePassCount.Totals> countNow() {
    Pass pass = begin();
    while (!pass.result().hasEnded()) {
      advance(pass);
    }
    return totals(pass.result());
  }

  @Override
  public Optional<OnePassCount.Totals> last() {
    return Optional.ofNullable(known).flatMap(this::totals);
  }

  private Optional<OnePassCount.Totals> totals(Pass.Result result) {
    return result.isComplete()
            && result.hasAllReferences()
            && result.keys().active() == keys.get().active()
        ? Optional.of(new OnePassCount.Totals(result.tally().byKey(), result.beganAt()))
        : Optional.empty();
  }
}
