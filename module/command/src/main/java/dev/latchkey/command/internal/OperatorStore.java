package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.failure.AccessRefusedException;
import dev.latchkey.internal.failure.AccessRefusedException.Kind;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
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

  private final Backend first;
  private final @Nullable Supplier<Backend> application;
  private final boolean isOperator;
  private final Consumer<String> notes;

  private @Nullable Backend second;

  /**
   * @param logins one login, or the operator's followed by the application's
   * @param isOperator whether the first one is the operator's
   */
  OperatorStore(List<Supplier<Backend>> logins, boolean isOperator, Consumer<String> notes) {
    this.first = logins.get(0).get();
    this.application = logins.size() > 1 ? logins.get(1) : null;
    this.isOperator = isOperator;
    this.notes = notes;
  }

  /**
   * Runs a task, which must be safe to repeat after a failure.
   *
   * @throws LatchkeyException the failure with the first login, if the task fails with both
   */
  public <T> T call(Function<Backend, T> task) {
    try {
      return task.apply(first);
    } catch (LatchkeyException refusal) {
      if (application == null || !isRefusal(refusal)) {
        throw advised(refusal);
      }
      try {
        return task.apply(second(application));
      } catch (LatchkeyException ex) {
        throw new LatchkeyException(
            String.valueOf(refusal.getMessage()),
            "%s The application's login failed too: %s"
                .formatted(advised(refusal).action(), ex.getMessage()),
            refusal);
      }
    }
  }

  /** The references in properties are looked up concurrently. */
  private synchronized Backend second(Supplier<Backend> login) {
    if (second == null) {
      notes.accept("Vault refuses your token. Trying the application's login.");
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

  /** Vault's advice is for an application, whose login should rarely write secrets. */
  private LatchkeyException advised(LatchkeyException failure) {
    Kind refused = AccessRefusedException.kindOf(failure).orElse(null);
    if (refused == null) {
      return failure;
    }
    String advice =
        isOperator
            ? "Set VAULT_TOKEN to a valid token that may read and write the path. `vault"
                + " token lookup` shows its policies."
            : "The command used the application's login, which needs no further permission. To act"
                + " as an operator, set VAULT_ADDR to the value of latchkey.vault.uri, and"
                + " VAULT_TOKEN to your own token.";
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
