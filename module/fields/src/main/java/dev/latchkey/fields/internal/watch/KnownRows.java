package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.FailedReads;
import dev.latchkey.fields.internal.value.FieldCipherUses;
import dev.latchkey.fields.internal.value.IndexReencryptor;
import dev.latchkey.fields.internal.value.NextIndexReencryptor;
import dev.latchkey.fields.internal.value.StoredValues;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.Inspectable;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * What this instance knows about the rows of all encrypted fields. The list of problems, the page
 * and searches ask here, and none of them sends a query.
 */
public final class KnownRows
    implements ColumnCounter, ProblemSource, ColumnStatusSource, Inspectable, SmartLifecycle {

  /** How long startup waits for probes and small tables, and shutdown for a statement. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  private final KeysetRegistry registry;

  private final FailedReads reads;
  private final FieldCipherUses uses;

  private final Followers followers;
  private final Supplier<RotationService> rotation;

  private final Clock clock;

  private final List<WatchedColumn> columns = new CopyOnWriteArrayList<>();

  private final List<IndexCoverage> indexes = new CopyOnWriteArrayList<>();

  private final Map<Column<?>, IndexCoverage> unregistered = new ConcurrentHashMap<>();

  private final Map<IndexPair, Optional<Following>> pairs = new ConcurrentHashMap<>();
  private final IndexPair.Setting pairing;
  private final Executor probes = DaemonThreads.executor("latchkey-indexes", 1);

  private final @Nullable CountSchedule schedule;

  private @Nullable Following following;

  private volatile boolean running;

  /**
   * Creates the counter, initially without columns.
   *
   * @param interval the least time between two regular counts; zero to count only on request
   * @param soonest the same while something is wrong
   */
  KnownRows(
      ColumnCiphers ciphers,
      Followers followers,
      Supplier<RotationService> rotation,
      TableProblems tables,
      Duration interval,
      Duration soonest,
      Clock clock) {
    this.registry = ciphers.keysets();
    this.reads = ciphers.failedReads();
    this.uses = ciphers.uses();
    this.followers = followers;
    this.rotation = rotation;
    Predicate<String> refresh =
        keyset -> rotation.get().find(keyset).filter(Rotator::confirmKeys).isPresent();
    this.clock = clock;
    this.pairing =
        new IndexPair.Setting(
            registry, refresh, tables, this::valuesMissKeys, soonest, !interval.isZero());
    this.schedule =
        interval.isZero()
            ? null
            : new CountSchedule(columns, this::isSuspect, interval, soonest, clock);
  }

  @Override
  public Optional<OnePassCount> add(RegisteredColumn column) {
    WatchedColumn count;
    switch (column.reencryptor()) {
      case StoredValues values when values.isOfWrittenKeyset() -> {
        count = WatchedColumn.ofValues(column, values.cipher(), registry, clock);
        count.afterReporting(() -> noteConverter(column));
      }
      case IndexReencryptor _ when column.direct().sql().isComputed() -> {
        IndexCoverage coverage =
            new IndexCoverage(
                IndexCoverage.Index.of(column, () -> refusesPlaintext(column)),
                registry,
                probes,
                clock);
        indexes.add(coverage);
        count = WatchedColumn.ofIndexes(column, coverage, clock);
        count.beforeReporting(key -> refreshIfBehind(column, key));
      }
      case NextIndexReencryptor _ when column.direct().sql().isComputed() ->
          count = WatchedColumn.ofNextIndexes(column, registry, clock);
      case null, default -> {
        return Optional.empty();
      }
    }
    columns.add(count);
    for (WatchedColumn other : columns) {
      pair(other.column(), column);
      pair(column, other.column());
    }
    follow();
    return Optional.of(count);
  }

  /** Keeps the record of {@link MisreadColumns} current. Two databases can share a name. */
  private void noteConverter(RegisteredColumn column) {
    List<WatchedColumn> named =
        columns.stream().filter(each -> each.column().data().equals(column.data())).toList();
    boolean isNeeded = named.stream().anyMatch(WatchedColumn::needsConverter);
    if (isNeeded || named.stream().allMatch(WatchedColumn::hasOnlyCiphertexts)) {
      rotation
          .get()
          .owned(column.keyset())
          .ifPresent(owner -> owner.data().noteConverter(column.data(), isNeeded));
    }
  }

  /**
   * Rows of the next key in a unique index mean that the store has lost a rotation, or only that
   * this instance has yet to read it. An {@link IndexPair} refreshes the keys itself. It has to see
   * rows of unknown keys before a run takes them for rows without an index.
   */
  private void refreshIfBehind(RegisteredColumn index, long key) {
    if (key == KeyIds.NONE) {
      pairs.keySet().stream().filter(it -> it.has(index)).forEach(IndexPair::step);
    } else if (registry.snapshot(index.keyset()).metadata().state(key).orElse(null)
            == KeyState.PENDING
        && pairOf(index).isEmpty()
        && mayBeUnique(index)) {
      var _ = pairing.refresh().test(index.keyset());
    }
  }

  private static boolean mayBeUnique(RegisteredColumn index) {
    try {
      return index.parts().get().stream().anyMatch(each -> each.column().isUnique());
    } catch (RuntimeException ex) {
      return true;
    }
  }

  private boolean refusesPlaintext(RegisteredColumn index) {
    return columns.stream()
        .filter(each -> haveSameSource(each.column().direct(), index.direct()))
        .map(WatchedColumn::cipher)
        .anyMatch(cipher -> cipher != null && !cipher.acceptsPlaintext());
  }

  private void pair(RegisteredColumn first, RegisteredColumn next) {
    if (next.reencryptor() instanceof NextIndexReencryptor indexes
        && indexes.indexColumn().equalsIgnoreCase(first.direct().sql().column())
        && first.keyset().equals(next.keyset())
        && haveSameSource(first.direct(), next.direct())) {
      IndexPair pair = new IndexPair(first, next, pairing);
      pairs.put(pair, Optional.empty());
      registry.guardIndexes(next.keyset(), pair::requireKeys);
      registry.addListener(next.keyset(), keys -> probeSoon(pair));
    }
  }

  private void probeSoon(IndexPair pair) {
    pairs.getOrDefault(pair, Optional.empty()).ifPresent(Following::wake);
  }

  @Override
  public Optional<ColumnPair> pairOf(RegisteredColumn column) {
    return pairs.keySet().stream()
        .filter(it -> it.has(column))
        .findFirst()
        .map(ColumnPair.class::cast);
  }

  @Override
  public boolean needsFilling(String name) {
    return indexes.stream()
        .anyMatch(each -> each.index().direct().what().equals(name) && each.needsFilling());
  }

  /** Notes that a run has ended. A run opens every value, and lists those that fail. */
  @Override
  public void runEnded(Set<String> rewritten) {
    unregistered.values().removeIf(it -> !it.gaps().isEmpty()); // the next search probes again
    for (IndexPair each : pairs.keySet()) {
      if (rewritten.contains(each.what())) {
        each.rewritten();
        probeSoon(each);
      }
    }
    for (WatchedColumn each : columns) {
      if (rewritten.contains(each.column().what())) {
        each.rewritten();
        reads.forget(read -> concerns(read, each));
      }
    }
  }

  /**
   * Why to refuse the searches of an index, by the {@link SearchRule}.
   *
   * @param tenant whose own tables are searched; null if that is unknown
   */
  Optional<SearchRule.Effect> refusal(IndexCoverage.Index index, @Nullable String tenant) {
    return coverageOf(index).refusal(Optional.ofNullable(tenant));
  }

  /** Returns whether plaintext rows may lack an index. May wait briefly for the first probe. */
  boolean mayLackPlaintextRows(IndexCoverage.Index index, @Nullable String tenant) {
    return coverageOf(index).mayLackPlaintextRows(Optional.ofNullable(tenant));
  }

  /** Returns whether encrypted rows lack a usable index. May wait briefly for the first probe. */
  boolean lacksManyRows(IndexCoverage.Index index, @Nullable String tenant, boolean isUnique) {
    return coverageOf(index).lacksManyRows(Optional.ofNullable(tenant), isUnique)
        || pairs.keySet().stream()
            .filter(pair -> haveSameSource(pair.next().direct(), index.direct()))
            .anyMatch(pair -> pair.guard() == ColumnPair.Guard.UNKNOWN_KEYS);
  }

  /** Returns the route to the rows of each declared tenant; without tenants, to all rows. */
  List<Route> routesOf(IndexCoverage.Index index) {
    return coverageOf(index).index().places().get().stream().map(Column::route).toList();
  }

  /** Returns whether rows are known to have an index of another key, and no current next index. */
  boolean hasOtherKeys(IndexCoverage.Index index) {
    for (WatchedColumn each : columns) {
      if (isSame(each.column().direct(), index.direct())) {
        return pairs.keySet().stream()
            .filter(pair -> pair.has(each.column()))
            .findFirst()
            .map(pair -> pair.unguarded().isPresent())
            .orElseGet(
                () ->
                    each.hasOtherIndexes(
                        () -> registry.snapshot(index.keyset()).metadata().active().id()));
      }
    }
    return false;
  }

  private static boolean isSame(Column<?> one, Column<?> other) {
    return one.sql().column().equals(other.sql().column()) && haveSameSource(one, other);
  }

  TableProblems tables() {
    return pairing.tables();
  }

  private @Nullable IndexCoverage registered(Column<?> index) {
    for (IndexCoverage each : indexes) {
      if (isSame(each.index().direct(), index)) {
        return each;
      }
    }
    return null;
  }

  private IndexCoverage coverageOf(IndexCoverage.Index index) {
    IndexCoverage registered = registered(index.direct());
    if (registered != null) {
      return registered;
    }
    return unregistered.computeIfAbsent(
        index.direct(), it -> new IndexCoverage(index, registry, probes, clock));
  }

  private static boolean haveSameSource(Column<?> one, Column<?> other) {
    return one.sql().source().equals(other.sql().source())
        && one.sql().table().equals(other.sql().table())
        && one.route().dataSource().equals(other.route().dataSource());
  }

  @Override
  public List<Problem> problems() {
    return Stream.of(
            columns.stream()
                .flatMap(
                    each ->
                        afterKeys(
                            each.column().direct(),
                            RowProblems.of(each, plainTenants(each), admitsDuplicates(each)))),
            columns.stream().filter(this::probeMissesKey).map(RowProblems::keyMissing),
            indexes.stream().flatMap(this::problemsOf),
            unregistered.values().stream()
                .filter(each -> registered(each.index().direct()) == null)
                .flatMap(this::problemsOf),
            pairs.keySet().stream()
                .sorted(Comparator.comparing(IndexPair::what))
                .flatMap(RowProblems::ofPair),
            unexplainedReads().map(RowProblems::of))
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  private Stream<Problem> problemsOf(IndexCoverage coverage) {
    return afterKeys(
        coverage.index().direct(),
        RowProblems.of(coverage)
            .map(it -> admitsDuplicates(coverage) ? it.risking(UnguardedRows.RISK) : it));
  }

  private Stream<Problem> afterKeys(Column<?> column, Stream<Problem> problems) {
    return problems.map(it -> valuesMissKeys(column) ? RowProblems.awaitingKeys(it) : it);
  }

  /**
   * Whether missing keys explain the gaps of an index. A few such rows do not hold back the run
   * that most others need.
   */
  boolean valuesMissKeys(Column<?> index) {
    long gaps =
        columns.stream()
            .filter(each -> haveSameSource(each.column().direct(), index))
            .filter(each -> each.column().direct().sql().column().equals(index.sql().column()))
            .flatMap(each -> Stream.ofNullable(each.known()))
            .mapToLong(known -> known.tally().unusable().count())
            .sum();
    return columns.stream()
        .filter(each -> each.cipher() != null && haveSameSource(each.column().direct(), index))
        .anyMatch(values -> missesKeys(values, gaps));
  }

  /** Until a count has seen the rows, a probe, a failed read or the sample at startup decides. */
  private boolean missesKeys(WatchedColumn values, long gaps) {
    Pass.Result known = values.known();
    if (known != null && known.tally().keyMissing().exist()) {
      return !known.isComplete() || 2 * known.tally().keyMissing().count() >= gaps;
    }
    if (probeMissesKey(values)) {
      return true;
    }
    String keyset = values.column().keyset();
    return (known == null || unexplainedReads().anyMatch(read -> concerns(read, values)))
        && !registry.absent().contains(keyset)
        && registry.rejections(keyset).values().stream().anyMatch(MissingKeys::areReportedBy);
  }

  /** Whether the probe of an index has met a missing key in values that are not counted. */
  private boolean probeMissesKey(WatchedColumn values) {
    return values.known() == null
        && indexes.stream()
            .filter(each -> haveSameSource(each.index().direct(), values.column().direct()))
            .anyMatch(each -> values.misses(each.keyOfMissedValue()));
  }

  private List<String> plainTenants(WatchedColumn values) {
    return indexes.stream()
        .filter(each -> haveSameSource(each.index().direct(), values.column().direct()))
        .flatMap(each -> each.tenantsWith(SearchRule.Effect.REFUSED_FOR_PLAINTEXT).stream())
        .distinct()
        .toList();
  }

  /**
   * Whether a column in its first encryption is unique by an index that plaintext rows lack, and
   * its writes cannot search those rows.
   */
  private boolean admitsDuplicates(WatchedColumn values) {
    ValueCipher<?> cipher = values.cipher();
    return cipher != null
        && cipher.acceptsPlaintext()
        && !cipher.writesPlaintext()
        && pairing.tables().isUnique(values.column())
        && !pairing.tables().searchesPlaintext(values.column())
        && indexes.stream()
            .filter(each -> haveSameSource(each.index().direct(), values.column().direct()))
            .anyMatch(IndexCoverage::lacksPlaintextRows);
  }

  /** Whether an index is unique, and lacks more encrypted rows than strays. */
  private boolean admitsDuplicates(IndexCoverage index) {
    return index.gaps().stream().anyMatch(gap -> gap.effect() != SearchRule.Effect.MISSES_FEW)
        && columnsOf(index).anyMatch(each -> pairing.tables().isUnique(each.column()));
  }

  private Stream<WatchedColumn> columnsOf(IndexCoverage index) {
    return columns.stream()
        .filter(each -> haveSameSource(each.column().direct(), index.index().direct()));
  }

  @Override
  public boolean isUnguarded(String name) {
    return indexes.stream()
            .filter(each -> each.index().direct().what().equals(name))
            .anyMatch(
                each -> admitsDuplicates(each) || columnsOf(each).anyMatch(this::admitsDuplicates))
        || pairs.keySet().stream()
            .anyMatch(each -> each.what().equals(name) && each.unguarded().isPresent());
  }

  @Override
  public boolean isAwaited(String name) {
    return isUnguarded(name)
        || indexes.stream()
            .filter(each -> each.index().direct().what().equals(name))
            .anyMatch(each -> each.missedRows() > each.index().failedRows().getAsLong())
        || named(name)
            .filter(each -> each.cipher() == null && pairOf(each.column()).isEmpty())
            .anyMatch(each -> mayBeUnique(each.column()));
  }

  private Stream<WatchedColumn> named(String name) {
    return columns.stream().filter(each -> each.column().what().equals(name));
  }

  /** An action does not start this bean, and so starts no run unasked. */
  @Override
  public Map<String, Long> missedRows(String keyset) {
    List<IndexCoverage> own =
        indexes.stream().filter(each -> each.index().keyset().equals(keyset)).toList();
    if (!running || own.stream().anyMatch(it -> it.knownRefusal(Optional.empty()).isPresent())) {
      return Map.of();
    }
    return own.stream()
        .filter(each -> each.missedRows() > 0 && each.index().refusesPlaintext().getAsBoolean())
        .filter(each -> !valuesMissKeys(each.index().direct()))
        .collect(
            Collectors.toMap(
                each -> each.index().direct().what(), IndexCoverage::missedRows, Long::sum));
  }

  private Stream<FailedReads.Failure> unexplainedReads() {
    return reads.recent().stream()
        .filter(
            read ->
                columns.stream()
                    .noneMatch(each -> concerns(read, each) && supersedes(each.known(), read)));
  }

  /** A count says more than a failed read if it has found such rows, or has looked since. */
  private static boolean supersedes(Pass.@Nullable Result count, FailedReads.Failure read) {
    if (count == null || read.cause() == FailedReads.Cause.CONTENT) {
      return false;
    }
    Tally tally = count.tally();
    return (read.cause() == FailedReads.Cause.KEY ? tally.unusable() : tally.plaintext()).exist()
        || (count.isComplete() && count.beganAt().isAfter(read.at()));
  }

  private static boolean concerns(FailedReads.Failure read, WatchedColumn column) {
    ValueCipher<?> cipher = column.cipher();
    return cipher != null && cipher.name().equalsIgnoreCase(read.column());
  }

  private boolean isSuspect(WatchedColumn column) {
    return column.hasFindings()
        || unexplainedReads()
            .anyMatch(read -> read.cause() != FailedReads.Cause.CONTENT && concerns(read, column));
  }

  @Override
  public List<ColumnStatus> columns(String keyset) {
    List<ColumnStatus> status = new ArrayList<>();
    for (WatchedColumn each : columns) {
      ValueCipher<?> cipher = each.cipher();
      if (cipher != null && each.column().keyset().equals(keyset)) {
        status.add(RolloutStatus.of(each, cipher, indexOf(each.column().direct())));
      }
    }
    return status;
  }

  private @Nullable WatchedColumn indexOf(Column<?> values) {
    return columns.stream()
        .filter(each -> each.cipher() == null && !each.isOfNextIndexes())
        .filter(each -> haveSameSource(each.column().direct(), values))
        .findFirst()
        .orElse(null);
  }

  @Override
  public void inspect() {
    inspect(columns);
  }

  /** The problems of a value and those of its index depend on each other, so it counts both. */
  @Override
  public void inspect(String keyset) {
    List<Column<?>> own =
        columns.stream()
            .map(WatchedColumn::column)
            .filter(each -> each.keyset().equals(keyset))
            .<Column<?>>map(RegisteredColumn::direct)
            .toList();
    inspect(
        columns.stream()
            .filter(each -> own.stream().anyMatch(it -> haveSameSource(it, each.column().direct())))
            .toList());
  }

  /** Tries twice, since only the second failure in a row is a problem. */
  private void inspect(List<WatchedColumn> some) {
    pairing.tables().judgeSkippedTables(columns.stream().map(WatchedColumn::column).toList());
    pairs.keySet().stream()
        .filter(pair -> some.stream().anyMatch(each -> pair.has(each.column())))
        .forEach(pair -> pair.step(true));
    for (int attempt = 0; attempt < 2; attempt++) {
      WatchedColumn.countByTable(
          some.stream().filter(each -> !each.isCounted() || each.failures() == 1).toList());
    }
  }

  /**
   * Starts counting. This method only waits for other threads, so no database can fail startup or
   * hold it up for long.
   */
  @Override
  public void start() {
    running = true;
    follow();
    Following.await(
        LONGEST_WAIT,
        Stream.of(
                pairs.values().stream().flatMap(Optional::stream).map(Following::refresh),
                indexes.stream().map(each -> each.probeOf(Optional.empty()).start(true)),
                columns.stream().map(WatchedColumn::column).flatMap(this::fitPadding),
                Stream.ofNullable(columns.isEmpty() ? null : schedule)
                    .map(CountSchedule::firstPartsCounted))
            .flatMap(each -> each));
  }

  /** A {@code FieldCipher} has no connection, so only its re-encryption leads to its column. */
  private Stream<CompletableFuture<@Nullable Void>> fitPadding(RegisteredColumn column) {
    if (column.reencryptor() instanceof StoredValues values
        && values.cipher().codec().longestConstant() > 0
        && uses.withoutAttribute(column.keyset()).stream()
            .anyMatch(values.cipher().name()::equalsIgnoreCase)) {
      Runnable fit =
          () ->
              column.parts().get().stream()
                  .map(it -> values.form().longest(it.column().room()))
                  .forEach(values.cipher().padding()::limitTo);
      return Stream.of(CompletableFuture.runAsync(fit, probes));
    }
    return Stream.empty();
  }

  private synchronized void follow() {
    if (running && following == null && schedule != null && !columns.isEmpty()) {
      following = followers.follow(schedule);
      following.start(Duration.ZERO);
    }
    pairs.forEach(
        (pair, probe) -> {
          if (running && probe.isEmpty()) {
            pairs.put(pair, Optional.of(watch(pair)));
          }
        });
  }

  private Following watch(IndexPair pair) {
    pairing.tables().watch(pair.next());
    Following probe = followers.follow(pair);
    probe.start(pairing.interval());
    return probe;
  }

  @Override
  public synchronized void stop() {
    running = false;
    Following.await(
        LONGEST_WAIT,
        pairs.values().stream().flatMap(Optional::stream).map(it -> it.stop(() -> {})));
    pairs.replaceAll((pair, probe) -> Optional.empty());
    if (following != null) {
      Following.await(LONGEST_WAIT, Stream.of(following.stop(() -> {})));
      following = null;
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** Starts this bean after the keysets exist, and before web servers and listeners search. */
  @Override
  public int getPhase() {
    return -1;
  }
}
