package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.AccessRefusedException;
import dev.latchkey.internal.AccessRefusedException.Kind;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
import dev.latchkey.vault.internal.login.MissingCredentialException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The store of an operator's command. It uses the operator's token if there is one. If Vault
 * refuses that token, it tries the application's login, which may have more permissions.
 */
public final class OperatorStore implements AutoCloseable {

  private static final String LOG_IN =
      "To act as an operator, set VAULT_ADDR to the value of latchkey.vault.uri. Then run `vault"
          + " login`, or set VAULT_TOKEN to your own token.";

  /** The login that a command tries first. */
  enum Login {
    APPLICATION,
    /** The token in {@code VAULT_TOKEN}. */
    GIVEN_TOKEN,
    /** The token of {@code vault login} or of an agent, which may be meant for other work. */
    STORED_TOKEN
  }

  private final Backend first;
  private final @Nullable Supplier<Backend> application;
  private final Login firstLogin;
  private final Consumer<String> notes;

  private @Nullable Backend second;

  /** Why the operator's token is invalid, once Vault has said so. */
  private volatile @Nullable LatchkeyException rejection;

  /**
   * @param logins one login, or the operator's followed by the application's
   */
  OperatorStore(List<Supplier<Backend>> logins, Login firstLogin, Consumer<String> notes) {
    this.first = logins.get(0).get();
    this.application = logins.size() > 1 ? logins.get(1) : null;
    this.firstLogin = firstLogin;
    this.notes = notes;
  }

  /**
   * Runs a task, which must be safe to repeat after a failure.
   *
   * @throws LatchkeyException the failure with the first login, if the task fails with both
   */
  public <T> T call(Function<Backend, T> task) {
    LatchkeyException failure = rejection;
    if (failure == null) {
      try {
        return task.apply(first);
      } catch (LatchkeyException ex) {
        failure = ex;
      }
    }
    if (application == null || !mayBeDueToToken(failure)) {
      throw advised(failure);
    }
    if (AccessRefusedException.kindOf(failure).orElse(null) == Kind.TOKEN) {
      rejection = failure;
    }
    try {
      return task.apply(second(application));
    } catch (LatchkeyException ex) {
      throw ofBoth(failure, ex);
    }
  }

  /** Runs a task without a result, as {@link #call} does. */
  public void run(Consumer<Backend> task) {
    call(
        backend -> {
          task.accept(backend);
          return backend;
        });
  }

  /**
   * A stored token must not stop what the application's login can do. Besides a refusal, it can
   * cause an error of a gateway, or lack the cubbyhole that proves a read.
   */
  private boolean mayBeDueToToken(LatchkeyException failure) {
    return isRefusal(failure)
        || (firstLogin == Login.STORED_TOKEN
            && failure instanceof StoreUnavailableException
            && Failures.cause(failure, IOException.class).isEmpty());
  }

  private LatchkeyException ofBoth(LatchkeyException ofOperator, LatchkeyException ofApplication) {
    if (!isRefusal(ofOperator)) {
      return ofOperator;
    }
    if (ofApplication instanceof WriteConflictException) {
      return ofApplication;
    }
    return new LatchkeyException(
        String.valueOf(ofOperator.getMessage()),
        "%s The application's login failed too: %s"
            .formatted(advised(ofOperator).action(), ofApplication.getMessage()),
        ofOperator);
  }

  /** The references in properties are looked up concurrently. */
  private synchronized Backend second(Supplier<Backend> login) {
    if (second == null) {
      notes.accept("A request with your token failed. Trying the application's login.");
      second = login.get();
    }
    return second;
  }

  /** The secrets of the store. Each request goes through {@link #call}. */
  public SecretSource secrets() {
    return (SecretSource)
        Proxy.newProxyInstance(
            SecretSource.class.getClassLoader(),
            new Class<?>[] {SecretSource.class},
            (proxy, method, arguments) ->
                call(backend ->
                        Optional.ofNullable(
                            ReflectionUtils.invokeMethod(method, backend.secrets(), arguments)))
                    .orElse(null));
  }

  private static boolean isRefusal(LatchkeyException failure) {
    return AccessRefusedException.kindOf(failure).filter(kind -> kind != Kind.LOGIN).isPresent();
  }

  /** An operator needs a login of their own, and no copy of the application's credentials. */
  static LatchkeyException withoutLogin(LatchkeyException failure) {
    return new LatchkeyException(
        String.valueOf(failure.getMessage()),
        "This shell has no login for the server of the project. " + LOG_IN,
        failure);
  }

  /** Vault's advice is for an application, whose login should rarely write secrets. */
  private LatchkeyException advised(LatchkeyException failure) {
    if (Failures.cause(failure, MissingCredentialException.class).isPresent()) {
      return withoutLogin(failure);
    }
    Kind refused = AccessRefusedException.kindOf(failure).orElse(null);
    if (refused == null) {
      return failure;
    }
    String advice =
        firstLogin != Login.APPLICATION
            ? "Use a valid token that may read and write the path: run `vault login`, or set"
                + " VAULT_TOKEN, which takes precedence. `vault token lookup` shows its policies."
            : "The command used the application's login, which needs no further permission. "
                + LOG_IN;
    if (refused == Kind.MOUNT) {
      advice += " Also check the mount, which is the first part of the path: `vault secrets list`.";
    }
    return new LatchkeyException(String.valueOf(failure.getMessage()), advice, failure);
  }

  @Override
  public void close() {
    try (first) {
      if (second != null) {
        second.close();
      }
    }
  }
}
