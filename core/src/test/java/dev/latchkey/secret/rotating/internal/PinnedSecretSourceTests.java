package dev.latchkey.secret.rotating.internal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.Purpose;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PinnedSecretSourceTests {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final MutableClock clock = new MutableClock(START);
  private final FakeSecretSource source =
      new FakeSecretSource(clock).leasing(Duration.ofMinutes(1), Duration.ofMinutes(3));
  private final Followers followers = new Followers(clock);
  private final PinnedSecretSource pinned = new PinnedSecretSource(source, followers, clock);

  @AfterEach
  void stop() {
    followers.close();
  }

  @Test
  void reportsOnceThatALeaseExpiresWithItsLogin() {
    pinned.read("database/creds/orders", null).orElseThrow();
    Logger logger = (Logger) LoggerFactory.getLogger(PinnedSecretSource.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);

    source.loginChanges(START.plusSeconds(30));
    source.loginChanges(START.plusSeconds(90));

    logger.detachAppender(log);
    assertThat(log.list).isEmpty();
    assertThat(pinned.endings().values())
        .singleElement()
        .asString()
        .contains("expires with the token that obtained it, at 1 Jan 2026 00:00 UTC");
  }

  private PinnedLease lease() {
    return PinnedLease.follow(
        "database/creds/orders",
        source.read("database/creds/orders", null).orElseThrow().lease().orElseThrow(),
        clock.instant(),
        (SecretSource) source,
        followers,
        clock);
  }

  @Test
  void revokesAllLeasesWhenItIsClosed() {
    pinned.read("database/creds/one", null);
    pinned.read("database/creds/other", null);

    pinned.close();

    assertThat(source.leases).isEmpty();
  }

  @Test
  void revokesALeaseThatWasGrantedWhileItWasClosed() {
    source.reading = pinned::close;

    pinned.read("database/creds/orders", null);

    await().until(source.leases::isEmpty);
    assertThat(source.requests).containsExactly("read", "revoke lease1");
  }

  @Test
  void followsNothingWhenAValueHasNoLease() {
    source.holdsStatic("v1", Duration.ofSeconds(1));

    pinned.read("database/static-creds/orders", null);
    pinned.close();

    assertThat(source.requests).containsExactly("read");
  }

  @Test
  void renewsALeaseAndNeverReplacesIt() {
    PinnedLease lease = lease();

    Duration next = Duration.ofSeconds(15);
    while (next != null) {
      clock.advance(next);
      next = lease.step().next();
    }

    assertThat(source.requests).startsWith("read", "renew 60", "renew 60");
    assertThat(source.requests.stream().filter("read"::equals)).hasSize(1);
    assertThat(source.leases).containsValue(START.plus(Duration.ofMinutes(3)));
  }

  @Test
  void renewsAgainWhenTheStoreRecoversBeforeTheLeaseExpires() {
    PinnedLease lease = lease();
    clock.advance(Duration.ofSeconds(15));
    source.isCutOff();
    assertThat(lease.step().next()).isLessThan(Duration.ofSeconds(1));

    source.isBack();

    assertThat(lease.step().next()).isEqualTo(Duration.ofSeconds(15));
  }

  @Test
  void stopsWhenALeaseExpiredWhileTheStoreWasDown() {
    PinnedLease lease = lease();
    clock.advance(Duration.ofMinutes(2));
    source.renewFailure = new StoreUnavailableException("the test's store is down", "Start it");

    assertThat(lease.step().next()).isNull();
  }

  @Test
  void reportsAnOutageUntilTheLeaseIsRenewed() {
    PinnedLease lease = lease();
    source.isCutOff();
    lease.step();
    assertThat(lease.ending().orElseThrow()).contains("expires at 1 Jan 2026 00:01 UTC unless");
    assertThat(lease.outage().orElseThrow().expiry().at()).isEqualTo(START.plusSeconds(60));

    source.isBack();
    lease.step();

    assertThat(lease.ending()).isEmpty();
    assertThat(lease.outage()).isEmpty();
  }

  @Test
  void reportsALeaseThatCannotBeRenewedInItsLastThird() {
    Lease fixed = new Lease("fixed", Duration.ofHours(3), false);
    PinnedLease lease = PinnedLease.follow("aws/sts/app", fixed, START, source, followers, clock);
    clock.advance(Duration.ofMinutes(119));
    assertThat(lease.ending()).isEmpty();

    clock.advance(Duration.ofMinutes(1));

    assertThat(lease.ending()).contains("its lease expires at 1 Jan 2026 03:00 UTC");
  }

  @Test
  void reportsAStaticRoleOnceItsPasswordRotatesUnlessItIsFollowed() {
    PinnedSecretSource followed =
        new PinnedSecretSource(source, followers, clock, true, Purpose.SERVICE);
    source.holdsStatic("v1", Duration.ofHours(1));
    pinned.read("database/static-creds/orders", null);
    followed.read("database/static-creds/orders", null);
    assertThat(pinned.endings()).isEmpty();

    clock.advance(Duration.ofHours(1));

    assertThat(pinned.endings().values())
        .containsExactly("the store rotates its password, first at 1 Jan 2026 01:00 UTC");
    assertThat(followed.endings()).isEmpty();
  }

  @Test
  void renewsAgainWhenTheStoreRefusedARenewalForAWhile() {
    PinnedLease lease = lease();
    clock.advance(Duration.ofSeconds(15));
    source.renewFailure = new LatchkeyException("status 400, connection refused", "Check it");
    while (clock.instant().isBefore(START.plusSeconds(24))) {
      clock.advance(requireNonNull(lease.step().next()));
    }
    assertThat(lease.ending().orElseThrow())
        .endsWith("00:01 UTC unless a renewal succeeds by then: status 400, connection refused");
    assertThat(lease.refusal()).isPresent();

    source.renewFailure = null;

    assertThat(lease.step().next()).isEqualTo(Duration.ofSeconds(15));
    assertThat(source.leases).containsValue(clock.instant().plusSeconds(60));
    assertThat(lease.ending()).isEmpty();
    assertThat(lease.refusal()).isEmpty();
  }

  @Test
  void retriesARefusedRenewalWithBackoffUntilTheLeaseEnds() {
    PinnedLease lease = lease();
    source.renewFailure = new LatchkeyException("permission denied", "Allow it");

    for (Duration next = Duration.ofSeconds(15); next != null; next = lease.step().next()) {
      clock.advance(next);
    }

    assertThat(clock.instant()).isBetween(START.plusSeconds(60), START.plusSeconds(61));
    assertThat(source.requests).hasSizeBetween(8, 30);
    assertThat(lease.ending())
        .contains("its lease expired, because it could not be renewed: permission denied");
    assertThat(lease.refusal()).isEmpty();
  }

  @Test
  void stopsWhenTheStoreSaysThatTheLeaseIsGone() {
    PinnedLease lease = lease();
    source.leases.clear();

    assertThat(lease.step().next()).isNull();
    assertThat(lease.ending()).contains("its lease cannot be renewed: the lease no longer exists");
  }

  /** Waits for the real timer, which looks at the clock twice a minute. */
  @Test
  @Tag("thorough")
  void noticesWithinAMinuteThatTheMachineHasSleptPastTheEndOfALease() {
    source.leasing(Duration.ofHours(8), Duration.ofHours(24));
    pinned.read("database/creds/orders", null);

    clock.advance(Duration.ofHours(9));

    await().atMost(Duration.ofMinutes(1)).until(() -> !pinned.endings().isEmpty());
    assertThat(source.requests).containsExactly("read", "renew 28800");
  }
}
