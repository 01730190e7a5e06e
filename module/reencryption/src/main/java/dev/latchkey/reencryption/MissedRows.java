package dev.latchkey.reencryption;

import dev.latchkey.internal.Backoff;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a run is due because searches miss rows without an index, as after an older
 * version has saved some. It goes by the last probes and counts, and sends no query.
 */
final class MissedRows {

  private static final String REQUESTER = "Latchkey, for rows without an index";

  /** The least pause after a run that changed nothing. So long a calm also ends the backoff. */
  private static final Duration REST = Duration.ofHours(1);

  private static final Duration LONGEST_PAUSE = Duration.ofHours(6);

  private final String keyset;
  private final List<ColumnCounter> counters;
  private final OpenFailures failures;
  private final Duration interval;
  private volatile int repeats;
  private volatile Instant calmFrom = Instant.MIN;

  /**
   * Creates the planner of one keyset.
   *
   * @param interval the pause after the first such run, which doubles with each further one
   */
  MissedRows(
      String keyset, List<ColumnCounter> counters, OpenFailures failures, Duration interval) {
    this.keyset = keyset;
    this.counters = counters;
    this.failures = failures;
    this.interval = interval;
  }

  /** Returns whether a run has no other reason than missed rows. */
  static boolean hasRequested(JobState run) {
    return run.by().equals(REQUESTER);
  }

  /**
   * Returns the requester of a run that is due now. Rows that a run has failed on start none.
   *
   * @param last the last run, which has ended; null if there was none
   * @param age time since it ended
   */
  Optional<String> due(@Nullable JobState last, Duration age) {
    boolean missesRows =
        counters.stream()
            .flatMap(each -> each.missedRows(keyset).entrySet().stream())
            .anyMatch(index -> index.getValue() > failedIn(index.getKey(), last));
    return missesRows && (last == null || age.abs().compareTo(pauseAfter(last)) >= 0)
        ? Optional.of(REQUESTER)
        : Optional.empty();
  }

  private long failedIn(String index, @Nullable JobState last) {
    return last == null
        ? 0
        : failures.of(last).stream()
            .filter(column -> column.name().equals(index))
            .mapToLong(DataProgress::failed)
            .sum();
  }

  /** Notes that a run has ended, on any instance. */
  void completed(JobState run, Instant now) {
    repeats = hasRequested(run) && run.startedAt().isBefore(calmFrom) ? repeats + 1 : 0;
    calmFrom = hasRequested(run) ? now.plus(pauseAfter(run)).plus(REST) : Instant.MIN;
  }

  /** A writer that keeps saving rows without an index must not keep the database busy. */
  private Duration pauseAfter(JobState last) {
    if (!hasRequested(last)) {
      return Duration.ZERO;
    }
    JobProgress progress = last.progress();
    boolean isFutile = progress.reencrypted() == 0 && progress.failed() == 0;
    return Backoff.doubled(isFutile ? REST : interval, repeats, LONGEST_PAUSE);
  }
}
