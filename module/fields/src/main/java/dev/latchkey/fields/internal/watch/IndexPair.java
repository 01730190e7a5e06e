package dev.latchkey.fields.internal.watch;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.rows.PairProbe;
import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.reencryption.internal.DataSources;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.OtherTenants;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What this instance knows about the two columns of a blind index. Their constraints reject
 * duplicates as long as each row has the current key in at least one column. A short probe looks
 * for other rows, which show that this instance or the database lags by two steps.
 */
final class IndexPair implements ColumnPair, Followed {

  private static final int LIMIT = SomeRows.NAMED + 1;

  /**
   * What all pairs of an application need.
   *
   * @param refresh reads a keyset from its store again, and returns whether it is confirmed as
   *     current
   * @param valuesMissKeys whether the values from which an index is computed need missing keys
   * @param interval the least time between two probes
   * @param isRegular whether probes are repeated while nothing is wrong
   */
  record Setting(
      KeysetRegistry registry,
      Predicate<String> refresh,
      TableProblems tables,
      Predicate<Column<?>> valuesMissKeys,
      Duration interval,
      boolean isRegular) {}

  /**
   * The rows that have the current key in neither column.
   *
   * @param keys the keys that were current
   * @param unknown those of the rows that name a key which this instance lacks
   * @param areMany whether those are more than strays
   * @param isRefused whether the keys are at fault, instead of the rows of one tenant or import
   */
  record Unguarded(
      IndexKeys keys, SomeRows rows, SomeRows unknown, boolean areMany, boolean isRefused) {

    Guard guard() {
      if (areMany) {
        return Guard.UNKNOWN_KEYS;
      }
      return rows.count() > unknown.count() ? Guard.OLDER_KEYS : Guard.INTACT;
    }
  }

  private final RegisteredColumn first;
  private final RegisteredColumn next;
  private final Setting setting;
  private volatile @Nullable Unguarded found;
  private volatile @Nullable RuntimeException failure;
  private volatile boolean hasFailedBefore;
  private volatile boolean isProbed;

  IndexPair(RegisteredColumn first, RegisteredColumn next, Setting setting) {
    this.first = first;
    this.next = next;
    this.setting = setting;
  }

  RegisteredColumn next() {
    return next;
  }

  boolean has(RegisteredColumn column) {
    return first.equals(column) || next.equals(column);
  }

  @Override
  public String what() {
    return first.what();
  }

  @Override
  public String description() {
    return "Probe of the " + what();
  }

  private KeysetMetadata keys() {
    return setting.registry.snapshot(first.keyset()).metadata();
  }

  /** What the last probe has found, unless the keys have changed since. */
  Optional<Unguarded> unguarded() {
    return Optional.ofNullable(found).filter(it -> it.keys.equals(IndexKeys.of(keys())));
  }

  /** Why two probes in a row have not seen all tenants. */
  Optional<RuntimeException> failure() {
    return Optional.ofNullable(failure).filter(it -> hasFailedBefore);
  }

  @Override
  public Guard guard() {
    return isProbed ? unguarded().map(Unguarded::guard).orElse(Guard.INTACT) : Guard.UNPROBED;
  }

  /** Refuses a write or a search that would admit a duplicate or miss rows. Sends no query. */
  void requireKeys() {
    if (found != null && unguarded().filter(Unguarded::isRefused).isPresent()) {
      throw (valuesMissKeys() ? MissingKeys.REMEDY : RowProblems.toGetKeys())
          .failure(
              fix ->
                  new LatchkeyException(
                      "Keyset %s lacks a key with which the %s are indexed"
                          .formatted(first.keyset(), what()),
                      fix));
    }
  }

  boolean valuesMissKeys() {
    return setting.valuesMissKeys.test(first.direct());
  }

  /** Forgets what was found, since a run has computed all indexes. */
  void rewritten() {
    found = null;
  }

  @Override
  public Step step() {
    return step(found != null);
  }

  /**
   * Probes now. Unless it is thorough, it reads only a part of a table without a database index.
   */
  Step step(boolean isThorough) {
    if (setting.registry.absent().contains(first.keyset())
        || DataSources.isBusy(first.direct().route().dataSource())) {
      return new Step(setting.interval, true);
    }
    Unguarded rows = look(isThorough);
    if (rows.rows.exist() || failure == null) { // an outage does not repair what was found
      found = rows.rows.exist() ? rows : null;
    }
    if (failure == null || hasFailedBefore) { // a probe that keeps failing is reported instead
      isProbed = true;
    }
    boolean continues = setting.isRegular || found != null || !isProbed;
    return new Step(continues ? setting.interval : null, true);
  }

