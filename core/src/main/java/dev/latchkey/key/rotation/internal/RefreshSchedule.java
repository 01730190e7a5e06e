package dev.latchkey.key.rotation.internal;

import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Pacing;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.Parallel;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While the application runs, refreshes each keyset and shares the counts of its uses. One poll
 * looks for changes of all keysets of an owner. Each keyset is then refreshed on its own, so a slow
 * store never delays another. Steps that wait for the application's databases are taken apart from
 * the refresh.
 */
public final class RefreshSchedule {

  private static final Logger logger = LoggerFactory.getLogger(RefreshSchedule.class);

  private static final Duration USAGE_INTERVAL = Duration.ofHours(1);

  /** How often an instance checks, without a request, whether a crash could lose uses. */
  private static final Duration USAGE_CHECK = Duration.ofSeconds(1);

  /** How often an instance tries to create a keyset whose rows it could not read. */
  private static final Duration CREATION_RETRY = Duration.ofSeconds(5);

  /** How long stopping waits for the last uses to be shared. */
  private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(2);

  /** How long startup waits for rotations that are due. They continue afterwards. */
  private static final Duration ROTATION_TIMEOUT = Duration.ofSeconds(10);

  private final RotationService rotation;
  private final Followers followers;
  private final Duration interval;
  private final Duration usageInterval;
  private final Duration usageTimeout;
  private final RandomGenerator random = new SecureRandom();
  private final Map<Following, Runnable> running = new LinkedHashMap<>();
  private final Set<String> unfollowed = ConcurrentHashMap.newKeySet();
  private boolean started;

  public RefreshSchedule(RotationService rotation, Followers followers, Duration interval) {
    this(rotation, followers, interval, USAGE_INTERVAL, USAGE_TIMEOUT);
  }

  RefreshSchedule(
      RotationService rotation,
      Followers followers,
      Duration interval,
      Duration usageInterval,
      Duration usageTimeout) {
    this.rotation = rotation;
    this.followers = followers;
    this.interval = interval;
    this.usageInterval = usageInterval;
    this.usageTimeout = usageTimeout;
  }

  public synchronized void start() {
    if (isRunning()) {
      return;
    }
    Parallel.withThreads(rotation::createAbsent);
    started = true;
    // all singletons exist, and no request has been served yet
    unfollowed.addAll(rotation.registry().names());
    if (!followExisting()) {
      Duration retry = Collections.min(List.of(CREATION_RETRY, interval));
      repeat("Creation of keysets", retry, () -> createPostponed() ? null : retry, () -> {});
    }
    rotation.refreshOnUnknownKey(followers.executor(), interval, Clock.systemUTC());
  }

  private boolean createPostponed() {
    unfollowed.forEach(rotation.registry().absent()::tryToCreate);
    return followExisting();
  }

  /** Starts to follow the keysets that exist by now, and returns whether no other remains. */
  private synchronized boolean followExisting() {
    Map<String, List<Rotator>> added = rotation.byOwner();
    added.values().forEach(keysets -> keysets.removeIf(each -> !unfollowed.remove(each.name())));
    added.values().removeIf(List::isEmpty);
    if (started && !added.isEmpty()) {
      Parallel.withThreads(rotation::completeReferences);
      added.forEach(this::follow);
    }
    return unfollowed.isEmpty();
  }

  /** Polls all keysets of an owner together, and then refreshes each on its own. */
  private void follow(String owner, List<Rotator> rotators) {
    List<Following> keysets = new ArrayList<>();
    List<KeysetOwner> owned = new ArrayList<>();
    List<Runnable> afterStartup = new ArrayList<>();
    for (Rotator rotator : rotators) {
      if (rotator instanceof KeysetOwner own) {
        owned.add(own);
        keysets.add(followOwned(own, afterStartup));
      } else {
        keysets.add(onDemand("Keyset " + rotator.name(), rotator::refreshKeys));
      }
    }
    takeDueRotations(owned);
    onDemand("Data of " + owner, afterStartup.toArray(Runnable[]::new)).start(Pacing.SHORTEST);
    Polls polls =
        new Polls(
            interval,
            random,
            () -> owned.stream().anyMatch(KeysetOwner::awaitsRefresh),
            () -> {
              rotation.poll(owner);
              keysets.forEach(Following::refresh);
            });
    repeat("Keysets of " + owner, polls.first(), polls::next, () -> {});
  }

