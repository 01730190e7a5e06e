package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.vault.VaultException;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.vault.authentication.LoginToken;
import org.springframework.vault.authentication.SessionManager;
import org.springframework.vault.support.VaultToken;
import tools.jackson.databind.JsonNode;

/**
 * The application's login. After two thirds of the token's TTL, Latchkey renews the token; if
 * renewal is denied or does not restore the full TTL, it logs in again before the token expires.
 * Spring Vault's session manager replaces no token that cannot be renewed.
 *
 * <p>The TTL of a token that was provided from outside is unknown at first. Latchkey looks it up
 * shortly after startup, so that startup does not wait for it.
 */
final class VaultSession implements SessionManager {

  private static final Logger logger = LoggerFactory.getLogger(VaultSession.class);

  private static final Duration LOOKUP_DELAY = Duration.ofSeconds(2);
  private static final Duration MAX_LOOKUP_DELAY = Duration.ofHours(1);
  private static final Duration MIN_DELAY = Duration.ofSeconds(1);

  private final LoginMethod loginMethod;
  private final LoginBackoff logins;
  private final TaskScheduler scheduler;
  private final Requests requests;
  private final List<Consumer<Instant>> listeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private volatile @Nullable VaultToken token;
  private volatile boolean closed;
  private volatile Runnable afterLogin = () -> {};
  private volatile @Nullable Instant end;
  private volatile @Nullable Instant unreplacedUntil;
  private @Nullable VaultToken last;

  VaultSession(ClientAuthentication authentication, TaskScheduler scheduler, Requests requests) {
    this.loginMethod = LoginMethod.of(authentication);
    this.logins = new LoginBackoff(loginMethod);
    this.scheduler = scheduler;
    this.requests = requests;
  }

  /** Sends a request with a given token. */
  @FunctionalInterface
  interface Requests {
    /**
     * @throws LatchkeyException if there is no response
     */
    VaultAnswer send(HttpMethod method, String path, byte @Nullable [] body, VaultToken token);
  }

  /**
   * Calls {@code listener} after every login except the first, on the thread that logs in, with the
   * time at which the previous token expires or expired.
   */
  void onLogin(Consumer<Instant> listener) {
    listeners.add(listener);
  }

  /**
   * The token to use, after a login if necessary.
   *
   * @throws LatchkeyException after {@link #close()}, since another token would never be revoked
   */
  @Override
  public VaultToken getSessionToken() {
    VaultToken current = token;
    if (current != null) {
      return current;
    }
    lock.lock();
    try {
      current = token;
      return current != null ? current : login();
    } finally {
      unlock();
    }
  }

  /** Makes the next request log in, unless another one did so since the token was rejected. */
  void forget(VaultToken rejected) {
    lock.lock();
    try {
      if (isCurrent(rejected)) {
        token = null;
      }
    } finally {
      unlock();
    }
  }

  private boolean isCurrent(VaultToken other) {
    VaultToken current = token;
    return current != null && current.equals(other);
  }

  private VaultToken login() {
    if (closed) {
      throw Unreachable.stopped();
    }
    Instant at = now();
    VaultToken next = logins.login(at);
    use(next, at, now(), LOOKUP_DELAY);
    return next;
  }

  /**
   * Starts using a token.
   *
   * @param at when the login was sent
   * @param previousExpiresAt when the previous token expires
   * @param lookupDelay when to look up the TTL of a token that was provided from outside
   */
  private void use(VaultToken next, Instant at, Instant previousExpiresAt, Duration lookupDelay) {
    if (!activate(next)) {
      revoke(next);
      throw Unreachable.stopped();
    }
    end = null;
    unreplacedUntil = null;
    VaultToken previous = last;
    last = next;
    if (previous != null && !previous.equals(next)) {
      listeners.forEach(listener -> listener.accept(previousExpiresAt));
    }
    if (next instanceof LoginToken login) {
      follow(new Term(next, login.getLeaseDuration(), login.isRenewable(), at));
    } else if (next != VaultSettings.TOKEN_OF_AGENT) {
      schedule(() -> lookUp(next, LOOKUP_DELAY), lookupDelay);
    }
  }

