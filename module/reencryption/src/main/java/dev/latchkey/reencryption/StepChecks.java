package dev.latchkey.reencryption;

import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.TimeText;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.column.RowCheck;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which runs a keyset with next columns needs, and whether the last run allows its next
 * step. A run computes both indexes of every row, so a check is a run that began after the wait of
 * the step and found nothing to change.
 */
final class StepChecks {

  private static final String MOVE = "nextColumn, to update the indexes";
  private static final String CHECK = "nextColumn, to check the indexes";

  /** One run moves a column, and another moves the rows of instances that lagged. */
  private static final int EXPECTED_REPAIRS = 2;

  /** How long a check allows the step, in addition to the time that instances need to notice it. */
  private static final Duration VALIDITY = Duration.ofMinutes(10);

  private static final Duration LONGEST_PAUSE = Duration.ofHours(6);

  private final DataReencryption.Keyset keyset;
  private final OpenFailures failures;
  private final Supplier<String> digest;
  private final Duration interval;
  private volatile RowCheck.@Nullable Due required;

  /**
   * Creates the checks of a keyset, initially with none required.
   *
   * @param digest identifies the data of this instance
   * @param interval how often an instance looks for work
   */
  StepChecks(
      DataReencryption.Keyset keyset,
      OpenFailures failures,
      Supplier<String> digest,
      Duration interval) {
    this.keyset = keyset;
    this.failures = failures;
    this.digest = digest;
    this.interval = interval;
  }

  /** Sets the check that a step waits for, and returns whether it is a new check. */
  boolean require(RowCheck.@Nullable Due check) {
    boolean isNew = check != null && !check.equals(required);
    required = check;
    return isNew;
  }

  private boolean isRequired(IndexKeys keys, @Nullable Instant since) {
    return since != null && new RowCheck.Due(keys, since).equals(required);
  }

  private List<String> indexes() {
    return keyset.pairs().stream().map(ColumnPair::what).toList();
  }

  private IndexKeys keys() {
    return IndexKeys.of(keyset.metadata());
  }

  /**
   * The stage of a run that begins now; null if no index has a next column.
   *
   * @param data the names of the data of this instance
   */
  @Nullable Stage begin(@Nullable Stage last, List<String> data) {
    List<String> own = indexes();
    Set<String> all = new TreeSet<>(last == null ? List.of() : last.indexes());
    data.forEach(all::remove);
    all.addAll(own);
    if (all.isEmpty()) {
      return null;
    }
    IndexKeys keys = keys();
    Instant since = last != null && last.indexes().containsAll(own) ? last.since() : null;
    int repairs = last != null && last.keys().equals(keys) ? last.repairs() : 0;
    return new Stage(keys, List.copyOf(all), since, isRequired(keys, since), repairs, null);
  }

  /** Whether a key has changed, or a next column was added, since a run began. */
  boolean isOutdated(JobState job) {
    Stage stage = job.stage();
    return stage == null
        ? !indexes().isEmpty()
        : !stage.keys().equals(keys()) || !stage.indexes().containsAll(indexes());
  }

  /**
   * Whether this instance has to restart the wait of the steps, because it still writes an index
   * without the next column that the last run had.
   */
  boolean contradicts(JobState last, Instant storeNow, List<String> data) {
    Stage stage = last.stage();
    return stage != null
        && stage.since() != null
        && !storeNow.isBefore(stage.since().plus(keyset.settlingTime().dividedBy(2)))
        && stage.indexes().stream().anyMatch(it -> data.contains(it) && !indexes().contains(it));
  }

  /**
   * Notes in its stage what a run has found.
   *
   * @param wasOvertaken whether a wrong row changed before the run could write it
   */
  static JobState noted(JobState job, boolean wasOvertaken) {
    Stage stage = job.stage();
    if (stage == null) {
      return job;
    }
    JobProgress progress = job.progress();
    if (progress.complete()) {
      int before =
          List.of(MOVE, CHECK, RunPlanner.LATE_ROWS).contains(job.by()) ? stage.repairs() : 0;
      stage = stage.withRepairs(wasOvertaken || hasFindings(progress) ? before + 1 : 0);
    }
    return job.staged(wasOvertaken || progress.problem() != null ? stage.withoutCheck() : stage);
  }

  private static boolean hasFindings(JobProgress progress) {
    return progress.reencrypted() > 0 || progress.failed() > 0;
  }

  /** Whether rows may be newer than the keys, so that only an operator may have them replaced. */
  boolean forbidsRuns() {
    return hasRowsOf(ColumnPair.Guard.UNKNOWN_KEYS);
  }

