package dev.latchkey.client;

/**
 * A {@link SecretClient} for a bean whose credentials cannot be changed, so that the bean must be
 * wrapped or replaced.
 *
 * @param <T> type of the client's bean
 * @since 0.1
 */
public interface ReplacingSecretClient<T> extends SecretClient<T> {

  /**
   * Returns the object that replaces the client in the application context. Latchkey calls this
   * method after the client is initialized, and before other post-processors wrap it. Do not open a
   * connection here.
   *
   * <p>Spring still destroys the original bean. If the replacement is {@link AutoCloseable} or a
   * {@code DisposableBean}, Latchkey closes it after the beans that use it, and before it revokes
   * the secret's lease.
   *
   * @param bean name of the client's bean
   * @throws dev.latchkey.LatchkeyException if this client cannot use the credentials
   */
  T replace(T client, String bean, RotatingCredentials credentials);

  /** Prepares the original bean before {@link #replace} is called. Does nothing by default. */
  @Override
  default void connect(T client, String bean, RotatingCredentials credentials) {}
}
