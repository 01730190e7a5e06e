package dev.latchkey.pkcs11.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.pkcs11.internal.Logins.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A PKCS#11 token. An operation that fails is repeated after another {@linkplain Logins login}. If
 * the token has no free session, the operation waits for one.
 */
@AccessesKeyMaterial
final class Token {

  private static final int MAX_SEARCHES = 5;

  /** The pauses add up to about four seconds. */
  private static final int MAX_PAUSES = 80;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(2);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(50);

  private final TokenSettings settings;
  private final Logins logins;
  private final SecretKeyGenerator secretKeys;

  Token(TokenSettings settings, Clock clock) {
    this.settings = settings;
    this.logins = new Logins(settings, clock);
    this.secretKeys = new SecretKeyGenerator(settings);
  }

  @FunctionalInterface
  private interface Attempt<T> {
    T with(Login login) throws GeneralSecurityException, IOException;
  }

  @FunctionalInterface
  interface KeysOperation<T> {
    T with(KeyStore keys) throws GeneralSecurityException, IOException;
  }

  @FunctionalInterface
  interface KeyOperation<T> {
    T with(Provider provider, Key key) throws GeneralSecurityException;
  }

  @FunctionalInterface
  interface CipherOperation<T> {
    T with(TokenCipher cipher) throws GeneralSecurityException;
  }

  /**
   * Performs an operation on all keys of the token, by label.
   *
   * @throws StoreUnavailableException if it fails, also after another login
   */
  <T> T withKeys(KeysOperation<T> operation) {
    return perform(login -> onKeys(TokenAccess.SEARCH, login, operation));
  }

  /** Like {@link #withKeys}, for an operation that creates or deletes keys. */
  <T> T changingKeys(KeysOperation<T> operation) {
    return perform(login -> onKeys(TokenAccess.CHANGE, login, operation));
  }

  private static <T> T onKeys(TokenAccess access, Login login, KeysOperation<T> operation)
      throws GeneralSecurityException, IOException {
    return access.during(() -> operation.with(load(login.provider(), null)));
  }

  /**
   * Performs an operation with one key. A key that is gone is not replaced.
   *
   * @throws StoreUnavailableException if it fails, also after another login
   */
  <T> T withCipher(String label, CipherOperation<T> operation) {
    return perform(
        login -> {
          Key key = key(login, label);
          if (key == null) {
            throw new GeneralSecurityException("it has no key " + label);
          }
          return operation.with(new TokenCipher(login.provider(), key));
        });
  }

  /**
   * Performs an operation with one key, and takes no lock unless it has to log in or find the key.
   *
   * @return empty if the token has no such key
   */
  <T> Optional<T> withKeyIfPresent(String label, KeyOperation<T> operation) {
    return perform(
        login -> {
          Key key = key(login, label);
          return key == null
              ? Optional.empty()
              : Optional.of(operation.with(login.provider(), key));
        });
  }

  private static @Nullable Key key(Login login, String label)
      throws GeneralSecurityException, IOException {
    Key key = login.keys().get(label);
    if (key == null) {
      key =
          onKeys(TokenAccess.LOOKUP, login, keys -> Optional.ofNullable(keys.getKey(label, null)))
              .orElse(null);
      if (key != null) {
        login.keys().put(label, key);
      }
    }
    return key;
  }

  /** Drops the handle of a key that is deleted. */
  void forget(String label) {
    logins.forget(label);
  }

  private <T> T perform(Attempt<T> attempt) {
    for (int pauses = 0; ; pauses++) {
      try {
        return performLoggedIn(attempt);
      } catch (GeneralSecurityException | IOException | RuntimeException ex) {
        if (!Ckr.isOutOfSessions(ex)
            || pauses == MAX_PAUSES
            || !Backoff.sleep(Backoff.doubled(FIRST_PAUSE, pauses, LONGEST_PAUSE))) {
          throw unavailable(ex);
        }
      }
    }
  }

  private <T> T performLoggedIn(Attempt<T> attempt) throws GeneralSecurityException, IOException {
    Login login = logins.current();
    try {
      return attempt.with(login);
    } catch (GeneralSecurityException | IOException | RuntimeException ex) {
      if (Ckr.isOutOfSessions(ex)) {
        throw ex;
      }
      return attempt.with(logins.after(login, Ckr.of(ex)));
    }
  }

  KeyProtection protection() {
    return logins.protection();
  }

  SecretKeyGenerator secretKeys() {
    return secretKeys;
  }

  /** Java finds all objects and then reads each. Another instance may delete one in between. */
  static KeyStore load(Provider provider, char @Nullable [] userPin)
      throws GeneralSecurityException, IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        KeyStore keys = KeyStore.getInstance("PKCS11", provider);
        keys.load(null, userPin);
        return keys;
      } catch (IOException ex) {
        if (attempt == MAX_SEARCHES || !Ckr.of(ex).equals("CKR_OBJECT_HANDLE_INVALID")) {
          throw ex;
        }
      }
    }
  }

  /**
   * A new provider. It shares the login of the library, and keeps its sessions until the process
   * ends.
   */
  static Provider configured(TokenSettings settings, String configuration) {
    Provider provider = Security.getProvider("SunPKCS11");
    if (provider == null) {
      throw new LatchkeyException(
          "This Java runtime has no PKCS#11 provider",
          "Add the module jdk.crypto.cryptoki to the runtime image.");
    }
    if (!Files.exists(settings.library())) {
      throw new LatchkeyException(
          "There is no PKCS#11 library at %s".formatted(settings.library()),
          "Install the HSM's client software, or correct latchkey.kms.pkcs11.library.");
    }
    return provider.configure(configuration);
  }

  private LatchkeyException unavailable(Exception ex) {
    if (Ckr.isOutOfSessions(ex)) {
      return new StoreUnavailableException(
          Outage.unavailable("The HSM", "no free session (%s)".formatted(Ckr.of(ex))).text(),
          "Raise the token's limit of sessions, or lower latchkey.kms.pkcs11.max-concurrent-signatures in the applications that share it.",
          ex);
    }
    return ex instanceof LatchkeyException known
        ? known
        : new StoreUnavailableException(
            Outage.unavailable("The HSM", Ckr.of(ex)).text(),
            "Check that the device is connected, that %s".formatted(settings)
                + " is the right token (latchkey.kms.pkcs11.*), and that its keys have different"
                + " labels.",
            ex);
  }
}
