package dev.latchkey.fields.count.internal;

import dev.latchkey.follow.internal.Following;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.count.RegisteredColumn;
import dev.latchkey.reencryption.internal.sql.Column;
import dev.latchkey.reencryption.internal.sql.IndexProbe;
import dev.latchkey.reencryption.internal.sql.RowGroups;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether one blind index covers enough ciphertexts to be searched. The count finds every
 * gap in the end. A short probe finds a new index before the first search, and notices soon when a
 * gap has been filled.
 */
final class IndexCoverage {

  private static final Logger logger = LoggerFactory.getLogger(IndexCoverage.class);

  /** How long a probe may take. A table that has to be read whole is left to the count. */
  static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);

  /**
   * The ciphertexts of one tenant that a search would miss.
   *
   * @param blocksSearches false for stray rows, which hurt only themselves
   */
  record Gap(Column<?> place, SomeRows rows, boolean blocksSearches) {}

  private final RegisteredColumn index;

  private final KeysetRegistry registry;

  private final Executor background;

  private final Clock clock;

  private final Map<Optional<String>, Gap> gaps = new ConcurrentHashMap<>();

  private final Set<String> seenTenants = ConcurrentHashMap.newKeySet();

  private final AtomicBoolean isProbingAgain = new AtomicBoolean();

  private final AtomicLong runs = new AtomicLong();

  private volatile Instant nextProbe = Instant.MIN;

  IndexCoverage(RegisteredColumn index, KeysetRegistry registry, Executor background, Clock clock) {
    this.index = index;
    this.registry = registry;
    this.background = background;
    this.clock = clock;
  }

  RegisteredColumn index() {
    return index;
  }

  UsableKeys keys() {
    return UsableKeys.of(List.of(index.reencryptor()), registry);
  }

  List<Gap> gaps() {
    return gaps.values().stream().sorted(Comparator.comparing(gap -> gap.place().what())).toList();
  }

  /**
   * Whether searches would miss more than stray rows. Sends no query on this thread.
   *
   * @param tenant null if it is unknown whose rows are searched
   */
  boolean blocksSearches(@Nullable String tenant) {
    if (tenant != null && seenTenants.add(tenant)) {
      Column<?> direct = index.direct();
      Route route = new Route(direct.route().dataSource(), tenant, Runnable::run, null, false);
      // nothing could look earlier at a tenant that is not declared
      Following.await(PROBE_TIMEOUT, Stream.of(probeSoon(() -> List.of(direct.on(route)))));
    }
    if (gaps.isEmpty()) {
      return false;
    }
    Stream<Gap> searched =
        tenant == null ? gaps.values().stream() : Stream.ofNullable(gaps.get(Optional.of(tenant)));
    boolean isBlocked = searched.anyMatch(Gap::blocksSearches);
    if (isBlocked) {
      probeAgain();
    }
    return isBlocked;
  }

  /** Probes the rows of all declared tenants in the background. */
  CompletableFuture<@Nullable Void> probeAll() {
    return probeSoon(
        () -> index.parts().get().stream().<Column<?>>map(RegisteredColumn.Part::column).toList());
  }

  /** Another instance or the command may have filled the indexes. */
  private void probeAgain() {
    Instant start = clock.instant();
    if (start.isAfter(nextProbe) && isProbingAgain.compareAndSet(false, true)) {
      CompletableFuture<?> unused =
          probeSoon(() -> gaps().stream().<Column<?>>map(Gap::place).toList())
              .thenRun(
                  () -> {
                    Instant end = clock.instant();
                    nextProbe =
                        end.plus(LEAST_PAUSE)
                            .plus(CountSchedule.pauseAfter(Duration.between(start, end)));
                    isProbingAgain.set(false);
                  });
    }
  }

  private CompletableFuture<@Nullable Void> probeSoon(Supplier<List<Column<?>>> places) {
    return CompletableFuture.runAsync(
        () -> attempt(() -> places.get().forEach(place -> attempt(() -> probe(place)))),
        background);
  }

  /** The count reports a database that keeps failing. */
  private void attempt(Runnable probe) {
    try {
      probe.run();
    } catch (RuntimeException ex) {
      logger.debug("The {} are left to the count: {}", index.what(), ex.getClass().getName());
    }
  }

  private void probe(Column<?> place) {
    long run = runs.get();
    Set<Long> keys = keys().enabled();
    if (keys.isEmpty() || place.encoding().isText()) {
      return;
    }
    IndexProbe probe =
        new IndexProbe(RowGroups.of(place, Pass.FORMAT), keys, (int) PROBE_TIMEOUT.toSeconds());
    List<String> missed = probe.unindexed(SomeRows.NAMED + 1);
    long excused = excused(missed.size());
    if (excused > 0) {
      missed = probe.unindexed((int) Math.min(excused + SomeRows.NAMED + 1, Integer.MAX_VALUE));
    }
    long open = missed.size() - excused;
    long sound = open > 0 && open <= SomeRows.NAMED ? probe.indexed(SomeRows.NAMED).size() : 0;
    synchronized (this) {
      boolean isKnown = open > SomeRows.NAMED && isBlocked(place); // perhaps with its full size
      if (run == runs.get() && !isKnown) {
        judge(place, SomeRows.of(missed), sound, excused);
      }
    }
  }

  /** How many rows a run had to leave. They are reported as failed, and block no search. */
  long excused(long missed) {
    return missed == 0 ? 0 : index.failedRows().getAsLong();
  }

  /** Before a count has ended, only more rows than strays are certain. */
  synchronized void counted(Pass.Share share, long excused) {
    SomeRows missed = share.tally().unusable();
    if (share.hasEnded()
        || (missed.count() - excused > SomeRows.NAMED && !isBlocked(share.rows()))) {
      judge(share.rows(), missed, share.tally().sound(), excused);
    }
  }

  /** The last rows of a new index are not strays: searches wait for all of them. */
  private void judge(Column<?> place, SomeRows missed, long sound, long excused) {
    long open = missed.count() - excused;
    if (open <= 0) {
      gaps.remove(tenant(place));
    } else {
      boolean blocks = isBlocked(place) || !SomeRows.areStrays(open, sound);
      gaps.put(tenant(place), new Gap(place, missed, blocks));
    }
    tenant(place).ifPresent(seenTenants::add);
  }

  private boolean isBlocked(Column<?> place) {
    Gap gap = gaps.get(tenant(place));
    return gap != null && gap.blocksSearches();
  }

  private static Optional<String> tenant(Column<?> place) {
    return Optional.ofNullable(place.route().tenant());
  }

  /** A run has computed all indexes that it could, but only those of declared tenants. */
  synchronized void rewritten() {
    runs.incrementAndGet();
    gaps.keySet().forEach(tenant -> tenant.ifPresent(seenTenants::remove));
    gaps.clear();
  }
}
