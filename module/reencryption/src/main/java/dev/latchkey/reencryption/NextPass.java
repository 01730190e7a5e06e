package dev.latchkey.reencryption;

import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.reencryption.JobStore.Stored;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides which {@link JobState} follows the stored one. {@link ReencryptionJob} writes it. */
record NextPass(
    DataReencryption.Keyset keys,
    JobData data,
    RunPlanner triggers,
    StepChecks checks,
    LateWriters writers,
    MissedRows missed,
    Duration heartbeat,
    Clock clock) {

  /** What there is to do without a request. */
  Optional<JobState> due(@Nullable Stored found) {
    if ((checks.awaitsProbe() || checks.forbidsRuns())
        && (found == null || found.state().progress().complete())) {
      return Optional.empty();
    }
    if (found == null) {
      return requester(null, Duration.ZERO).map(by -> JobState.requested(by, clock.instant()));
    }
    JobState last = found.state();
    if (!last.progress().complete()) {
      return last.isClaimable(found.age())
              && canWorkOn(last)
              && (writers.reasonToWait(last).isEmpty() || checks.isOutdated(last))
          ? Optional.of(resumed(last, found.age()))
          : Optional.empty();
    }
    return requester(last, found.age())
        .map(by -> requested(by, List.of(), last))
        .or(() -> rest(last));
  }

  /** A trigger that stops a run for missed rows must not hold up the run of a rotation. */
  private JobState resumed(JobState last, Duration age) {
    return MissedRows.hasRequested(last)
        ? requesterForKeys(last, age).map(last::takenOverBy).orElse(last)
        : last;
  }

  /** In whose name a run follows the last run, which has ended; empty if none is due. */
  Optional<String> requester(@Nullable JobState last, Duration age) {
    return requesterForKeys(last, age).or(() -> missed.due(last, age));
  }

  private Optional<String> requesterForKeys(@Nullable JobState last, Duration age) {
    return checks
        .due(last, age)
        .or(() -> triggers.due(last, age))
        .or(
            () ->
                last == null || checks.isPausing(last, age)
                    ? Optional.empty()
                    : triggers.dueAfterCount(last, age));
  }

  /** Whether the rows that a run has done need it again. */
  private boolean isOutdated(JobState job) {
    return triggers.precedesRotation(job) || checks.isOutdated(job);
  }

  /** Continues a re-encryption that has left out data which this instance has. */
  private Optional<JobState> rest(JobState last) {
    return Collections.disjoint(last.skipped(), keys.ownData())
        ? Optional.empty()
        : Optional.of(
            last.beginning(scope(isOutdated(last) ? null : last.skipped(), last.stage())));
  }

  /** A position says that all before it is done, which holds only for the same data and key. */
  JobState resumable(JobState state, @Nullable Stage lastStage) {
    JobState.Scope scope = state.scope();
    if (scope == null
        || (!state.decryptsData()
            && (!LateWriters.continues(state, data.digest(keys.ownData())) || isOutdated(state)))) {
      return state.beginning(scope(null, lastStage));
    }
    Position position = state.progress().position();
    return position != null && data.isAmbiguous(position) ? state.beginning(scope) : state;
  }

  private JobState.Scope scope(@Nullable List<String> skipped, @Nullable Stage lastStage) {
    Stage stage = checks.begin(lastStage, data.names());
    return new JobState.Scope(
        keys.metadata().active().id(),
        writers.marked(data.digest(keys.ownData())),
        skipped,
        data.plain(),
        stage);
  }

  JobState requested(String by, List<String> decrypts, @Nullable JobState last) {
    JobState next = JobState.requested(by, clock.instant()).following(last);
    return decrypts.isEmpty() ? next : next.decrypting(decrypts, last);
  }

  private boolean canWorkOn(JobState job) {
    return data.plain().containsAll(job.decrypts());
  }

  /** What to store when the work of this instance has come so far. */
  JobState reached(JobState state, JobProgress progress, ReencryptionWork running) {
    return StepChecks.noted(
        reached(state.filling(running.fills()), progress), running.wasOvertaken());
  }

  /**
   * If the keyset has rotated meanwhile, the first rows need it again: any instance starts over.
   */
  private JobState reached(JobState state, JobProgress progress) {
    if (!progress.complete() || state.decryptsData()) {
      return state.with(progress);
    }
    return isOutdated(state)
        ? state.claimedBy(null, heartbeat).beginning(scope(null, state.stage()))
        : writers
            .heldBack(state, progress)
            .map(state.claimedBy(null, heartbeat)::with)
            .orElseGet(() -> state.with(progress).lacking(keys.missingData()));
  }
}
