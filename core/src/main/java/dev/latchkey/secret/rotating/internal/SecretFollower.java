package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Pacing;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.secret.LeaseExpiredException;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.SecretValue.Kind;
import dev.latchkey.secret.internal.IssuedCredentials;
import dev.latchkey.secret.internal.MissingSecret;
import dev.latchkey.secret.rotating.internal.LiveSecret.Confirmation;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Follows one secret in its store: polls it, renews and replaces its leases, and starts using what
 * it finds.
 */
final class SecretFollower implements Followed {

  private final RotatingSecretDefinition definition;
  private final Supplier<SecretSource> source;
  private final SecretSchedule schedule;
  private final Clock clock;
  private final SecretEvents events;
  private final LiveSecret live;
  private final Leases leases;
  private final RejectedLeases rejected;
  private volatile boolean anotherLogin;
  private volatile Instant previousLoginEndsAt = Instant.MAX;
  private volatile @Nullable Thread reader;
  private volatile @Nullable SecretValue held;
  private boolean ownLogin;
  private boolean closed;

  SecretFollower(
      RotatingSecretDefinition definition,
      Supplier<SecretSource> source,
      Duration interval,
      Duration maxInterval,
      Clock clock,
      RandomGenerator random,
      SecretEvents events) {
    this.definition = definition;
    this.source = source;
    this.schedule = new SecretSchedule(interval, maxInterval, definition.maxAge(), random);
    this.clock = clock;
    this.events = events;
    this.leases = new Leases(source, events);
    this.live = new LiveSecret(definition, clock, events, leases);
    this.rejected = new RejectedLeases(live, leases, clock, events);
  }

  RotatingSecretDefinition definition() {
    return definition;
  }

  LiveSecret live() {
    return live;
  }

  @Override
  public String description() {
    return "Secret " + definition.name();
  }

  /**
   * Reads the secret for the first time.
   *
   * @return how long until the next step is due
   * @throws LatchkeyException if it cannot be read, or if this is closed
   */
  synchronized Duration open() {
    requireOpen();
    try {
      read();
    } catch (LatchkeyException ex) {
      LatchkeyException failure =
          new LatchkeyException(
              "Cannot read secret '%s' (%s): %s"
                  .formatted(definition.name(), definition.reference(), ex.getMessage()),
              ex.action(),
              ex);
      throw ex instanceof AbsentSecretException
          ? new MissingSecret(definition.reference().prefix()).causing(failure)
          : failure;
    }
    return untilDue();
  }

  @Override
  public synchronized Step step() {
    return attempt(
        () -> {
          follow();
          return true;
        });
  }

  @Override
  public synchronized Step refresh() {
    try {
      return attempt(this::ask);
    } finally {
      live.logins().refreshed();
    }
  }

  /**
   * Reads the secret again, which requests other credentials if it is leased.
   *
   * @throws LatchkeyException if that fails, or if this is closed; the last good value stays in use
   */
  synchronized void rotate() {
    requireOpen();
    read();
  }

  /** After that, nothing would revoke a new lease. */
  private void requireOpen() {
    if (closed) {
      throw new LatchkeyException(
          "Cannot read secret '%s': the application has stopped".formatted(definition.name()),
          "Read it while the application runs.");
    }
  }

  /**
   * The application has logged in again: leases that were taken with the previous login expire with
   * it.
   *
   * @param previousEndsAt when that is
   * @return whether that concerns this secret
   */
  boolean loggedInAgain(Instant previousEndsAt) {
    boolean isOwnLogin = Thread.currentThread() == reader;
    if (isOwnLogin) {
      ownLogin = true;
    } else {
      previousLoginEndsAt = previousEndsAt;
      anotherLogin = true;
    }
    leases.endWith(previousEndsAt);
    return !isOwnLogin && leases.term().isPresent();
  }

