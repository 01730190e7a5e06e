package dev.latchkey.reencryption;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.UnguardedRows;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the problems of a keyset's runs. No state of a run hides the rows that depend on it. */
record RunProblems(
    JobData data,
    RunPlanner planner,
    RunUrgency urgency,
    LateWriters writers,
    OpenFailures failures) {

  private static final ProblemKind DECRYPTION_WAITING = ProblemKind.warning("decryption-waiting");

  /**
   * The problems of the rows, and then those of the last run.
   *
   * @param isRead whether the store was asked for the last run
   * @param advances whether a run ends without an operator
   */
  List<Problem> of(@Nullable JobState last, boolean isRead, boolean advances) {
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
    if (!last.progress().complete() && !data.plain().containsAll(last.decrypts())) {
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