  /** Whether it is still unknown if the rows {@linkplain #forbidsRuns forbid runs}. */
  boolean awaitsProbe() {
    return hasRowsOf(ColumnPair.Guard.UNPROBED);
  }

  private boolean hasRowsOf(ColumnPair.Guard keys) {
    return keyset.pairs().stream().anyMatch(pair -> pair.guard() == keys);
  }

  /**
   * In whose name a run starts now; empty if none does.
   *
   * @param last the last run, which has ended; null if there was none
   * @param age time since it ended
   */
  Optional<String> due(@Nullable JobState last, Duration age) {
    if (indexes().isEmpty()) {
      return Optional.empty();
    }
    Stage stage = last == null ? null : last.stage();
    if (last == null || stage == null || isOutdated(last)) {
      return Optional.of(MOVE);
    }
    if (isPausing(last, age)) {
      return Optional.empty();
    }
    if (hasRowsOf(ColumnPair.Guard.OLDER_KEYS) && age.abs().compareTo(interval) >= 0) {
      return Optional.of(MOVE);
    }
    return isRequired(stage.keys(), stage.since()) && !hasPassed(last, stage, age)
        ? Optional.of(CHECK)
        : Optional.empty();
  }

  boolean isPausing(JobState last, Duration age) {
    Stage stage = last.stage();
    return stage != null && age.abs().compareTo(pauseAfter(last, stage)) < 0;
  }

  /** Rows that stay wrong, or become wrong again, must not keep the database busy. */
  private Duration pauseAfter(JobState last, Stage stage) {
    boolean isFutile =
        last.progress().failed() > 0
            ? !failures.of(last).isEmpty()
            : stage.repairs() > EXPECTED_REPAIRS;
    return isFutile
        ? Backoff.doubled(interval, Math.max(0, stage.repairs() - 1), LONGEST_PAUSE)
        : Duration.ZERO;
  }

  private boolean hasPassed(JobState last, Stage stage, Duration age) {
    return stage.check()
        && last.progress().complete()
        && !hasFindings(last.progress())
        && last.skipped().isEmpty()
        && LateWriters.continues(last, digest.get())
        && age.abs().compareTo(VALIDITY.plus(interval.multipliedBy(2))) <= 0;
  }

  /** Whether the last run, which was stored {@code age} ago, allows a step away from these keys. */
  RowCheck result(IndexKeys keys, JobState last, Duration age) {
    Stage stage = last.stage();
    Instant since = stage == null ? null : stage.since();
    if (stage == null || since == null || !stage.indexes().containsAll(indexes())) {
      return RowCheck.NOT_BEGUN;
    }
    if (last.isPaused()) {
      return RowCheck.needsRun(
          since, "an operator has paused the run that checks the rows", "Resume the run.");
    }
    if (!stage.keys().equals(keys)) {
      return RowCheck.pending(since, "a run has to move the rows to the current keys first");
    }
    return hasPassed(last, stage, age) ? RowCheck.passed(since) : objection(last, stage);
  }

  private RowCheck objection(JobState last, Stage stage) {
    Instant since = stage.since();
    JobProgress progress = last.progress();
    if (stage.restartedBy() != null) {
      return RowCheck.failed(
          since,
          "instance %s still had the index without nextColumn at %s, which restarted the wait"
              .formatted(stage.restartedBy(), TimeText.of(Objects.requireNonNull(since))),
          "Deploy nextColumn on all instances.");
    }
    if (progress.problem() != null) {
      return RowCheck.failed(
          since,
          "not all rows can be checked: " + progress.problem(),
          "Remove the cause. The run then resumes.");
    }
    List<DataProgress> failed = failures.of(last);
    if (!failed.isEmpty()) {
      return RowCheck.needsRun(
          since,
          "%s of the %s failed in the last run"
              .formatted(failed.get(0).failed(), failed.get(0).name()),
          "Fix the rows that the run names. If rows with different values collide in the next column, set that column to null in those rows.");
    }
    if (stage.repairs() > EXPECTED_REPAIRS) {
      return RowCheck.needsRun(
          since,
          "the last %s runs have each found wrong indexes".formatted(stage.repairs()),
          "Look for an instance without nextColumn or with outdated keys, and for SQL that does not write both columns.");
    }
    return RowCheck.pending(
        since,
        progress.complete()
            ? "a run has to check both indexes of every row first"
            : "a run is still computing both indexes of every row");
  }
}
