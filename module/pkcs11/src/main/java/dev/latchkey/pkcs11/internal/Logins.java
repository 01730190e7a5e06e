package dev.latchkey.pkcs11.internal;

import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.IOException;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.Provider;
import java.security.ProviderException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.callback.PasswordCallback;
import org.jspecify.annotations.Nullable;

/**
 * The login to a token. Java's provider does not recover from lost sessions, so it must then be
 * replaced. But a provider cannot be closed: its thread, and its sessions that still work, remain
 * until the process ends. A provider is therefore kept for as long as it can log in.
 */
@AccessesKeyMaterial
final class Logins {

  /** The token has closed the sessions of the provider, so none remains if it is replaced. */
  private static final Set<String> CLOSED =
      Set.of("CKR_SESSION_HANDLE_INVALID", "CKR_SESSION_CLOSED");

  /** The error of a session that is logged in, but blocked by a failed operation. */
  private static final String BLOCKED = "CKR_OPERATION_ACTIVE";

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

  private final TokenSettings settings;
  private final Clock clock;
  private final KeyProtection protection = new KeyProtection();
  private volatile @Nullable Login current;
  private @Nullable Provider provider;
  private @Nullable Instant replacedAt;
  private Duration pause = Duration.ZERO;

  /** A provider that is logged in, and the keys that were used since the login. */
  record Login(Provider provider, Map<String, Key> keys) {}

  Logins(TokenSettings settings, Clock clock) {
    this.settings = settings;
    this.clock = clock;
  }

  /** The login in use. Takes no lock once there is one. */
  Login current() throws GeneralSecurityException, IOException {
    Login login = current;
    return login != null ? login : after(null, "");
  }

  /** Logs in again after an operation has failed with a code, unless another thread has done so. */
  @SuppressWarnings("ReferenceEquality") // two logins with one provider are equal
  synchronized Login after(@Nullable Login failed, String code)
      throws GeneralSecurityException, IOException {
    Login login = current;
    if (login == null || login == failed) {
      login = new Login(loggedIn(code), new ConcurrentHashMap<>());
      current = login;
    }
    return login;
  }

  @SuppressWarnings("ReferenceEquality") // providers are maps, and equal if their services are
  private Provider loggedIn(String code) throws GeneralSecurityException, IOException {
    Provider known = provider;
    if (known == null) {
      return logIn(replaced());
    }
    Login last = current;
    boolean hasLoggedIn = last != null && last.provider() == known;
    if (hasLoggedIn && CLOSED.contains(code)) {
      return logIn(replaced());
    }
    if (code.equals(BLOCKED) && isPauseOver()) {
      return logIn(replacedOnSuspicion());
    }
    try {
      return logIn(known);
    } catch (GeneralSecurityException | IOException | ProviderException ex) {
      if (CLOSED.contains(Ckr.of(ex))) {
        return logIn(replaced());
      }
      // a provider for an empty slot waits for the token on a thread of its own
      if ((!hasLoggedIn && isEmpty(known)) || Ckr.isOutOfSessions(ex) || !isPauseOver()) {
        throw ex;
      }
      return logIn(replacedOnSuspicion());
    }
  }

  private boolean isPauseOver() {
    return !Durations.isWithin(pause, replacedAt, clock.instant());
  }

  private Provider replaced() {
    Provider next = Token.configured(settings, settings.sharedProvider());
    provider = next;
    return next;
  }

  /**
   * Replaces the provider after an error that may mean a lost session. Libraries also report lost
   * sessions with other codes. If a new provider does not help, the next one waits twice as long.
   */
  private Provider replacedOnSuspicion() {
    Provider next = replaced();
    Instant now = clock.instant();
    pause =
        Durations.isWithin(LONGEST_PAUSE.multipliedBy(2), replacedAt, now)
            ? Backoff.doubled(pause, 1, LONGEST_PAUSE)
            : FIRST_PAUSE;
    replacedAt = now;
    return next;
  }

  private static boolean isEmpty(Provider slot) {
    return slot.getService("KeyStore", "PKCS11") == null;
  }

  private Provider logIn(Provider slot) throws GeneralSecurityException, IOException {
    if (isEmpty(slot)) {
      throw new KeyStoreException("the slot is empty");
    }
    String pin = settings.pin().read();
    try {
      // the first login counts as a change, because it logs the whole process out for a moment
      return current == null
          ? TokenAccess.CHANGE.during(() -> logInFirst((AuthProvider) slot, pin))
          : TokenAccess.LOOKUP.during(() -> sendPin((AuthProvider) slot, pin));
    } catch (GeneralSecurityException | IOException ex) {
      if (Ckr.of(ex).startsWith("CKR_PIN_")) {
        throw settings.pin().reject(pin, Ckr.of(ex));
      }
      throw ex;
    }
  }

  private Provider logInFirst(AuthProvider slot, String pin)
      throws GeneralSecurityException, IOException {
    if (!isLoggedIn(slot)) {
      protection.examineWithoutLogin(slot, Token.load(slot, pin.toCharArray()));
    }
    return sendPin(slot, pin);
  }

  /** The provider asks for the PIN only if its session is not logged in. */
  private static Provider sendPin(AuthProvider slot, String pin) throws GeneralSecurityException {
    slot.login(null, callbacks -> ((PasswordCallback) callbacks[0]).setPassword(pin.toCharArray()));
    return slot;
  }

  /** Whether something else in this process has logged in. It sends no PIN. */
  private static boolean isLoggedIn(AuthProvider slot) {
    try {
      slot.login(null, null);
      return true;
    } catch (GeneralSecurityException ex) {
      return false;
    }
  }

  /** Drops the handle of a key that is deleted. */
  void forget(String label) {
    Login login = current;
    if (login != null) {
      login.keys().remove(label);
    }
  }

  KeyProtection protection() {
    return protection;
  }
}