  /**
   * @param task returns whether a value that it started using is news
   */
  private Step attempt(BooleanSupplier task) {
    if (closed) {
      return Step.last();
    }
    SecretValue before = live.held();
    boolean isNews = true;
    Duration next;
    try {
      if (leases.revokeOverdue(clock.instant())) {
        live.dropPreviousLease();
      }
      isNews = task.getAsBoolean();
      events.succeeded();
      next = untilDue();
    } catch (LatchkeyException ex) {
      events.failed(ex);
      Duration backoff = atMostTheCheckInterval(schedule.afterFailure(held(), leases));
      next = earlier(backoff, rejected.untilReplacement().filter(left -> !left.isZero()));
    } catch (RuntimeException ex) {
      events.failed(unexpected(ex));
      throw ex;
    } finally {
      events.stale(live.isStale());
    }
    return new Step(next, isNews && live.held() != before);
  }

  /** An application's source can throw its client's exception, whose text may contain anything. */
  private LatchkeyException unexpected(RuntimeException failure) {
    return new LatchkeyException(
        "Reading %s failed with %s".formatted(definition.reference(), failure.getClass().getName()),
        "Check that the secret exists, and that the application can reach its source and may read it.");
  }

  private void follow() {
    switch (held().kind()) {
      case KV -> followKeyValue();
      case STATIC_ROLE -> read();
      case LEASE -> followLease();
    }
  }

  /**
   * Returns false if it replaced a rejected value, which is not news: if a server rejects both,
   * they would otherwise alternate as fast as clients log in.
   */
  private boolean ask() {
    LeaseTerm term = leases.term().orElse(null);
    if (term == null) {
      follow();
      return !(live.takeRejection() && replaceRejected());
    }
    try {
      renew(term);
    } catch (LatchkeyException ex) {
      if (rejected.untilReplacement().isEmpty() && ex instanceof StoreUnavailableException) {
        read(); // it cannot be renewed if what it gives access to is gone
      } else if (!rejected.isReplacementDue()) {
        throw ex;
      }
    }
    if (!rejected.isReplacementDue()) {
      return true;
    }
    rejected.replace(this::read);
    return false;
  }

  /** A rotation may have changed the server first. Returns whether the source has another value. */
  private boolean replaceRejected() {
    Instant at = clock.instant();
    Optional<SecretValue> other = source.get().readInstead(definition.reference().path(), held());
    other.ifPresent(next -> use(next, at));
    return other.isPresent();
  }

  private void followKeyValue() {
    switch (source.get().check(definition.reference().path(), held())) {
      case CHANGED -> {
        SecretValue before = live.held();
        read();
        // a source without versions can only say that it may have changed
        schedule.polled(live.held() != before || !held().proved());
      }
      case UNCHANGED -> {
        schedule.polled(false);
        live.confirm(Confirmation.at(clock.instant()));
      }
      case UNPROVED -> {}
    }
  }

  private void followLease() {
    LeaseTerm term = leases.term().orElseThrow();
    boolean due = term.isDue(clock.instant());
    boolean isRejected = rejected.isReplacementDue();
    if (isRejected || anotherLogin || (due && term.capped())) {
      try {
        if (isRejected) {
          rejected.replace(this::read);
        } else {
          read();
        }
      } catch (LatchkeyException ex) {
        if (due && !term.capped()) {
          renew(term);
        }
        throw ex;
      }
    } else if (due) {
      renew(term);
    }
  }

  private void renew(LeaseTerm term) {
    Instant now = clock.instant();
    try {
      leases.renew(term, live.wantedOverlap(), now);
      live.confirm(confirmation(now));
    } catch (LeaseExpiredException ex) {
      events.leaseExpired(term.lease(), ex);
      leases.expired(term, now);
      read();
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      leases.cannotRenew(term);
      throw ex;
    }
  }

  private void read() {
    Instant at = clock.instant();
    SecretValue next = readByThisLogin();
    SecretValue before = held;
    if (before != null && next.kind() == Kind.KV && !live.isRejected()) {
      new ValueChange(before, next).requireIntact();
    }
    if (before != null && next.kind() == Kind.KV) {
      live.needs().requireMet(before, next);
    }
    SecretValue inUse = live.held();
    use(next, at);
    if (live.held() != inUse && next.lease().isEmpty()) {
      live.logins().clear();
    }
  }

