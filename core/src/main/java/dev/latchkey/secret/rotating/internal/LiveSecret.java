package dev.latchkey.secret.rotating.internal;

import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.problem.Expiry;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.StaleSecretException;
import dev.latchkey.secret.internal.DeniedUsers;
import dev.latchkey.secret.internal.FallbackLogin;
import dev.latchkey.secret.internal.LostPrivileges;
import dev.latchkey.secret.internal.SecretNeeds;
import dev.latchkey.secret.internal.SecretProblems;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The secret that consumers hold: the newest value, swapped by its follower. */
final class LiveSecret implements RotatingSecret, SecretNeeds.Holder, DeniedUsers, FallbackLogin {

  private final RotatingSecretDefinition definition;
  private final Clock clock;
  private final SecretEvents events;
  private final Leases leases;
  private final RejectedLogins logins;
  private final LostPrivileges privileges;
  private final ReplacedLogins replaced;
  private final SecretNeeds needs = new SecretNeeds();
  private final List<Consumer<SecretValue>> listeners = new CopyOnWriteArrayList<>();
  private final AtomicReference<@Nullable SecretValue> rejected = new AtomicReference<>();
  private volatile @Nullable State state;
  private volatile Duration wantedOverlap;
  private volatile Runnable opener = () -> {};
  private volatile BiConsumer<BooleanSupplier, Duration> refresher = (isNeeded, atMost) -> {};

  LiveSecret(RotatingSecretDefinition definition, Clock clock, SecretEvents events, Leases leases) {
    this.definition = definition;
    this.clock = clock;
    this.events = events;
    this.leases = leases;
    this.logins = new RejectedLogins(clock);
    this.privileges = new LostPrivileges(clock);
    this.replaced = new ReplacedLogins(leases, clock);
    this.wantedOverlap = definition.overlap();
  }

  /**
   * Connects this secret to the store.
   *
   * @param opener reads it for the first time
   * @param refresher refreshes it if a condition holds, and waits at most as long as requested
   */
  void connect(Runnable opener, BiConsumer<BooleanSupplier, Duration> refresher) {
    this.opener = opener;
    this.refresher = refresher;
  }

  @Override
  public String name() {
    return definition.name();
  }

  @Override
  public SecretValue current() {
    State held = state();
    Duration maxAge = definition.maxAge();
    if (maxAge != null && held.isOlderThan(maxAge, clock.instant())) {
      throw new StaleSecretException(
          "Secret '%s' (%s) is stale: its store last confirmed it at %s, for use until %s; max-age is %s"
              .formatted(
                  name(),
                  definition.reference(),
                  held.confirmed.at(),
                  held.confirmed.until(),
                  DurationText.of(maxAge)),
          "See the log and the rotation endpoint for why the store does not answer. To serve the"
              + " last value for longer, increase the max-age of secret '%s'.".formatted(name()));
    }
    return held.current;
  }

  @Override
  public Optional<SecretValue> previous() {
    return Optional.ofNullable(state().previous).filter(this::isValid);
  }

  /** By the clock, since the thread that revokes leases may be waiting for a response. */
  private boolean isValid(SecretValue previous) {
    return previous.lease().map(lease -> leases.isKept(lease, clock.instant())).orElse(true);
  }

  @Override
  public Optional<SecretValue> fallback() {
    return replaced.oldest();
  }

  @Override
  public void onRotation(Consumer<SecretValue> listener) {
    listeners.add(listener);
  }

  @Override
  public boolean refresh(Duration atMost) {
    SecretValue before = state().current;
    refresher.accept(() -> true, atMost);
    return state().current != before;
  }

  @Override
  public boolean reject(SecretValue value, Duration atMost) {
    return reject(value, RejectedLogins.UNNAMED, atMost);
  }

  @Override
  public boolean reject(SecretValue value, String client, Duration atMost) {
    if (isInUse(value)) {
      logins.rejected(value, client);
    }
    // a late rejection of an older value must not replace that of the value in use
    rejected.updateAndGet(last -> isInUse(value) ? value : last);
    refresher.accept(() -> isInUse(value), atMost);
    return state().current != value;
  }

  @Override
  public void accept(SecretValue value, String client) {
    if (isInUse(value)) {
      logins.accepted(value, client);
    }
  }

  @Override
  public SecretNeeds needs() {
    return needs;
  }

  @Override
  public void replaceDenied(SecretValue value) {
    if (isInUse(value) && value.lease().isPresent()) {
      privileges.denied(value);
      refresher.accept(() -> isInUse(value), Duration.ZERO);
    }
  }

  @Override
  public void lacksPrivileges(SecretValue value) {
    if (isInUse(value)) {
      privileges.areMissing(value);
    }
  }

  LostPrivileges privileges() {
    return privileges;
  }

  RejectedLogins logins() {
    return logins;
  }

  /** Which logins are rejected and why the last refresh failed; null if neither. */
  @Nullable String problem() {
    return Stream.concat(Stream.ofNullable(loginProblem()), Stream.ofNullable(events.problem()))
        .map(Problem::text)
        .reduce((first, second) -> first + "\n" + second)
        .orElse(null);
  }

  List<Problem> problems() {
    Problem failure = events.problem();
    Expiry expiry = expiry().orElse(null);
    return SecretProblems.of(
        name(),
        loginProblem(),
        failure == null || expiry == null ? failure : failure.ending(expiry),
        isStale());
  }

