package dev.latchkey.reencryption;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.data.RunState;
import dev.latchkey.key.rotation.internal.data.RunState.Claim;
import dev.latchkey.key.rotation.internal.data.RunState.Phase;
import dev.latchkey.reencryption.JobStore.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the state, the status and the problems of a keyset's last run. Each method takes the
 * stored run and the work of this instance, either of which may be null, and sends no request.
 */
record RunReport(
    JobData data,
    RunPlanner planner,
    StepChecks checks,
    NextPass passes,
    RunUrgency urgency,
    LateWriters writers,
    OpenFailures failures) {

  private static final ProblemKind DECRYPTION_WAITING = ProblemKind.warning("decryption-waiting");

  RunState state(@Nullable Stored stored, @Nullable ReencryptionWork work) {
    if (stored == null) {
      return new RunState(
          Phase.NONE, Claim.NONE, isDue(null, Duration.ZERO), List.of(), null, null);
    }
    JobState last = last(stored, work);
    return new RunState(
        last.phase(),
        work != null ? Claim.HERE : last.claim(stored.age()),
        isDue(last, stored.age()),
        last.decrypts(),
        urgency.reasonToIgnoreRate(last).orElse(null),
        writers
            .endOfWait(last)
            .map(end -> Duration.between(passes.clock().instant(), end))
            .orElse(null));
  }

  private boolean isDue(@Nullable JobState last, Duration age) {
    return (last == null || last.progress().complete())
        ? !checks.forbidsRuns() && passes.requester(last, age).isPresent()
        : last.phase() == Phase.BETWEEN_PASSES && writers.reasonToWait(last).isEmpty();
  }

  /** The last run. A full disk that interrupts it can also keep the store from recording that. */
  private static JobState last(Stored stored, @Nullable ReencryptionWork work) {
    return work != null && work.hasEnded() && work.progress().problem() != null
        ? stored.state().with(work.progress())
        : stored.state();
  }

  /** The status with the live progress. Meters ask for it, so it plans nothing. */
  KeysetStatus.@Nullable Reencryption status(
      @Nullable Stored stored, @Nullable ReencryptionWork work) {
    if (stored == null) {
      return null;
    }
    JobProgress progress = work == null ? null : work.progress();
    // only the report of the end establishes that nothing is left out
    JobState state =
        progress == null || progress.complete() ? stored.state() : stored.state().with(progress);
    JobState.Scope scope = state.scope();
    return writers
        .reasonToWait(state)
        .map(reason -> state.with(state.progress().interrupted(reason)))
        .orElse(state)
        .status(
            planner.skipped(state),
            (!state.decryptsData() && planner.precedesRotation(state))
                || (scope != null && data.encryptsAnyOf(scope.plain())),
            urgency.rateOf(last(stored, work)));
  }

  /**
   * The problems of the rows, and then those of the last run. No state of a run hides the rows that
   * depend on it.
   *
   * @param isRead whether the store was asked for the last run
   */
  List<Problem> problems(@Nullable Stored stored, @Nullable ReencryptionWork work, boolean isRead) {
    JobState last = stored == null ? null : last(stored, work);
    boolean advances = state(stored, work).advances();
    List<Problem> problems = new ArrayList<>();
    if (last != null) {
      writers.attention(last).ifPresent(problems::add);
    }
    if (problems.isEmpty()) {
      urgency
          .unguarded(last)
          .forEach(it -> problems.add(advances ? UnguardedRows.duringRun(it) : it));
    }
    if (problems.isEmpty() && isRead) {
      planner
          .outdatedIndex(last)
          .map(it -> urgency.isUncounted(last) ? it.risking(UnguardedRows.RISK) : it)
          .ifPresent(problems::add);
    }
    if (last == null) {
      return problems;
    }
    if (last.isPaused()) {
      Problem paused = RunPlanner.paused(last);
      for (String risk : urgency.risks(last)) {
        paused = paused.risking(risk);
      }
      problems.add(paused);
    }
    boolean knowsModes = !data.all().isEmpty();
    if (knowsModes && !last.progress().complete() && !data.plain().containsAll(last.decrypts())) {
      problems.add(
          DECRYPTION_WAITING
              .of(
                  "the decryption of the %s needs an instance with Plaintext.WRITE",
                  String.join(", ", last.decrypts()))
              .act(
                  "Start such an instance. To cancel the decryption instead, stop such instances and %s.",
                  Request.reencrypt()));
    } else if (!last.isPaused()) {
      planner.attention(last).ifPresent(problems::add);
    }
    problems.addAll(failures.attention(last));
    return problems;
  }
}
