package dev.latchkey.reencryption;

import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.key.rotation.internal.data.StoredDataCheck;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import dev.latchkey.reencryption.internal.UnsearchedTables;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumns;
import dev.latchkey.store.Backend;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;

/** Registers the application's data, and follows the re-encryption that is requested for it. */
final class ReencryptionJobs
    implements SmartInitializingSingleton, SmartLifecycle, StoredDataCheck, RegisteredColumns {

  /** How long stopping waits for the current batches. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final RotationService rotation;
  private final Followers followers;
  private final Duration interval;
  private final Supplier<Backend> store;

  private final boolean hasSeveralDatabases;
  private final AllowedTriggers allowedTriggers;
  private final UnsearchedTables unsearched;
  private final Supplier<Map<String, Reencryption<?>>> beans;
  private final Supplier<Stream<Reencryption<?>>> found;
  private final List<ColumnCounter> counters;

  private final List<ReencryptionJob> jobs = new CopyOnWriteArrayList<>();
  private final Map<String, List<Reencryption<?>>> byKeyset = new HashMap<>();
  private final List<Reencryption<?>> registered = new CopyOnWriteArrayList<>();
  private final List<RegisteredColumn> columns = new CopyOnWriteArrayList<>();
  private volatile boolean running;

  /**
   * @param interval how often an instance looks for work
   * @param store stores the keysets, and the progress next to them
   * @param beans data that is declared as beans, by their names
   * @param found further data
   * @param counters count the columns whose format they know
   */
  ReencryptionJobs(
      RotationService rotation,
      Followers followers,
      Duration interval,
      Supplier<Backend> store,
      boolean hasSeveralDatabases,
      AllowedTriggers allowedTriggers,
      UnsearchedTables unsearched,
      Supplier<Map<String, Reencryption<?>>> beans,
      Supplier<Stream<Reencryption<?>>> found,
      List<ColumnCounter> counters) {
    this.counters = counters;
    this.rotation = rotation;
    this.followers = followers;
    this.interval = interval;
    this.store = store;
    this.hasSeveralDatabases = hasSeveralDatabases;
    this.allowedTriggers = allowedTriggers;
    this.unsearched = unsearched;
    this.beans = beans;
    this.found = found;
  }

  /** Before any key can end, since that starts later. */
  @Override
  public void afterSingletonsInstantiated() {
    List<Reencryption<?>> more = found.get().toList();
    Map<String, Reencryption<?>> declared = beans.get();
    if (more.isEmpty() && declared.isEmpty()) {
      return;
    }
    declared.forEach((name, each) -> count(each, name));
    more.forEach(each -> count(each, null));
    List<Reencryption<?>> all = Stream.concat(declared.values().stream(), more.stream()).toList();
    countWhatOthersWaitFor(all);
    all.forEach(this::reencrypt);
  }

  /** Adds data that is found after startup. Its name is stored before anything is written to it. */
  void add(Reencryption<?> data) {
    count(data, null);
    reencrypt(data);
    rotation.owned(data.keyset()).ifPresent(owner -> owner.data().follow());
  }

  private synchronized void reencrypt(Reencryption<?> data) {
    List<Reencryption<?>> known = byKeyset.get(data.keyset());
    if (known != null) {
      known.add(data);
    } else {
      List<Reencryption<?>> first = new CopyOnWriteArrayList<>(List.of(data));
      byKeyset.put(data.keyset(), first);
      rotation.owned(data.keyset()).ifPresent(owner -> register(owner, first));
    }
  }

  /** An index belongs to the runs of two keysets. */
  private long failedIn(String name) {
    return jobs.stream().mapToLong(job -> job.failedIn(name)).max().orElse(0);
  }

  private Optional<RegisteredColumn.OpenRun> openRunOf(String name) {
    return jobs.stream()
        .flatMap(job -> job.openRunOf(name).stream())
        .max(Comparator.comparing(RegisteredColumn.OpenRun::fills));
  }

  private void count(Reencryption<?> data, @Nullable String bean) {
    registered.add(data);
    data.afterRun(() -> askAgainAbout(Set.of(data.what())));
    Optional<RegisteredColumn> column =
        data.asColumn(
            ReferenceSource.name(data, bean),
            () -> failedIn(data.what()),
            () -> openRunOf(data.what()));
    column.ifPresent(columns::add);
    rotation.addReferences(
        data.keyset(),
        new ReferenceSource(
            data,
            bean,
            /* listed= */ true,
            data::hasUniqueConstraint,
            data.acceptsPlaintext(),
            data.writesPlaintext(),
            data.isColumn(),
            column.flatMap(this::offer).orElse(null),
            () -> column.flatMap(this::pairOf)));
    ForeignValues.in(data)
        .ifPresent(it -> rotation.addReferences(data.keyset(), ReferenceSource.unlisted(it)));
    rotation
        .owned(data.keyset())
        .ifPresent(
            owner ->
                owner
                    .data()
                    .ask()
                    .together(
                        (keyset, sources, keys, stopsEarly) ->
                            new CountsByTable(keyset, sources, keys, stopsEarly)
                                .without(unsearched)));
    rotation.owned(data.keyset()).ifPresent(owner -> addDatabase(data, owner));
    rotation.owned(data.keyset()).ifPresent(owner -> data.stopFor(triggersOf(owner)));
  }

  private TriggerFacts triggersOf(KeysetOwner owner) {
    return new TriggerFacts(allowedTriggers, owner.data(), counters, registered);
  }

  /** Keysets in a database or a directory are copied with their rows, and then are not shared. */
  private void addDatabase(Reencryption<?> data, KeysetOwner owner) {
    if (store.get().type().equals("vault")) {
      data.database().ifPresent(name -> owner.data().databases().add(name, hasSeveralDatabases));
    }
  }

  private Optional<ColumnPair> pairOf(RegisteredColumn column) {
    return counters.stream().flatMap(each -> each.pairOf(column).stream()).findFirst();
  }

  private Optional<OnePassCount> offer(RegisteredColumn column) {
    return counters.stream().flatMap(each -> each.add(column).stream()).findFirst();
  }

  /** Data that is only named by {@link Reencryption#after} needs its keys, too. */
  private void countWhatOthersWaitFor(List<Reencryption<?>> all) {
    Set<List<String>> counted = new HashSet<>();
    all.forEach(each -> counted.add(List.of(each.keyset(), each.what())));
    for (Reencryption<?> each : all.stream().flatMap(Reencryption::inOrder).toList()) {
      if (counted.add(List.of(each.keyset(), each.what()))) {
        count(each, null);
      }
    }
  }

  private void register(KeysetOwner owner, List<Reencryption<?>> data) {
    KeysetDefinition keyset = owner.definition();
    DataReencryption.Keyset keys = owner.data();
    RunPlanner triggers =
        new RunPlanner(
            keys, keyset.reencryptsAfterRotation(), keyset.template().family().outputsChange());
    ReencryptionJob job =
        new ReencryptionJob(
            keyset.id(),
            keys,
            triggers,
            data,
            counters,
            store.get().keysets(),
            interval,
            Clock.systemUTC());
    job.onEnd(this::runEnded);
    job.stopFor(triggersOf(owner));
    owner.data().reencryptWith(job);
    jobs.add(job);
    if (running) {
      job.follow(followers);
    }
  }

  /** A run also rewrites indexes, whose keys belong to other keysets. */
  private void runEnded(Set<String> rewritten) {
    counters.forEach(each -> each.runEnded(rewritten));
    askAgainAbout(rewritten);
  }

  private void askAgainAbout(Set<String> rewritten) {
    rotation.owners().forEach(each -> each.data().ask().againAbout(rewritten));
  }

  @Override
  public List<RegisteredColumn> columnsOf(String keyset) {
    return columns.stream().filter(each -> each.keyset().equals(keyset)).toList();
  }

  @Override
  public List<StoredDataCheck.Result> check(Set<String> unavailable) {
    return registered.stream()
        .filter(each -> !unavailable.contains(each.keyset()))
        .map(each -> new KeyCheck(each, registered, rotation.registry(), unavailable).run())
        .toList();
  }

  @Override
  public synchronized void start() {
    jobs.forEach(job -> job.follow(followers));
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    Following.await(STOP_TIMEOUT, jobs.stream().map(ReencryptionJob::stop));
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
