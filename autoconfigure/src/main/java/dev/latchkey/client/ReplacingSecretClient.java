package dev.latchkey.client;

/**
 * A {@link SecretClient} for a bean that has no hook for credentials, and must be wrapped or
 * replaced.
 *
 * @param <T> type of the client's bean
 * @since 0.1
 */
public interface ReplacingSecretClient<T> extends SecretClient<T> {

  /**
   * Returns the bean that the application gets instead. Latchkey calls this after the client is
   * initialized, and before other post-processors wrap it. Opens no connection.
   *
   * <p>Spring still destroys the original. If the replacement is {@link AutoCloseable} or a {@code
   * DisposableBean}, Latchkey closes it after the beans that use it, and before it revokes the
   * secret's lease.
   *
   * @param bean name of the client's bean
   * @throws dev.latchkey.LatchkeyException if this client cannot use the credentials
   */
  T replace(T client, String bean, RotatingCredentials credentials);

  /** Prepares the original for {@link #replace}, which follows. Most clients need nothing here. */
  @Override
  default void connect(T client, String bean, RotatingCredentials credentials) {}
}
