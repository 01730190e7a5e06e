package dev.latchkey.key.rotation.internal;

import com.google.crypto.tink.Parameters;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Parallel;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rotators of all keysets of an application. */
public final class RotationService implements RotationStatus, ProblemSource {

  /** How many callers may wait for refreshes at the same time. */
  private static final int MAX_WAITING = 8;

  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  private final KeysetRegistry registry;

  private final Map<String, Rotator> rotators = new LinkedHashMap<>();

  private final Supplier<@Nullable String> store;

  private final Consumer<String> poll;

  /**
   * @param registry where the rotators bring their keysets into use
   * @param store the type of the store, such as {@code vault}; null while none is open
   */
  public RotationService(
      KeysetRegistry registry, List<? extends Rotator> rotators, Supplier<@Nullable String> store) {
    this(registry, rotators, store, owner -> {});
  }

  /**
   * @param registry where the rotators bring their keysets into use
   * @param store the type of the store, such as {@code vault}; null while none is open
   * @param poll looks for changes of an owner's keysets, so that the next refresh of each reads it
   *     only if it changed
   */
  public RotationService(
      KeysetRegistry registry,
      List<? extends Rotator> rotators,
      Supplier<@Nullable String> store,
      Consumer<String> poll) {
    this.registry = registry;
    this.store = store;
    this.poll = poll;
    rotators.forEach(rotator -> this.rotators.put(rotator.name(), rotator));
  }

  /**
   * Opens all keysets in parallel. Creates those that never existed only once all others are open,
   * so that a failing startup creates nothing.
   *
   * @throws LatchkeyException what is wrong with all keysets that cannot be opened or created, so
   *     that an operator can fix it in one go
   */
  public void open(Executor executor) {
    open(executor, name -> false);
  }

  /**
   * The same, but leaves some keysets that never existed to {@link #createAbsent}, or to their
   * first use.
   */
  public void open(Executor executor, Predicate<String> waits) {
    Set<Rotator> absent = ConcurrentHashMap.newKeySet();
    inParallel(
        executor,
        rotators.values(),
        rotator -> {
          if (!rotator.openExisting()) {
            absent.add(rotator);
          }
        });
    List<KeysetOwner> now = new ArrayList<>(owners());
    for (KeysetOwner each : owners()) {
      if (absent.contains(each) && waits.test(each.name())) {
        Parameters keys = TinkKeys.parameters(each.definition().template());
        registry.absent().add(each.name(), keys, each::openExisting, each::open);
        now.remove(each);
      }
    }
    inParallel(executor, now.stream().filter(absent::contains).toList(), KeysetOwner::open);
    inParallel(executor, now, KeysetOwner::publish);
  }

  /** Creates the keysets whose creation has waited, except the postponed ones. */
  public void createAbsent(Executor executor) {
    List<String> names = existing().map(Rotator::name).filter(registry.absent()::contains).toList();
    inParallel(executor, names, registry.absent()::create);
  }

  /** The rotators without those of postponed keysets, which have neither keys nor a status. */
  private Stream<Rotator> existing() {
    return rotators.values().stream().filter(this::exists);
  }

  private boolean exists(Rotator rotator) {
    return !registry.absent().isPostponed(rotator.name());
  }

  private static <T> void inParallel(Executor executor, Collection<T> rotators, Consumer<T> task) {
    List<LatchkeyException> failures = new ArrayList<>();
    Parallel.failuresOf(rotators, task, executor)
        .forEach(
            each -> {
              if (!(each instanceof LatchkeyException failure)
                  || failure instanceof StoreUnavailableException) {
                throw each;
              }
              if (failures.stream().noneMatch(it -> saysTheSame(it, failure))) {
                failures.add(failure);
              }
            });
    if (!failures.isEmpty()) {
      throw together(failures);
    }
  }

  private static boolean saysTheSame(LatchkeyException one, LatchkeyException other) {
    return one.toString().equals(other.toString()) && one.action().equals(other.action());
  }

  /** The first failure, and below its fix the others. A fix that they share is shown once. */
  private static LatchkeyException together(List<LatchkeyException> failures) {
    LatchkeyException first = failures.get(0);
    if (failures.size() == 1) {
      return first;
    }
    StringBuilder action = new StringBuilder(first.action());
    String separator = "\n\nOther keysets:\n";
    for (LatchkeyException each : failures.subList(1, failures.size())) {
      action.append(separator).append(each.getMessage());
      separator = "\n\n";
      if (action.indexOf(each.action()) < 0) {
        action.append("\n\n").append(each.action());
      }
    }
    LatchkeyException all =
        new LatchkeyException(String.valueOf(first.getMessage()), action.toString());
    failures.forEach(all::addSuppressed);
    return all;
  }

  /**
   * From now on, also refreshes a keyset when a ciphertext, signature or token names a key that the
   * keyset does not hold.
   *
   * @param refreshThread where the refresh runs: never on a caller's thread
   * @param interval the interval of the regular refreshes
   */
  public void refreshOnUnknownKey(Executor refreshThread, Duration interval, Clock clock) {
    refreshOnUnknownKey(refreshThread, interval, clock, MAX_WAIT);
  }

