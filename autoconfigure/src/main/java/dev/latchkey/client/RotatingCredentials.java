package dev.latchkey.client;

import dev.latchkey.internal.Causes;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.FallbackLogin;
import dev.latchkey.secret.internal.SecretNeeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a client logs in with, from a {@link RotatingSecret}. The object stays the
 * same while they rotate: ask it for each login.
 *
 * <p>A server may reject credentials that rotated a moment ago. {@link #login} then reads the
 * secret again and retries; clients that log in on their own use {@link #reject}, {@link #next} and
 * {@link #accept}. All callers of one client share one read. On an event loop, use {@link
 * ReactiveLogin}.
 *
 * @since 0.1
 */
public final class RotatingCredentials {

  /** How long a login waits for the secret's store. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Vault cannot change a password in the server and in its own storage at the same time. The
   * second read comes after that instant.
   */
  static final int RETRIES = 2;

  private final RotatingSecret secret;
  private final ClientSecret client;
  private final String clientName;
  private final @Nullable String defaultUsername;
  private final boolean isUsernameInherited;
  private final AtomicReference<@Nullable UsernamePassword> rejected = new AtomicReference<>();
  private volatile boolean isUsernameOptional;

  RotatingCredentials(
      RotatingSecret secret, ClientSecret client, @Nullable String defaultUsername) {
    this(secret, client, defaultUsername, false);
  }

  private RotatingCredentials(
      RotatingSecret secret,
      ClientSecret client,
      @Nullable String defaultUsername,
      boolean isUsernameInherited) {
    this.isUsernameInherited = isUsernameInherited;
    this.secret = secret;
    this.client = client;
    this.clientName = client.prefix() == null ? "the application" : client.prefix();
    this.defaultUsername = defaultUsername;
    SecretNeeds.add(secret, client, client::requirePassword);
  }

  /** Credentials from the fields {@code username} and {@code password} of a secret. */
  public static RotatingCredentials of(RotatingSecret secret) {
    return of(secret, "username", "password");
  }

  /** Credentials from two fields of a secret. */
  public static RotatingCredentials of(
      RotatingSecret secret, String usernameField, String passwordField) {
    return new RotatingCredentials(
        secret, new ClientSecret(null, secret.name(), usernameField, passwordField), null);
  }

  /** The same credentials, with a username for a secret that holds none. */
  public RotatingCredentials withDefaultUsername(@Nullable String username) {
    return new RotatingCredentials(
        secret, client, isUsernameInherited ? defaultUsername : username, isUsernameInherited);
  }

  /** Returns credentials with a username that was not bound, and replaces the client's default. */
  RotatingCredentials withInheritedUsername(String username) {
    return new RotatingCredentials(secret, client, username, true);
  }

  /** The secret that they are from. */
  public RotatingSecret secret() {
    return secret;
  }

  /**
   * Another property next to the one that names the secret, such as {@code
   * latchkey.datasource.role}; null if no property names it.
   */
  public @Nullable String property(String name) {
    return client.prefix() == null ? null : client.prefix() + "." + name;
  }

  /**
   * The newest credentials that this instance knows. Asking for them costs no I/O.
   *
   * @throws dev.latchkey.secret.StaleSecretException if the secret is stale
   * @throws dev.latchkey.LatchkeyException if the secret holds no password
   */
  public UsernamePassword current() {
    return of(secret.current());
  }

  /**
   * Replaced credentials for a replica that does not know the current ones yet. They are present
   * until shortly before their overlap ends: close their connections then. A KV secret has none.
   * Asking for them costs no I/O.
   */
  public Optional<UsernamePassword> fallback() {
    return secret instanceof FallbackLogin logins
        ? logins.fallback().map(value -> of(value))
        : Optional.empty();
  }

  private UsernamePassword of(SecretValue value) {
    return new UsernamePassword(
        this,
        value,
        !client.usernameField().isEmpty() && value.has(client.usernameField())
            ? requiredUsername(value)
            : defaultUsername,
        client.require(client.passwordField(), "password-field", value));
  }

  /** A client that asks whether there is a username can log in without one. */
  void usernameIsOptional() {
    isUsernameOptional = true;
  }

  void usernameIsUsed() {
    if (defaultUsername == null && !isUsernameOptional) {
      SecretNeeds.add(secret, List.of(client, "username"), this::requiredUsername);
    }
  }

  String requiredUsername(SecretValue value) {
    return client.require(client.usernameField(), "username-field", value);
  }

  /**
   * Reads the secret again, and gives what is the newest then.
   *
   * @param atMost how long to wait for the store; the read continues in the background
   */
  public UsernamePassword refresh(Duration atMost) {
    secret.refresh(atMost);
    return current();
  }

  /** Calls {@code listener} with the new credentials after each rotation. */
  public void onRotation(Consumer<UsernamePassword> listener) {
    secret.onRotation(value -> listener.accept(of(value)));
  }

  /**
   * Logs in. If the server rejects the credentials, reads the secret again and retries, twice at
   * most.
   *
   * @param rejects whether a failure says that the server rejected the credentials; asked about its
   *     causes and suppressed exceptions too
   * @return what the login gives, such as a connection
   * @throws X if the login fails for another reason, or the newest credentials are rejected too
   */
  public <C, X extends Exception> C login(Login<C, X> login, Predicate<Exception> rejects)
      throws X {
    UsernamePassword used = current();
    for (int retries = 0; ; retries++) {
      try {
        C result = login.with(used);
        accept(used);
        return result;
      } catch (Exception ex) {
        if (!anyCause(ex, rejects)) {
          throw ex;
        }
        if (retries == RETRIES) {
          reject(used);
          throw ex;
        }
        used = afterRejection(used);
      }
    }
  }

  static boolean anyCause(Throwable failure, Predicate<Exception> test) {
    return Causes.of(failure).anyMatch(each -> each instanceof Exception ex && test.test(ex));
  }

  /**
   * Reports that the server accepted credentials. The status then no longer shows this client's
   * rejected logins. Costs no I/O.
   */
  public void accept(UsernamePassword used) {
    used.accept(secret, clientName);
    UsernamePassword last = rejected.get();
    if (used.equals(last)) {
      rejected.compareAndSet(last, null);
    }
  }

  /**
   * Reports that the server rejected credentials, and returns those to retry with: the same ones if
   * the store has no others. Waits for the store for five seconds at most.
   */
  public UsernamePassword afterRejection(UsernamePassword used) {
    used.reject(secret, clientName, TIMEOUT);
    return current();
  }

  /** Takes note that the server rejected credentials, and reads the secret in the background. */
  public void reject(UsernamePassword used) {
    rejected.set(used);
    used.reject(secret, clientName, Duration.ZERO);
  }

  /** Whether the current credentials were rejected, so that {@link #next} waits for newer ones. */
  public boolean isRejected() {
    UsernamePassword last = rejected.get();
    return last != null && last.isOf(secret.current());
  }

  /** The credentials for the next login: newer ones if the current ones were rejected. */
  public UsernamePassword next() {
    UsernamePassword last = rejected.get();
    if (last != null) {
      if (last.isOf(secret.current())) {
        secret.refresh(TIMEOUT);
      }
      rejected.compareAndSet(last, null); // the server may accept them by now
    }
    return current();
  }

  /** The property and the secret, for messages. */
  @Override
  public String toString() {
    return client.describe();
  }

  /** A login, such as one that opens a connection. */
  @FunctionalInterface
  public interface Login<C, X extends Exception> {

    C with(UsernamePassword credentials) throws X;
  }
}