  /** False if the application stopped during the login. */
  private synchronized boolean activate(VaultToken next) {
    if (!closed) {
      token = next;
    }
    return !closed;
  }

  /**
   * Looks up the TTL of a token. If Vault denies permission, the TTL stays unknown.
   *
   * @param delay when to try again if the lookup fails
   */
  private void lookUp(VaultToken provided, Duration delay) {
    Instant at = now();
    JsonNode data;
    try {
      data = exchange(HttpMethod.GET, "auth/token/lookup-self", provided, null).body().path("data");
    } catch (LatchkeyException ex) {
      if (isCurrent(provided)) {
        schedule(() -> lookUp(provided, Backoff.doubled(delay, 1, MAX_LOOKUP_DELAY)), delay);
      }
      return;
    }
    if (data.isObject()) {
      follow(
          new Term(
              provided, seconds(data.path("ttl")), data.path("renewable").booleanValue(false), at));
    }
  }

  /** Schedules the renewal of a token, unless it never expires. */
  private void follow(Term term) {
    if (!term.ttl().isZero()) {
      Instant due = term.since().plus(term.ttl().multipliedBy(2).dividedBy(3));
      schedule(() -> extend(term), Duration.between(now(), due));
    }
  }

  private void extend(Term term) {
    if (!isCurrent(term.token)) {
      return;
    }
    try {
      Term renewed = term.renewable ? renew(term) : null;
      if (renewed != null && renewed.isAsLongAs(term)) {
        follow(renewed);
      } else {
        // Vault counts in whole seconds, so a renewal near the maximum TTL can shorten a token
        replace(renewed != null && renewed.endsBefore(term) ? renewed : term);
      }
    } catch (RuntimeException ex) {
      postpone(term, ex);
    }
  }

  /** Null if renewal is denied, for example for a token without the default policy. */
  private @Nullable Term renew(Term term) {
    Instant at = now();
    VaultAnswer answer =
        exchange(
            HttpMethod.POST,
            "auth/token/renew-self",
            term.token,
            Map.of("increment", term.ttl.toSeconds()));
    if (!answer.isSuccess()) {
      return null;
    }
    JsonNode auth = answer.body().path("auth");
    return new Term(
        term.token,
        seconds(auth.path("lease_duration")),
        auth.path("renewable").booleanValue(false),
        at);
  }

  /** Logs in again. If the token that is provided from outside is unchanged, tries again later. */
  private void replace(Term term) {
    lock.lock();
    try {
      if (!isCurrent(term.token)) {
        return;
      }
      Instant at = now();
      VaultToken next = logins.login(at);
      if (next.equals(term.token)) {
        end = Objects.requireNonNullElse(end, term.expiresAt());
        postpone(term, null);
        return;
      }
      logger.info("Logged in to Vault again before the previous token expires");
      use(next, at, term.expiresAt(), Duration.ZERO);
    } finally {
      unlock();
    }
  }

  /** What an operator has to do before the token expires; empty if nothing. */
  Optional<String> problem() {
    Instant until = unreplacedUntil;
    Optional<Integer> status = logins.rejectedWith();
    if (until != null && status.isPresent() && now().isBefore(until)) {
      return Optional.of(
          "Vault rejects the login that must replace the token before it expires at %s (status %s).\n%s"
              .formatted(TimeText.of(until), status.get(), advice()));
    }
    return Optional.ofNullable(end)
        .map(
            expiresAt ->
                "The Vault token expires at %s and cannot be renewed.\nReplace it in the file of"
                        .formatted(TimeText.of(expiresAt))
                    + " latchkey.vault.token-file, or restart the application with a new one.");
  }

  /** What to check if Vault rejects the login. */
  String advice() {
    return loginMethod.advice();
  }

