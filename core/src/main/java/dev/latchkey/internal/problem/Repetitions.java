package dev.latchkey.internal.problem;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Leaves one entry for a cause that several sources notice. */
final class Repetitions {

  private Repetitions() {}

  /** Of equal texts, the first stays: each source also reports a call that is overdue. */
  static List<Problem> removedFrom(List<Problem> problems) {
    Set<String> seen = new HashSet<>();
    return problems.stream()
        .filter(each -> seen.add(each.severity() + each.asText()))
        .filter(each -> problems.stream().noneMatch(other -> explains(other, each)))
        .toList();
  }

  /** Whether a problem, such as one that names rows, already asks to get an unusable key back. */
  private static boolean explains(Problem other, Problem unusable) {
    return unusable.kind().equals(ProblemKind.KEY_UNUSABLE)
        && !other.kind().equals(unusable.kind())
        && other.severity() == Severity.CRITICAL
        && Objects.equals(other.subject(), unusable.subject())
        && requestsForKeys(unusable).anyMatch(requestsForKeys(other).toList()::contains);
  }

  private static Stream<String> requestsForKeys(Problem problem) {
    Remedy remedy = problem.remedy();
    return Stream.concat(remedy.text().all(Request.class), remedy.requests().stream())
        .filter(each -> !each.equals(Request.reencrypt()))
        .map(Request::body);
  }
}
