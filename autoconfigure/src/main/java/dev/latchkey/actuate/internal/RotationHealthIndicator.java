package dev.latchkey.actuate.internal;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Health indicator for keysets, secrets and certificates. It stays {@code UP} with details during
 * an outage of the store: the application keeps working with the keys and secrets in memory, and a
 * restart would lose them.
 */
public final class RotationHealthIndicator extends AbstractHealthIndicator {

  /** Not a valid name of a keyset or a secret, unlike those of the other details. */
  private static final String STORE_PROBLEM = "storeProblem";

  /** Not a valid name either, as {@code attention} would be. */
  private static final String PROBLEMS = "requiresAttention";

  private final ProblemList problems;
  private final RotationStatus rotation;
  private final RotatingSecrets secrets;
  private final RotatingCertificates certificates;
  private final Supplier<Optional<String>> storeProblem;

  /**
   * @param storeProblem what an operator has to do so that the store stays available, if anything
   */
  public RotationHealthIndicator(
      RotationStatus rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      Supplier<Optional<String>> storeProblem,
      ProblemList problems) {
    super("Health check of keysets and secrets failed");
    this.problems = problems;
    this.rotation = rotation;
    this.secrets = secrets;
    this.certificates = certificates;
    this.storeProblem = storeProblem;
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    builder.up();
    List<Problem> current = problems.current();
    if (!current.isEmpty()) {
      builder.withDetail(PROBLEMS, current.stream().map(RotationHealthIndicator::detail).toList());
    }
    storeProblem.get().ifPresent(problem -> builder.withDetail(STORE_PROBLEM, problem));
    rotation.keysets().forEach((name, status) -> builder.withDetail(name, detail(status)));
    secrets.status().forEach((name, status) -> builder.withDetail(name, detail(status)));
    builder.withDetails(certificates.status());
  }

  private static Map<String, Object> detail(KeysetStatus status) {
    Map<String, Object> detail = new LinkedHashMap<>();
    detail.put("generation", status.generation());
    detail.put("freshness", RotationDescriptor.Freshness.of(status.freshness()));
    if (status.frozen()) {
      detail.put("frozen", true);
    }
    KeysetStatus.Signing signing = status.signing();
    if (signing != null) {
      detail.put("signing", signing.failing() ? "failing" : "ok");
    }
    if (status.problem() != null) {
      detail.put("problem", status.problem());
    }
    return detail;
  }

  private static Map<String, Object> detail(SecretStatus status) {
    Map<String, Object> detail = new LinkedHashMap<>();
    detail.put("version", status.version());
    detail.put("confirmed", status.confirmedAt().toString()); // Gson cannot write an Instant
    if (status.stale()) {
      detail.put("stale", true);
    }
    if (status.problem() != null) {
      detail.put("problem", status.problem());
    }
    return detail;
  }

  private static Map<String, Object> detail(Problem problem) {
    Map<String, Object> detail = new LinkedHashMap<>();
    detail.put("severity", problem.severity().text());
    detail.put("kind", problem.kind().name());
    detail.put("text", problem.asText());
    return detail;
  }
}