  private void postpone(Term term, @Nullable RuntimeException failure) {
    unreplacedUntil = term.expiresAt();
    Duration left = Duration.between(now(), term.expiresAt());
    if (left.isNegative()) {
      return; // the next request is denied and logs in
    }
    if (failure != null) {
      logger.warn(
          "Could not renew the Vault token, which expires in {}: {}",
          DurationText.of(left.truncatedTo(ChronoUnit.SECONDS)),
          failure instanceof VaultException || failure instanceof LatchkeyException
              ? failure.getMessage()
              : failure.getClass().getSimpleName());
    }
    schedule(() -> extend(term), left.dividedBy(4));
  }

  /**
   * Returns a success or a final refusal.
   *
   * @throws LatchkeyException if another attempt may succeed
   */
  private VaultAnswer exchange(
      HttpMethod method, String path, VaultToken with, @Nullable Object body) {
    VaultAnswer answer =
        requests.send(
            method, path, body == null ? null : VaultAnswer.JSON.writeValueAsBytes(body), with);
    boolean isOfVault = answer.status() == 204 || answer.body().isObject();
    if ((answer.isSuccess() && isOfVault) || answer.isFinal()) {
      return answer;
    }
    throw failure(answer);
  }

  private static LatchkeyException failure(VaultAnswer answer) {
    return new LatchkeyException(
        "status %s, %s".formatted(answer.status(), answer.words()), "Check the log of the server.");
  }

  /** Runs a task in the background, once a token that was just provided has been looked up. */
  void afterLookup(Runnable task) {
    schedule(task, LOOKUP_DELAY.plus(MIN_DELAY));
  }

  private void schedule(Runnable task, Duration delay) {
    Runnable guarded =
        () -> {
          try {
            if (!closed) {
              task.run();
            }
          } catch (RuntimeException ex) {
            logger.debug("Could not check the Vault token: {}", ex.getClass().getSimpleName());
          }
        };
    try {
      Duration next = delay.compareTo(MIN_DELAY) < 0 ? MIN_DELAY : delay;
      scheduler.schedule(guarded, now().plus(next));
    } catch (RejectedExecutionException ex) {
      logger.debug("The Vault token is no longer renewed");
    }
  }

  /** Revokes the token, unless it was provided from outside. No login follows. */
  void close() {
    VaultToken current;
    synchronized (this) {
      closed = true;
      current = token;
      token = null;
    }
    if (current != null) {
      revoke(current);
    }
  }

  /**
   * Runs a task as soon as no login is in progress, possibly more than once. A login that completes
   * after {@link #close()} still has to revoke its token.
   */
  void afterLogin(Runnable task) {
    afterLogin = task;
    if (!lock.isLocked()) {
      task.run();
    }
  }

  private void unlock() {
    lock.unlock();
    if (!lock.isLocked()) {
      afterLogin.run();
    }
  }

  boolean isClosed() {
    return closed;
  }

  private void revoke(VaultToken token) {
    if (token instanceof LoginToken login && login.isServiceToken()) {
      try {
        VaultAnswer answer = exchange(HttpMethod.POST, "auth/token/revoke-self", token, null);
        if (!answer.isSuccess()) {
          throw failure(answer);
        }
      } catch (LatchkeyException ex) {
        logger.warn("Could not revoke the Vault token: {}", ex.getMessage());
      }
    }
  }

  private Instant now() {
    return scheduler.getClock().instant();
  }

  private static Duration seconds(JsonNode number) {
    return Duration.ofSeconds(number.longValue(0));
  }

  /**
   * A token's time to live.
   *
   * @param ttl from {@code since} on; zero if the token never expires
   */
  private record Term(VaultToken token, Duration ttl, boolean renewable, Instant since) {

    Instant expiresAt() {
      return since.plus(ttl);
    }

    boolean endsBefore(Term other) {
      return expiresAt().isBefore(other.expiresAt());
    }

    /** Near its maximum TTL, a token is renewed for less than before. */
    boolean isAsLongAs(Term previous) {
      return ttl.plusSeconds(1).compareTo(previous.ttl) >= 0;
    }

    @Override
    public String toString() {
      return "Term[ttl=%s, renewable=%s]".formatted(DurationText.of(ttl), renewable);
    }
  }
}
