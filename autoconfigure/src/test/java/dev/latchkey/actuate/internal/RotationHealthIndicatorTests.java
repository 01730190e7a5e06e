package dev.latchkey.actuate.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

class RotationHealthIndicatorTests {

  @Test
  void staysUpAndShowsWhatTheStoreNeeds() {
    Clock clock = Clock.systemUTC();
    try (Followers followers = new Followers(clock)) {
      RotatingSecrets secrets =
          new RotatingSecrets(
              List.of(),
              prefix -> new MemorySecretSource(),
              Duration.ofMinutes(1),
              followers,
              clock,
              event -> {});
      RotationService rotation =
          new RotationService(new KeysetRegistry(Map.of()), List.of(), () -> null);

      Health health =
          new RotationHealthIndicator(
                  rotation,
                  secrets,
                  RotatingCertificates.NONE,
                  () -> Optional.of("Replace the token"),
                  new ProblemList(List.of(rotation, secrets), UnaryOperator.identity()))
              .health();

      assertThat(health.getStatus()).isEqualTo(Status.UP);
      assertThat(health.getDetails())
          .containsExactly(Map.entry("storeProblem", "Replace the token"));
    }
  }
}
