package dev.latchkey.autoconfigure.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.rotating.internal.PinnedSecretSource;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PinnedProblemsTests {

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Database database = new Database();

  @Test
  void asksForNoRestartWhileARefusedRenewalIsRetried() {
    try (Followers followers = new Followers(clock)) {
      PinnedSecretSource source = new PinnedSecretSource(database, followers, clock);
      source.read("database/creds/orders", null);

      List<Problem> problems =
          await().until(() -> PinnedProblems.of(source, List::of), all -> !all.isEmpty());

      assertThat(problems.get(0).asText())
          .contains("unless a renewal succeeds", "status 400", "Latchkey retries", "Check it.")
          .doesNotContain("Restart the application");
      database.isDown = false;
      await().until(() -> PinnedProblems.of(source, List::of).isEmpty());
    }
  }

  private static final class Database implements SecretSource {

    private volatile boolean isDown = true;

    @Override
    public String prefix() {
      return "vault";
    }

    @Override
    public String description() {
      return "the test's store";
    }

    @Override
    public Optional<SecretValue> read(String path, @Nullable String version) {
      Lease lease = new Lease("1", Duration.ofSeconds(1), true);
      return Optional.of(SecretValue.leased(path, Map.of("username", "user-1"), lease));
    }

    @Override
    public Lease renew(Lease lease, Duration increment) {
      if (isDown) {
        throw new LatchkeyException("status 400", "Check it.");
      }
      return lease;
    }
  }
}
