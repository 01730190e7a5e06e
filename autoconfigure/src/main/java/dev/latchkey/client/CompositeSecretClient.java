package dev.latchkey.client;

import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Connects a bean that consists of named parts, each with a secret of its own, such as a repository
 * of OAuth2 client registrations. Declare one as a {@code static @Bean}.
 *
 * <p>Each part has the same properties as a {@link SecretClient}, such as {@code
 * <prefix>.<part>.secret}. Several composite clients, such as a blocking and a reactive client, may
 * share a prefix. Startup fails if a property names a part that none of their beans has.
 *
 * @param <T> type of the bean
 * @since 0.1
 */
public interface CompositeSecretClient<T> {

  /** Returns the prefix of the properties, such as {@code latchkey.oauth2.clients}. */
  String prefix();

  /** Returns the type of the bean. */
  Class<T> type();

  /** Returns the term for a part in messages, such as {@code client registration}. */
  String partName();

  /**
   * Returns the names of a bean's parts.
   *
   * @param configured the names of the parts that the properties mention; use them if the bean can
   *     find a part by its name, but cannot list its parts
   */
  Collection<String> parts(T client, Set<String> configured);

  /**
   * Returns the object that replaces the bean in the application context, as {@link
   * ReplacingSecretClient#replace} does.
   *
   * @param bean name of the bean
   * @param credentials the credentials of each part that has a secret, by the name that {@link
   *     #parts} has returned; never empty
   * @throws dev.latchkey.LatchkeyException if a part cannot use its credentials
   */
  T replace(T client, String bean, Map<String, RotatingCredentials> credentials);
}
