package dev.latchkey.secret.rotating.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.SecretValue.Kind;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RejectedLoginsTests {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final String POOL = "the pool";
  private static final String REPLICA = "the replica";

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final FakeSecretSource source = new FakeSecretSource(clock);
  private final SecretFollower follower =
      new SecretFollower(
          new RotatingSecretDefinition(
              "db", SecretReference.parsePath("vault@kv/payments"), Duration.ofSeconds(30), null),
          () -> source,
          Duration.ofMinutes(1),
          Duration.ofMinutes(1),
          clock,
          new Random(1),
          new SecretEvents("db", event -> {}));
  private final LiveSecret secret = follower.live();

  private void open(Kind kind) {
    switch (kind) {
      case KV -> source.holds("canary", 1);
      case STATIC_ROLE -> source.holdsStatic("canary", Duration.ofDays(1));
      case LEASE -> source.leasing(Duration.ofHours(8), Duration.ofDays(7));
    }
    follower.open();
  }

  /** Returns how long until the next step. */
  private Duration reject(String client) {
    secret.reject(secret.current(), client, Duration.ZERO);
    return Objects.requireNonNull(follower.refresh().next());
  }

  private void accept(String client) {
    secret.accept(secret.current(), client);
  }

  private void rejectForSeconds(int seconds) {
    for (int i = 0; i < seconds; i++) {
      reject(POOL);
      clock.advance(SECOND);
    }
  }

  private long leases() {
    return source.requests.stream().filter("read"::equals).count();
  }

  @Test
  void replacesALeaseImmediatelyWhenTheServerHasLostItsUser() {
    open(Kind.LEASE);
    accept(POOL);

    reject(POOL);
    clock.advance(Duration.ofMinutes(1));

    assertThat(secret.get("username")).isEqualTo("user2");
    assertThat(follower.status().problem()).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replacesARejectedLeaseThatCannotBeRenewed(boolean isOutage) {
    open(Kind.LEASE);
    accept(POOL);
    source.renewFailure =
        isOutage
            ? new StoreUnavailableException("status 500", "Wait.")
            : new LatchkeyException("the role does not exist", "Create it.");

    rejectForSeconds(1);
    assertThat(leases()).isEqualTo(2);

    rejectForSeconds(60);
    assertThat(leases()).isEqualTo(5);
  }

  @Test
  void blamesTheOutageInsteadOfTheRoleOnceTheLeaseHasExpired() {
    open(Kind.LEASE);
    ProblemList problems =
        new ProblemList(List.<ProblemSource>of(follower::problems), UnaryOperator.identity());
    source.isCutOff();
    rejectForSeconds(3);
    assertThat(problems.current())
        .map(Problem::asText)
        .satisfiesExactly(
            it -> assertThat(it).contains("Check that the role").doesNotContain("expired"),
            it ->
                assertThat(it)
                    .contains(
                        "The lease of secret db expires at 1 Jan 2026 08:00 UTC",
                        "restarts should wait"));

    clock.advance(Duration.ofHours(8));
    rejectForSeconds(3);
    assertThat(problems.current())
        .map(Problem::asText)
        .satisfiesExactly(
            it ->
                assertThat(it)
                    .contains("its lease expired at 1 Jan 2026 08:00 UTC", POOL, "store is down")
                    .doesNotContain("role"),
            it ->
                assertThat(it).contains("The lease of secret db expired at 1 Jan 2026 08:00 UTC"));

    source.isBack();
    follower.step();
    assertThat(problems.current()).isEmpty();
  }

  @Test
  void doesNotAskForGrantsOnceTheLeaseHasExpired() {
    open(Kind.LEASE);
    clock.advance(Duration.ofHours(9));

    secret.lacksPrivileges(secret.current());

    assertThat(follower.status().problem())
        .contains("its lease expired at")
        .doesNotContain("Grant");
  }

  @Test
  void takesFewLeasesWhileTheServerRejectsEveryUser() {
    open(Kind.LEASE);

    rejectForSeconds(60);
    assertThat(leases()).isEqualTo(4);

    rejectForSeconds(3540);
    assertThat(leases()).isEqualTo(16);
  }

  @Test
  void takesFewLeasesWhileOneNodeAcceptsWhatAnotherRejects() {
    open(Kind.LEASE);

    for (int second = 0; second < 3600; second++) {
      accept(POOL);
      rejectForSeconds(1);
    }

    assertThat(leases()).isLessThan(25);
  }

  @Test
  void replacesALeaseAfterTheBackoffWithoutAnotherRejection() {
    open(Kind.LEASE);

    Duration next = reject(POOL);
    assertThat(leases()).isEqualTo(1);
    assertThat(next).isLessThan(SECOND.multipliedBy(2));
    clock.advance(next);
    follower.step();

    assertThat(leases()).isEqualTo(2);
  }

  @Test
  void keepsANewLeaseWhenItsUserReachesTheReplicaLate() {
    open(Kind.LEASE);

    Duration next = reject(REPLICA);
    accept(REPLICA);
    clock.advance(next);
    follower.step();

    assertThat(leases()).isEqualTo(1);
  }

  @Test
  void givesTheUserOfARotationTwentySecondsAlthoughAnotherClientLogsIn() {
    open(Kind.LEASE);
    follower.rotate();
    accept("the primary");

    rejectForSeconds(20);
    assertThat(leases()).isEqualTo(2);

    rejectForSeconds(1);
    assertThat(leases()).isEqualTo(3);
  }

  @Test
  void replacesTheUserOfARotationImmediatelyWhenItHasWorked() {
    open(Kind.LEASE);
    follower.rotate();
    accept(POOL);

    reject(POOL);

    assertThat(leases()).isEqualTo(3);
  }

  @Test
  void offersTheOldestLeaseAsAFallbackUntilShortlyBeforeItIsRevoked() {
    open(Kind.LEASE);
    SecretValue first = secret.current();
    follower.rotate();
    SecretValue second = secret.current();
    clock.advance(Duration.ofSeconds(27));
    follower.rotate();
    assertThat(secret.fallback()).containsSame(first);

    clock.advance(SECOND);
    assertThat(secret.fallback()).containsSame(second);
    clock.advance(Duration.ofSeconds(27));
    assertThat(secret.fallback()).isEmpty();
  }

  @Test
  void offersNoFallbackWhenTheServerHasLostTheUser() {
    open(Kind.LEASE);
    accept(POOL);

    reject(POOL);

    assertThat(secret.previous()).isPresent();
    assertThat(secret.fallback()).isEmpty();
  }

  @Test
  void offersNoFallbackForAFixedPassword() {
    open(Kind.KV);
    source.holds("wrong", 2);

    follower.step();

    assertThat(secret.previous()).isPresent();
    assertThat(secret.fallback()).isEmpty();
  }

  @Test
  void replacesALeaseImmediatelyAgainAfterTheServerHasRecovered() {
    open(Kind.LEASE);
    rejectForSeconds(600);
    accept(POOL);
    clock.advance(Duration.ofMinutes(1));
    long before = leases();

    reject(POOL);
    accept(POOL);
    clock.advance(SECOND);
    reject(POOL);

    assertThat(leases()).isEqualTo(before + 2);
  }

  @Test
  void triesAgainWhenTheStoreWasDownAtTheRejection() {
    open(Kind.LEASE);
    accept(POOL);
    source.isCutOff();
    rejectForSeconds(2);
    assertThat(follower.status().problem()).contains("rejects the logins", "store is down");

    source.isBack();
    follower.step();

    assertThat(secret.get("username")).isEqualTo("user2");
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void reportsRejectionsUntilThatClientLogsIn(Kind kind) {
    open(kind);

    rejectForSeconds(30);
    accept(REPLICA);
    clock.advance(Duration.ofMinutes(10));
    follower.step();

    assertThat(follower.status().problem())
        .startsWith(
            "the server rejects the logins of the pool with the credentials from vault@kv/payments. ")
        .doesNotContain("canary");
    accept(POOL);
    assertThat(follower.status().problem()).isNull();
  }

  @Test
  void reportsNoRejectionOnceTheStoreHasANewerValue() {
    open(Kind.KV);
    SecretValue first = secret.current();
    rejectForSeconds(5);

    source.holds("corrected", 2);
    follower.step();
    secret.reject(first, POOL, Duration.ZERO);

    assertThat(follower.status().problem()).isNull();
  }

  @Test
  void reportsRejectionsWhenTheSubstituteIsRejectedToo() {
    open(Kind.KV);
    source.holds(SecretValue.keyValue("kv/payments", Map.of("password", "pending"), 2));
    source.instead = SecretValue.keyValue("kv/payments", Map.of("password", "current"), 3);
    follower.step();
    reject(POOL);
    source.holds(source.instead);

    rejectForSeconds(2);

    assertThat(follower.status().problem()).contains("rejects the logins");
  }

  @Test
  void forgetsRejectionsOfACallerThatReportsNoSuccess() {
    open(Kind.KV);
    for (int i = 0; i < 2; i++) {
      secret.reject(secret.current(), Duration.ZERO);
      follower.refresh();
      clock.advance(SECOND);
    }
    assertThat(follower.status().problem()).contains("rejects the logins of a client");

    clock.advance(Duration.ofMinutes(1));

    assertThat(follower.status().problem()).isNull();
  }
}
