package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Pacing;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Expiry;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.LeaseExpiredException;
import dev.latchkey.secret.SecretSource;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a value that stays the same: renewed while the store allows it, never replaced. A
 * failed renewal is retried until the lease expires, unless the store says that the lease is gone.
 * Vault also refuses a renewal while it cannot reach the database of the leased user.
 */
final class PinnedLease implements Followed {

  private final String path;
  private final Leases leases;
  private final Clock clock;
  private final Pacing pacing = new Pacing(new SecureRandom());
  private final Following following;
  private volatile @Nullable String end;
  private volatile @Nullable LatchkeyException failure;

  /** Starts to follow a lease that was requested at {@code takenAt}. */
  static PinnedLease follow(
      String path,
      Lease lease,
      Instant takenAt,
      SecretSource source,
      Followers followers,
      Clock clock) {
    PinnedLease pinned = new PinnedLease(path, source, followers, clock);
    pinned.leases.take(lease, takenAt, takenAt, Duration.ZERO);
    pinned.following.start(pinned.next().next());
    source.onLogin(pinned::endsWithLogin);
    return pinned;
  }

  private PinnedLease(String path, SecretSource source, Followers followers, Clock clock) {
    this.path = path;
    this.leases = new Leases(() -> source, new SecretEvents(path, event -> {}));
    this.clock = clock;
    this.following = followers.follow(this);
  }

  @Override
  public String description() {
    return "Lease of " + path;
  }

  @Override
  public Step step() {
    LeaseTerm term = leases.term().orElseThrow();
    Instant now = clock.instant();
    try {
      leases.renew(term, Duration.ZERO, now);
      pacing.succeeded();
      failure = null;
    } catch (LeaseExpiredException ex) {
      failure = null;
      return expires("cannot be renewed: " + ex.getMessage());
    } catch (LatchkeyException ex) {
      return retry(term, ex);
    }
    LeaseTerm renewed = leases.term().orElseThrow();
    return renewed.capped() ? expires("expires at " + TimeText.of(renewed.endsAt())) : next();
  }

  /** Attempts come closer together near the end, so that no backoff outlasts the lease. */
  private Step retry(LeaseTerm term, LatchkeyException cause) {
    failure = cause;
    Instant now = clock.instant();
    if (term.isOver(now)) {
      return expires(
          cause instanceof StoreUnavailableException
              ? "expired while the store was unavailable"
              : "expired, because it could not be renewed: " + cause.getMessage());
    }
    Duration half = Duration.between(now, term.endsAt()).dividedBy(2);
    return new Step(pacing.backoff(Collections.min(List.of(term.longestBackoff(), half))), false);
  }

  private Step next() {
    LeaseTerm term = leases.term().orElseThrow();
    if (term.capped()) {
      return Step.last();
    }
    Duration next = Duration.between(clock.instant(), term.dueAt());
    return new Step(next.compareTo(Pacing.SHORTEST) > 0 ? next : Pacing.SHORTEST, false);
  }

  /** Only the first new login concerns the lease: it was taken with the one before. */
  private void endsWithLogin(Instant loginEnd) {
    if (leases.term().filter(term -> term.loginEndsAt().equals(Instant.MAX)).isPresent()) {
      leases.endWith(loginEnd);
      end = "expires with the token that obtained it, at " + TimeText.of(loginEnd) + " or earlier";
    }
  }

  private Step expires(String how) {
    end = how;
    return Step.last();
  }

  /** How the lease expires, once that is near or certain. */
  Optional<String> ending() {
    return Optional.ofNullable(end)
        .or(
            () ->
                outage()
                    .map(Outage::expiry)
                    .map(
                        it ->
                            "expires at %s unless its store is available by then"
                                .formatted(TimeText.of(it.at()))))
        .or(
            () ->
                refusal()
                    .flatMap(
                        cause ->
                            leases
                                .term()
                                .map(
                                    term ->
                                        "expires at %s unless a renewal succeeds by then: %s"
                                            .formatted(
                                                TimeText.of(term.endsAt()), cause.getMessage()))))
        .or(
            () ->
                leases
                    .term()
                    .filter(term -> term.capped() && term.isDue(clock.instant()))
                    .map(term -> "expires at " + TimeText.of(term.endsAt())))
        .map("its lease "::concat);
  }

  /** Returns why an available store refused the last renewal, while another one may succeed. */
  Optional<LatchkeyException> refusal() {
    return Optional.ofNullable(failure)
        .filter(it -> end == null && !(it instanceof StoreUnavailableException));
  }

  /** Returns the outage that made the last renewal fail, with the end of the lease. */
  Optional<Outage> outage() {
    LeaseTerm term = leases.term().orElse(null);
    if (term == null || !(failure instanceof StoreUnavailableException outage)) {
      return Optional.empty();
    }
    Expiry expiry = new Expiry("The lease of " + path, term.endsAt(), term.isOver(clock.instant()));
    return Outage.of(outage).map(it -> new Outage(it.text(), expiry));
  }

  CompletableFuture<@Nullable Void> close() {
    return following.stop(leases::revokeAll);
  }
}
