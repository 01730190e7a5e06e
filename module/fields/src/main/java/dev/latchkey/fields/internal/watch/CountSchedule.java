package dev.latchkey.fields.internal.watch;

import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.Durations;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts one column after another in the background, on one connection at a time. Its pauses grow
 * with the time that the database needs, so that a large table takes longer instead of costing
 * more.
 */
final class CountSchedule implements Followed {

  /** How often the schedule checks, without a query, whether a count is due. */
  private static final Duration TICK = Duration.ofSeconds(1);

  /** How long the count may work without a pause, and on average in each interval. */
  private static final Duration BURST = Duration.ofSeconds(1);

  private static final Duration LONGEST_REST = Duration.ofDays(1);

  /** The last pass of a column. */
  private record Done(Instant at, Duration work) {}

  /** The pass in progress. */
  private record Running(WatchedColumn column, Pass pass, Duration work) {}

  private final List<WatchedColumn> columns;

  private final Predicate<WatchedColumn> isSuspect;

  private final Duration interval;

  private final Duration soonest;

  private final Clock clock;

  private final Map<WatchedColumn, Done> done = new HashMap<>();

  private final CompletableFuture<@Nullable Void> smallTablesCounted = new CompletableFuture<>();

  private @Nullable Running running;

  private Duration busy = Duration.ZERO;

  /**
   * Creates a schedule in which every column is due.
   *
   * @param columns may grow
   * @param isSuspect whether a column should be counted again soon
   * @param soonest the least time between two passes of such a column
   */
  CountSchedule(
      List<WatchedColumn> columns,
      Predicate<WatchedColumn> isSuspect,
      Duration interval,
      Duration soonest,
      Clock clock) {
    this.columns = columns;
    this.isSuspect = isSuspect;
    this.interval = interval;
    this.soonest = soonest;
    this.clock = clock;
  }

  /** Done when all columns are counted, or as soon as one needs several steps or a pause. */
  CompletableFuture<@Nullable Void> smallTablesCounted() {
    return smallTablesCounted;
  }

  @Override
  public String description() {
    return "Count of encrypted columns";
  }

  @Override
  public Step step() {
    Running now = running != null ? running : beginNext();
    if (now == null) {
      busy = Duration.ZERO;
      return pause(TICK);
    }
    Instant start = clock.instant();
    boolean hasEnded = now.column.advance(now.pass);
    Instant end = clock.instant();
    Duration work = end.isAfter(start) ? Duration.between(start, end) : Duration.ZERO;
    // the wait for a database that is down is not work
    Duration spent =
        now.pass.result().tally().equals(Tally.EMPTY) && now.pass.result().failure() != null
            ? Duration.ZERO
            : now.work.plus(work);
    running = hasEnded ? null : new Running(now.column, now.pass, spent);
    if (hasEnded) {
      done.put(now.column, new Done(end, spent));
    } else {
      smallTablesCounted.complete(null);
    }
    busy = busy.plus(work);
    return busy.compareTo(BURST) < 0
        ? new Step(Duration.ZERO, true)
        : pause(CountPauses.after(work));
  }

  private Step pause(Duration time) {
    smallTablesCounted.complete(null);
    return new Step(time, false);
  }

  private @Nullable Running beginNext() {
    Duration work = done.values().stream().map(Done::work).reduce(Duration.ZERO, Duration::plus);
    return columns.stream()
        .filter(column -> column.hasKeys() && isDue(column, work))
        .min(Comparator.comparing(this::lastCounted))
        .map(column -> new Running(column, column.begin(), Duration.ZERO))
        .orElse(null);
  }

  private Instant lastCounted(WatchedColumn column) {
    Done last = done.get(column);
    return last == null ? Instant.MIN : last.at;
  }

  /** The rest depends on the work for all columns, so that the bound holds for their sum. */
  private boolean isDue(WatchedColumn column, Duration work) {
    Done last = done.get(column);
    if (last == null || column.isOutdated()) {
      return true;
    }
    int failures = column.failures();
    Duration least =
        failures > 0 || isSuspect.test(column)
            ? Backoff.doubled(soonest, Math.max(0, failures - 1), interval)
            : interval;
    Duration earned = least.multipliedBy(work.toMillis()).dividedBy(BURST.toMillis());
    Duration rest = Collections.max(List.of(least, Collections.min(List.of(earned, LONGEST_REST))));
    return !Durations.isWithin(rest, last.at, clock.instant());
  }
}
