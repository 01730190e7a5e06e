package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.store.Connection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;

/** What an operator has to do so that the store and the sources of rotating secrets stay usable. */
record StoreProblems(
    RotationStatus rotation,
    RotatingSecrets secrets,
    RotatingCertificates certificates,
    ObjectProvider<Backend> backend)
    implements ProblemSource {

  static final ProblemKind STORE = ProblemKind.warning("store");

  private static final ProblemKind CALL_OVERDUE = ProblemKind.warning("call-overdue");

  @Override
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    Set<SecretSource> sources = new LinkedHashSet<>();
    if (rotation.store().isPresent() || !certificates.status().isEmpty()) {
      Backend opened = backend.getObject();
      opened.connections().problem().map(CALL_OVERDUE::described).ifPresent(problems::add);
      for (Connection each : opened.connections().all()) {
        if (each instanceof ProblemSource source) {
          problems.addAll(source.problems());
        }
      }
      sources.add(opened.secrets());
    }
    secrets
        .status()
        .values()
        .forEach(each -> sources.add(secrets.source(each.reference().prefix())));
    sources.forEach(each -> each.problem().map(STORE::failureOfStore).ifPresent(problems::add));
    return problems;
  }

  /** The text of health's detail {@code storeProblem}. */
  Optional<String> first() {
    return problems().stream().findFirst().map(Problem::text);
  }
}
