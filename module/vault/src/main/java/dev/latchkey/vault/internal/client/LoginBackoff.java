package dev.latchkey.vault.internal.client;

import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.vault.VaultException;
import org.springframework.vault.support.VaultToken;
import org.springframework.web.client.RestClientResponseException;

/**
 * Logs in, unless Vault rejected the same credentials a short time ago. Callers hold the lock of
 * the session.
 */
final class LoginBackoff {

  /**
   * The delay after an invalid login. Vault locks a role or user after five invalid logins of all
   * instances together, and forgets them only after 15 minutes without another. Four instances
   * leave such a gap in this time.
   */
  private static final Duration IF_INVALID = Duration.ofMinutes(64);

  /** Vault's responses to a failed login that counts toward a lockout. */
  private static final List<String> INVALID = List.of("invalid", "ldap operation failed");

  /** Other rejections do not count. During a lock, Vault does not look at the credentials. */
  private static final Duration FIRST_IF_LOCKED = Duration.ofMinutes(1);

  private static final Duration LONGEST_IF_LOCKED = Duration.ofMinutes(16);

  /**
   * The first delay after any other rejection. Vault also rejects other logins while it cannot
   * verify them, as with Kubernetes' API down.
   */
  private static final Duration FIRST = Duration.ofSeconds(1);

  private static final Duration LONGEST = Duration.ofSeconds(8);

  private final LoginMethod method;
  private volatile @Nullable Rejection rejection;

  LoginBackoff(LoginMethod method) {
    this.method = method;
  }

  /**
   * @throws VaultException the last rejection again, without a request, during the backoff
   */
  VaultToken login(Instant at) {
    int credentials = method.credentials().getAsInt();
    Rejection previous = rejection;
    if (previous != null
        && previous.credentials == credentials
        && Durations.isWithin(previous.delay, previous.at, at)) {
      throw previous.reason;
    }
    try {
      VaultToken next = method.login();
      rejection = null;
      return next;
    } catch (VaultException ex) {
      if (ex.getCause() instanceof RestClientResponseException response
          && VaultAnswer.of(response).isFinal()) {
        Duration delay = delayAfter(previous, credentials, VaultAnswer.of(response));
        rejection = new Rejection(ex, response.getStatusCode().value(), credentials, at, delay);
      }
      throw ex;
    }
  }

  /** Returns the HTTP status if Vault has rejected a login since the last one that succeeded. */
  Optional<Integer> rejectedWith() {
    return Optional.ofNullable(rejection).map(Rejection::status);
  }

  private Duration delayAfter(@Nullable Rejection previous, int credentials, VaultAnswer answer) {
    if (method.canBeLocked()) {
      Rejection same = previous != null && previous.credentials == credentials ? previous : null;
      if (INVALID.stream().anyMatch(answer::says)
          || (same != null && same.delay.equals(IF_INVALID))) {
        return IF_INVALID;
      }
      return same == null ? FIRST_IF_LOCKED : Backoff.doubled(same.delay, 2, LONGEST_IF_LOCKED);
    }
    return previous == null ? FIRST : Backoff.doubled(previous.delay, 1, LONGEST);
  }

  /**
   * A login that Vault itself rejected.
   *
   * @param delay how long no other login with these credentials follows
   */
  private record Rejection(
      VaultException reason, int status, int credentials, Instant at, Duration delay) {}
}
