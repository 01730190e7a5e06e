package dev.latchkey.actuate;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.key.rotation.internal.KeysetProblems;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.internal.SecretProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the problems in status records, for an application that builds a descriptor or an endpoint
 * itself. The records have problems only as text, without their kinds.
 */
final class Attention {

  private static final ProblemKind REPORTED = ProblemKind.warning("reported");

  private Attention() {}

  static List<Problem> of(
      RotationStatus rotation,
      Map<String, SecretStatus> secrets,
      Map<String, CertificateDescriptor> certificates,
      Optional<String> storeProblem,
      List<String> lookupProblems) {
    List<Problem> problems = new ArrayList<>(reported(storeProblem.stream()));
    if (rotation instanceof ProblemSource source) {
      problems.addAll(source.problems());
    } else {
      rotation.keysets().values().forEach(each -> problems.addAll(ofKeyset(each)));
    }
    secrets.forEach(
        (name, each) ->
            problems.addAll(
                SecretProblems.of(
                    name,
                    null,
                    each.problem() == null
                        ? null
                        : SecretProblems.REFRESH_FAILED
                            .unlessWarnedBy(each.problem())
                            .reported(each.problem()),
                    each.stale())));
    certificates.forEach(
        (name, each) ->
            reported(each.problems().stream())
                .forEach(problem -> problems.add(problem.about(Subject.certificate(name)))));
    problems.addAll(reported(lookupProblems.stream()));
    return new ProblemList(List.<ProblemSource>of(() -> problems)).current();
  }

  private static List<Problem> ofKeyset(KeysetStatus keyset) {
    return KeysetProblems.of(
        keyset,
        reported(Stream.ofNullable(keyset.problem())),
        reported(keyset.dataProblems().stream()));
  }

  private static List<Problem> reported(Stream<String> texts) {
    return texts.map(REPORTED::reported).toList();
  }
}
