package dev.latchkey.client;

import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Connects a bean that consists of named parts, each with a secret of its own, such as a repository
 * of OAuth2 client registrations. Declare one as a {@code static @Bean}.
 *
 * <p>{@code <prefix>.<part>} has the properties of a {@link SecretClient}. Several composite
 * clients may share a prefix, such as a blocking and a reactive one. Startup fails if none of their
 * beans has a part that a property names.
 *
 * @param <T> type of the bean
 * @since 0.1
 */
public interface CompositeSecretClient<T> {

  /** Prefix of the properties, such as {@code latchkey.oauth2.clients}. */
  String prefix();

  /** Type of the bean. */
  Class<T> type();

  /** Returns the term for a part in messages, such as {@code client registration}. */
  String partName();

  /**
   * The names of a bean's parts.
   *
   * @param configured the names in the properties, for a bean that can look parts up but cannot
   *     list them
   */
  Collection<String> parts(T client, Set<String> configured);

  /**
   * Returns the bean that the application gets instead, as {@link ReplacingSecretClient#replace}
   * does.
   *
   * @param bean name of the bean
   * @param credentials for each part that has a secret, by the part's own name; never empty
   * @throws dev.latchkey.LatchkeyException if a part cannot use its credentials
   */
  T replace(T client, String bean, Map<String, RotatingCredentials> credentials);
}