  /** A job may end before the first poll, so startup waits for a rotation that is due. */
  private void takeDueRotations(List<KeysetOwner> keysets) {
    Following.await(
        ROTATION_TIMEOUT,
        keysets.stream()
            .filter(KeysetOwner::isRotationDue)
            .map(it -> onDemand("Rotation of keyset " + it.name(), it::takeDueRotation).refresh()));
  }

  /** Steps that wait for a database are taken on a thread of their own, if there may be any. */
  private Following followOwned(KeysetOwner keyset, List<Runnable> afterStartup) {
    boolean mayAsk =
        !keyset.data().isEmpty() || keyset.definition().policy().destroyAfter() != null;
    Runnable postponed = mayAsk ? inTheBackground(keyset) : keyset::takePostponedSteps;
    Runnable askDatabases =
        () -> {
          if (keyset.hasPostponedSteps()) {
            postponed.run();
          }
        };
    afterStartup.addAll(List.of(keyset.data()::follow, askDatabases));
    Following keys = onDemand("Keyset " + keyset.name(), keyset::refreshKeys, askDatabases);
    keyset.data().steps().refreshWith(keys::wake);
    shareUsage(keyset, keys);
    return keys;
  }

  /** Only the shared counter shows that earlier processes have reached the key's usage limit. */
  private void shareUsage(KeysetOwner keyset, Following keys) {
    UsageSharing sharing = new UsageSharing(keyset.usage());
    AtomicBoolean isFirst = new AtomicBoolean(true);
    repeat(
        "Usage of keyset " + keyset.name(),
        Pacing.SHORTEST,
        () -> {
          boolean mayBecomeDue = isFirst.getAndSet(false) && !keyset.isRotationDue();
          Duration next = sharing.get();
          if (mayBecomeDue && keyset.isRotationDue()) {
            keys.wake();
          }
          return next;
        },
        keyset::beforeExit);
  }

  private Runnable inTheBackground(KeysetOwner keyset) {
    Following data = onDemand("Data of keyset " + keyset.name(), keyset::takePostponedSteps);
    Following count = onDemand("Count of keyset " + keyset.name(), keyset.data()::count);
    keyset
        .data()
        .countWith(
            () -> {
              CompletableFuture<?> ignored = count.refresh();
            });
    return () -> {
      CompletableFuture<?> ignored = data.refresh();
    };
  }

  /** Tasks that run one after another, and only when they are asked to. */
  private Following onDemand(String description, Runnable... tasks) {
    return repeat(
        description,
        null,
        () -> {
          List.of(tasks).forEach(Runnable::run);
          return null;
        },
        () -> {});
  }

  /**
   * @param first how long to wait until the task runs for the first time; null if it only runs when
   *     asked
   * @param task returns how long to wait until it runs again, or null
   */
  private Following repeat(
      String description,
      @Nullable Duration first,
      Supplier<@Nullable Duration> task,
      Runnable last) {
    Following following =
        followers.follow(
            new Followed() {
              @Override
              public String description() {
                return description;
              }

              @Override
              public Step step() {
                return new Step(task.get(), true);
              }
            });
    running.put(following, last);
    following.start(first);
    return following;
  }

  public synchronized void stop() {
    started = false;
    CompletableFuture<?>[] last =
        running.entrySet().stream()
            .map(each -> each.getKey().stop(each.getValue()))
            .toArray(CompletableFuture<?>[]::new);
    running.clear();
    try {
      CompletableFuture.allOf(last).get(usageTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException ex) {
      logger.debug(
          "Could not add the last uses of keys to the shared usage counter: {}",
          ex.getClass().getName());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    }
  }

  public synchronized boolean isRunning() {
    return started;
  }

  /** Shares uses immediately, at intervals, and in between if a crash could soon lose some. */
  final class UsageSharing implements Supplier<@Nullable Duration> {

    private final SharedUsage usage;
    private final Pacing pacing = new Pacing(random);
    private Duration left = Duration.ZERO;

    UsageSharing(SharedUsage usage) {
      this.usage = usage;
    }

    @Override
    public Duration get() {
      boolean due = left.compareTo(Duration.ZERO) <= 0;
      if (!(due ? usage.share() : usage.shareIfDue())) {
        return pacing.jittered(interval);
      }
      left = due ? pacing.jittered(usageInterval) : left.minus(USAGE_CHECK);
      return Collections.min(List.of(USAGE_CHECK, usageInterval));
    }
  }
}