  private void use(SecretValue next, Instant at) {
    if (next.lease().filter(leases::has).isPresent()) {
      // to replace a lease with itself would revoke the credentials in use
      throw new LatchkeyException(
          "%s returned an earlier lease of %s instead of a new one"
              .formatted(source.get().description(), definition.reference().path()),
          "Turn off the cache of the proxy in front of it.");
    }
    SecretValue before = held;
    if (before != null && next.lease().isEmpty() && before.kind() == next.kind()) {
      ValueChange change = new ValueChange(before, next);
      if (!next.proved() && change.isOlder()) {
        return; // from a stale standby
      }
      if (change.isSame()) {
        held = next;
        if (next.proved()) {
          live.confirm(Confirmation.at(at));
        }
        return;
      }
    }
    boolean leaseExpired = leases.term().filter(term -> term.isOver(at)).isPresent();
    leases.take(next.lease().orElse(null), at, clock.instant(), live.wantedOverlap());
    if (anotherLogin) {
      leases.endWith(previousLoginEndsAt); // the lease may have been taken with that login
    }
    if (before != null) {
      rejected.rotated();
    }
    held = next;
    live.publish(
        numbered(next).withReadAt(at), at, !leaseExpired, next.proved() ? confirmation(at) : null);
    if (leaseExpired) {
      live.logins().clear(); // they say nothing about the new user
    }
  }

  private SecretValue numbered(SecretValue next) {
    SecretValue before = live.held();
    return next.version() > 0 ? next : next.withVersion(before == null ? 1 : before.version() + 1);
  }

  /** A lease is confirmed until its end. */
  private Confirmation confirmation(Instant at) {
    return new Confirmation(at, leases.term().map(LeaseTerm::endsAt).orElse(at));
  }

  /** A login by another thread meanwhile may be older or newer than what is read. */
  private SecretValue readByThisLogin() {
    boolean wasAnother = anotherLogin;
    anotherLogin = false;
    ownLogin = false;
    reader = Thread.currentThread();
    try {
      String path = definition.reference().path();
      return source.get().readNewest(path).orElseThrow(() -> absent(path));
    } catch (LatchkeyException ex) {
      if (wasAnother || ownLogin) {
        anotherLogin = true;
      }
      throw ex;
    } finally {
      reader = null;
    }
  }

  private AbsentSecretException absent(String path) {
    return new AbsentSecretException(
        "%s has no secret at %s".formatted(source.get().description(), path),
        source
                .get()
                .howToWrite(path, "name", true)
                .or(() -> IssuedCredentials.howToGet(path))
                .orElse(
                    "Write it first. In a test, use @LatchkeyTest(secrets = \"%s=value\")."
                        .formatted(definition.reference().at("name")))
            + " Or correct the path.");
  }

  private SecretValue held() {
    return Objects.requireNonNull(held, "The secret has not been read");
  }

  private Duration untilDue() {
    return earlier(
        atMostTheCheckInterval(
            schedule.afterSuccess(held(), leases, anotherLogin, clock.instant())),
        rejected.untilReplacement().map(Pacing.SHORTEST::plus));
  }

  private Duration atMostTheCheckInterval(Duration next) {
    return earlier(next, source.get().checkInterval());
  }

  private static Duration earlier(Duration one, Optional<Duration> other) {
    return other.filter(each -> each.compareTo(one) < 0).orElse(one);
  }

  SecretStatus status() {
    SecretValue current = live.held();
    SecretValue newest = held();
    return new SecretStatus(
        definition.reference(),
        definition.maxAge(),
        newest.kind(),
        current == null ? newest.version() : current.version(),
        newest.changedAt().orElse(null),
        live.readAt(),
        live.confirmedAt(),
        live.isStale(),
        leases.term().map(this::leaseStatus).orElse(null),
        live.problem(),
        events.counts());
  }

  List<Problem> problems() {
    return live.problems();
  }

  private SecretStatus.LeaseStatus leaseStatus(LeaseTerm term) {
    return new SecretStatus.LeaseStatus(
        term.lease().id(),
        term.lease().renewable(),
        term.takenAt(),
        term.renewedAt(),
        term.endsAt(),
        term.capped() ? term.dueAt() : null,
        live.overlap(),
        leases.retired());
  }

  synchronized void close() {
    if (!closed) {
      closed = true;
      leases.revokeAll();
    }
  }
}