  void refreshOnUnknownKey(
      Executor refreshThread, Duration interval, Clock clock, Duration maxWait) {
    Semaphore mayWait = new Semaphore(MAX_WAITING);
    Map<String, RefreshOnDemand> onDemand = new HashMap<>();
    rotators.forEach(
        (name, rotator) ->
            onDemand.put(
                name,
                new RefreshOnDemand(rotator, refreshThread, interval, clock, mayWait, maxWait)));
    registry.onUnknownKey(
        name -> {
          RefreshOnDemand refresh = onDemand.get(name);
          return refresh != null && refresh.await();
        });
  }

  /**
   * Looks for changes of all keysets of an owner by one request, if the store can show them. Each
   * keyset must be refreshed afterwards.
   */
  public void poll(String owner) {
    poll.accept(owner);
  }

  /** The rotators by the owner of their keysets. */
  public Map<String, List<Rotator>> byOwner() {
    return existing()
        .collect(
            Collectors.groupingBy(
                it -> it.definition().id().owner(), LinkedHashMap::new, Collectors.toList()));
  }

  /** Refreshes every keyset now, and takes the steps that are due. */
  public void refresh() {
    byOwner()
        .forEach(
            (owner, keysets) -> {
              poll(owner);
              keysets.forEach(Rotator::refresh);
            });
  }

  public KeysetRegistry registry() {
    return registry;
  }

  /**
   * Keeps keys of a keyset in use from now on as long as {@code source} counts references to them.
   * A reader ends no key.
   *
   * @throws LatchkeyException if there is no such keyset
   */
  public void addReferences(String keyset, ReferenceSource source) {
    if (!rotators.containsKey(keyset)) {
      throw new LatchkeyException(
          "There is no keyset '%s' to count references to".formatted(keyset),
          "Configured keysets: %s.".formatted(String.join(", ", rotators.keySet())));
    }
    owned(keyset).ifPresent(owner -> owner.data().add(source));
  }

  /**
   * Adds a bean to every keyset. If it covers some keysets, its name is stored only with those.
   * Otherwise it may count any of them.
   */
  public void addReferencesOfBean(String bean, KeyReferences counter) {
    List<Rotator> covered =
        rotators.values().stream().filter(it -> counter.covers(it.definition().id())).toList();
    for (KeysetOwner each : owners()) {
      boolean listed = covered.isEmpty() || covered.contains(each);
      each.data()
          .add(
              listed
                  ? ReferenceSource.ofBean(bean, counter)
                  : ReferenceSource.unlistedBean(bean, counter));
    }
  }

  /**
   * Declares that all references were added, and stores their names in parallel. Until then, no key
   * ends. Never throws because of the store.
   */
  public void completeReferences(Executor executor) {
    inParallel(
        executor,
        owners().stream()
            .filter(this::exists)
            .map(KeysetOwner::data)
            .filter(KeysetData::complete)
            .toList(),
        KeysetData::follow);
  }

  public Optional<Rotator> find(String name) {
    return Optional.ofNullable(this.rotators.get(name));
  }

  /** A keyset, if this application owns it. */
  public Optional<KeysetOwner> owned(String name) {
    return find(name).filter(KeysetOwner.class::isInstance).map(KeysetOwner.class::cast);
  }

  /** The keysets that this application owns. */
  public List<KeysetOwner> owners() {
    return rotators.keySet().stream().flatMap(name -> owned(name).stream()).toList();
  }

  @Override
  public Optional<String> store() {
    return Optional.ofNullable(store.get());
  }

  @Override
  public Map<String, KeysetStatus> keysets() {
    Map<String, KeysetStatus> status = new LinkedHashMap<>();
    existing().forEach(rotator -> status.put(rotator.name(), rotator.status()));
    return status;
  }

  @Override
  public Optional<KeysetStatus> keyset(String name) {
    return find(name).filter(this::exists).map(Rotator::status);
  }

  /** The time of the last backup, or the earliest if keysets differ; empty if none is recorded. */
  public Optional<Instant> lastBackup() {
    return owners().stream().flatMap(each -> each.lastBackup().stream()).min(Instant::compareTo);
  }

  @Override
  public List<Problem> problems() {
    return KeysetProblems.withSharedCausesOnce(
        Stream.concat(
                registry.absent().problems().stream(),
                existing().flatMap(each -> each.problems().stream()))
            .toList());
  }

  /**
   * A problem that only needs a re-encryption says to wait while one proceeds without a request.
   */
  public Problem unlessRunProceeds(Problem problem) {
    RunState run =
        Optional.ofNullable(problem.name())
            .flatMap(this::owned)
            .filter(this::exists)
            .map(it -> it.data().runs().state())
            .orElse(RunState.NONE);
    if (UnguardedRows.areReportedBy(problem)) {
      return run.advances() ? UnguardedRows.duringRun(problem) : problem;
    }
    if (!run.proceeds()
        || !problem.remedy().text().isEmpty()
        || !problem.remedy().requests().equals(List.of(Request.reencrypt()))) {
      return problem;
    }
    if (run.awaitsInstance()) {
      return problem.with(problem.remedy().withText(none -> RunState.NO_WORKER));
    }
    Remedy wait =
        Remedy.waitFor(Text.of("Latchkey processes these rows now, on a running instance."));
    return problem.with(
        problem.remedy().risks().contains(UnguardedRows.RISK)
            ? wait.risking(UnguardedRows.RISK)
            : wait);
  }
}
