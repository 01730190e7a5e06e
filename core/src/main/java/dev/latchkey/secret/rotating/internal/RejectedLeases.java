package dev.latchkey.secret.rotating.internal;

import dev.latchkey.internal.Backoff;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.FallbackLogin;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Replaces a lease whose user a server rejects, which the store would still renew. A server that
 * has lost one user gets the next immediately. One that rejects every user costs leases after 4,
 * 16, 64 and 256 seconds, and then one in five minutes. The user of a regular rotation first gets
 * time to reach the replicas.
 */
final class RejectedLeases {

  /** A new user may not have reached a replica yet, and its successor would not have either. */
  private static final Duration FIRST = Duration.ofSeconds(1);

  /**
   * The first pause if a login was also accepted. If one node accepts a user and another rejects
   * it, leases still get rarer.
   */
  private static final Duration FIRST_IF_ACCEPTED = Duration.ofMillis(100);

  private static final Duration LONGEST = Duration.ofMinutes(5);

  /** Credentials that work this long without a rejection end the backoff. */
  private static final Duration RECOVERED = Duration.ofMinutes(1);

  private final LiveSecret live;
  private final Leases leases;
  private final Clock clock;
  private final SecretEvents events;
  private long doublings;
  private boolean isFromRotation;
  private Instant lastRejected = Instant.EPOCH;

  RejectedLeases(LiveSecret live, Leases leases, Clock clock, SecretEvents events) {
    this.live = live;
    this.leases = leases;
    this.clock = clock;
    this.events = events;
  }

  /** Called when a lease follows another one. */
  void rotated() {
    isFromRotation = true;
  }

  /** How long until the lease in use is replaced; empty unless a server rejects its user. */
  Optional<Duration> untilReplacement() {
    SecretValue inUse = live.held();
    return inUse == null || !(live.logins().rejects(inUse) || live.privileges().isDenied(inUse))
        ? Optional.empty()
        : leases.term().map(term -> remaining(term, wasAccepted(), clock.instant()));
  }

  boolean isReplacementDue() {
    return untilReplacement().filter(Duration::isZero).isPresent();
  }

  /**
   * @param read takes another lease; if it fails, the replacement stays due
   */
  void replace(Runnable read) {
    LeaseTerm rejected = leases.term().orElseThrow();
    int steps = wasAccepted() ? 1 : 2;
    boolean isRejected = live.logins().rejects(Objects.requireNonNull(live.held()));
    read.run();
    isFromRotation = false;
    doublings += steps;
    if (isRejected) {
      events.leaseRejected(rejected.lease());
    } else {
      events.leaseDenied(rejected.lease());
    }
  }

  private boolean wasAccepted() {
    return live.logins().wasAccepted(Objects.requireNonNull(live.held()));
  }

  private Duration remaining(LeaseTerm rejected, boolean wasAccepted, Instant now) {
    Duration age = age(rejected, now);
    if (hasRecovered(age, wasAccepted)
        && hasRecovered(Duration.between(lastRejected, now).abs(), wasAccepted)) {
      doublings = 0;
    }
    lastRejected = now;
    if (wasAccepted && doublings == 0) {
      return Duration.ZERO;
    }
    Duration pause = Backoff.doubled(wasAccepted ? FIRST_IF_ACCEPTED : FIRST, doublings, LONGEST);
    if (isFromRotation && !wasAccepted) {
      pause = Collections.max(List.of(pause, FallbackLogin.REPLICATION_TIME));
    }
    return pause.compareTo(age) > 0 ? pause.minus(age) : Duration.ZERO;
  }

  /**
   * Whether the backoff can end. If a client never reports a success, the only evidence is a lease
   * that outlasts the longest pause.
   */
  private static boolean hasRecovered(Duration quiet, boolean wasAccepted) {
    return quiet.compareTo(wasAccepted ? RECOVERED : LONGEST.multipliedBy(2)) >= 0;
  }

  /** Positive even if the clock was set back. */
  private static Duration age(LeaseTerm term, Instant now) {
    return Duration.between(term.takenAt(), now).abs();
  }
}