  private Optional<Expiry> expiry() {
    return leases
        .term()
        .map(
            it ->
                new Expiry(
                    "The lease of secret " + name(), it.endsAt(), it.isOver(clock.instant())));
  }

  /** After its lease, a server must reject a user, and neither the role nor a grant is at fault. */
  private Problem unlessExpired(Problem rejection) {
    return expiry()
        .filter(Expiry::hasPassed)
        .map(
            it ->
                SecretProblems.REJECTED
                    .of("its lease expired at %s, so %s", it.at(), rejection.finding())
                    .with(Problem.remedyAfterExpiry(events.problem())))
        .orElse(rejection);
  }

  Optional<Problem> lastRejections() {
    return Optional.ofNullable(held())
        .flatMap(value -> logins.lastRejections(definition, value.kind()))
        .map(it -> it.about(Subject.secret(name())));
  }

  /** Which logins continue to be rejected, or null. */
  private @Nullable Problem loginProblem() {
    SecretValue current = state().current;
    return logins
        .problem(definition, current.kind())
        .or(() -> privileges.problem(definition.reference(), current))
        .map(this::unlessExpired)
        .orElse(null);
  }

  /** Whether a server rejected the value in use since the last {@link #takeRejection}. */
  boolean isRejected() {
    return isInUse(rejected.get());
  }

  /** As {@link #isRejected}, and forgets the rejection. */
  boolean takeRejection() {
    return isInUse(rejected.getAndSet(null));
  }

  private boolean isInUse(@Nullable SecretValue value) {
    return value != null && value == held();
  }

  @Override
  public Duration overlap() {
    State ignored = state();
    return leases.overlap(wantedOverlap);
  }

  @Override
  public void extendOverlap(Duration atLeast) {
    if (atLeast.compareTo(wantedOverlap) > 0) {
      wantedOverlap = atLeast;
    }
  }

  Duration wantedOverlap() {
    return wantedOverlap;
  }

  /** The value in use, however old; null if none has been read. */
  @Nullable SecretValue held() {
    State held = state;
    return held == null ? null : held.current;
  }

  Instant readAt() {
    return state().readAt;
  }

  Instant confirmedAt() {
    return state().confirmed.at();
  }

  boolean isStale() {
    Duration maxAge = definition.maxAge();
    return maxAge != null && state().isOlderThan(maxAge, clock.instant());
  }

  /**
   * Starts using a value.
   *
   * @param keepsPrevious whether the one before may still be valid
   * @param confirmed null if the store doesn't vouch for the value: then its confirmation is that
   *     of the one before
   */
  void publish(
      SecretValue next, Instant readAt, boolean keepsPrevious, @Nullable Confirmation confirmed) {
    State held = state;
    SecretValue before = held == null ? null : held.current;
    Confirmation last = held == null ? Confirmation.at(readAt) : held.confirmed;
    if (!keepsPrevious) {
      replaced.clear();
    } else if (before != null && mayStillWork(before)) {
      replaced.add(before, wantedOverlap);
    }
    state =
        new State(
            next,
            readAt,
            keepsPrevious ? before : null,
            Objects.requireNonNullElse(confirmed, last));
    if (before != null) {
      listeners.forEach(listener -> tell(listener, next));
      events.rotated(next, before);
    }
  }

  /** A KV secret has no fallback, which would hide a wrong password. */
  private boolean mayStillWork(SecretValue value) {
    return switch (value.kind()) {
      case KV -> false;
      case STATIC_ROLE -> true;
      case LEASE ->
          !privileges.isDenied(value) && !(logins.rejects(value) && logins.wasAccepted(value));
    };
  }

  private void tell(Consumer<SecretValue> listener, SecretValue next) {
    try {
      listener.accept(next);
    } catch (RuntimeException ex) {
      events.listenerFailed(ex);
    }
  }

  /** The store confirms that the value in use is the newest. */
  void confirm(Confirmation confirmed) {
    State held = state();
    state = new State(held.current, held.readAt, held.previous, confirmed);
  }

  /** The credentials of a replaced lease are no longer valid. */
  void dropPreviousLease() {
    State held = state();
    if (held.previous != null && held.previous.lease().isPresent()) {
      state = new State(held.current, held.readAt, null, held.confirmed);
    }
  }

  private State state() {
    State held = state;
    if (held == null) {
      opener.run();
      held = state;
    }
    if (held == null) {
      throw new IllegalStateException("Secret %s has not been read".formatted(name()));
    }
    return held;
  }

  @Override
  public String toString() {
    return "RotatingSecret[name=%s, reference=%s]".formatted(name(), definition.reference());
  }

  /**
   * The store's confirmation of a value.
   *
   * @param at when the store gave it
   * @param until how long it holds: to the end of a lease
   */
  record Confirmation(Instant at, Instant until) {

    static Confirmation at(Instant at) {
      return new Confirmation(at, at);
    }
  }

  private record State(
      SecretValue current, Instant readAt, @Nullable SecretValue previous, Confirmation confirmed) {

    boolean isOlderThan(Duration maxAge, Instant now) {
      return Duration.between(confirmed.until, now).compareTo(maxAge) > 0;
    }

    @Override
    public String toString() {
      return "State[current=%s]".formatted(current);
    }
  }
}