  /** A tenant that fails does not hold up the others. */
  private Unguarded look(boolean isThorough) {
    Predicate<PairProbe> isSpared = it -> !isThorough && it.canBeSpared(Pass.RANGE);
    KeysetMetadata keys = keys();
    List<RuntimeException> failures = new ArrayList<>();
    SomeRows rows =
        find(keys, it -> isSpared.test(it) ? List.of() : it.unguarded(LIMIT), failures::add);
    SomeRows unknown =
        rows.exist() ? find(keys, it -> it.unguardedOfUnknownKeys(LIMIT), failures::add) : rows;
    long sound = unknown.exist() ? find(keys, it -> it.indexed(LIMIT), failures::add).count() : 0;
    // a partial index omits nulls, so this query may time out while a large table moves
    SomeRows withoutNext =
        find(
            keys,
            it -> isSpared.test(it) ? List.of() : it.unguardedWithoutNext(LIMIT),
            ex -> {
              if (!RowErrors.isTimeout(ex)) {
                failures.add(ex);
              }
            });
    // newer keys make the finding void
    boolean mayLag = unknown.exist() && !setting.refresh.test(first.keyset());
    boolean areMany = !SomeRows.areStrays(unknown.count(), sound);
    hasFailedBefore = failure != null;
    failure = failures.isEmpty() ? null : failures.get(0);
    return new Unguarded(
        IndexKeys.of(keys),
        rows.plus(withoutNext),
        unknown,
        areMany,
        areMany && (mayLag || sound == 0));
  }

  private SomeRows find(
      KeysetMetadata keys,
      Function<PairProbe, List<String>> query,
      Consumer<RuntimeException> failed) {
    SomeRows rows = SomeRows.NONE;
    for (Column<?> place : places(failed)) {
      try {
        rows = rows.plus(SomeRows.of(query.apply(probe(place, keys))));
      } catch (RuntimeException ex) {
        failed.accept(ex);
      }
    }
    return rows;
  }

  /** Indexes that are stored as text have no ranges of keys, which the probes need. */
  private boolean isText() {
    return first.direct().encoding().isText() || next.direct().encoding().isText();
  }

  private List<Column<?>> places(Consumer<RuntimeException> failed) {
    try {
      return isText()
          ? List.of()
          : first.parts().get().stream().<Column<?>>map(RegisteredColumn.Part::column).toList();
    } catch (RuntimeException ex) {
      failed.accept(ex);
      return List.of();
    }
  }

  private PairProbe probe(Column<?> place, KeysetMetadata keys) {
    return new PairProbe(
        RowGroups.of(place),
        next.direct().sql().column(),
        keys,
        (int) ProbeAttempts.TIMEOUT.toSeconds());
  }

  @Override
  public Optional<Block> obstacle() {
    if (isText()) {
      return Optional.of(
          new Block(
              "the %s or their next indexes are stored as text, whose keys cannot be probed"
                  .formatted(what()),
              "Store both indexes in binary columns of 21 bytes, and remove asText from their beans."));
    }
    List<String> twins = setting.tables.obstacles(next);
    if (!twins.isEmpty()) {
      return Optional.of(
          new Block(
              twins.get(0),
              "Follow the advice that \"attention\" has for the table. `latchkey encrypt-column --migration FILE` saves its statements."));
    }
    KeysetMetadata keys = keys();
    SomeRows unknown = find(keys, it -> it.ofUnknownKeys(LIMIT), IndexPair::failUnlessSlow);
    return unknown.exist()
        ? Optional.of(
            new Block(
                RowProblems.ofUnknownKeys(unknown, what()),
                valuesMissKeys() ? MissingKeys.KEYS_FIRST : RowProblems.toGetKeys()))
        : undeclaredTenant(first.direct(), keys)
            .map(it -> new Block(String.valueOf(it.getMessage()), it.action()));
  }

  /** A table that is too large for a probe is left to the run, which reads every row. */
  private static void failUnlessSlow(RuntimeException failure) {
    if (!RowErrors.isTimeout(failure)) {
      throw failure;
    }
  }

  /** A run reports hidden rows, but does not look in the schemas of undeclared tenants. */
  private <I> Optional<LatchkeyException> undeclaredTenant(Column<I> direct, KeysetMetadata keys) {
    List<Column<I>> tenants =
        places(IndexPair::failUnlessSlow).stream()
            .map(Column::route)
            .filter(route -> route.tenant() != null)
            .map(direct::on)
            .toList();
    return tenants.isEmpty()
        ? Optional.empty()
        : OtherTenants.inOtherSchemas(
            tenants, Stream.empty(), _ -> false, other -> probe(other, keys).indexed(1).size());
  }
}
