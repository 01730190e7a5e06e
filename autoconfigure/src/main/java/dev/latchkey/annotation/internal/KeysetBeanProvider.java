package dev.latchkey.annotation.internal;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Optional;

/**
 * Adds beans to keysets, for injection with {@link dev.latchkey.annotation.RotatingKey}: how a
 * module offers more than Tink's primitives. Implementations are listed in {@code
 * META-INF/spring.factories}, since definitions are registered before there are beans.
 *
 * @since 0.1
 */
public interface KeysetBeanProvider {

  /** The beans that a keyset gets from this module. */
  List<KeysetBeanType> beans(ConfiguredKeysets.Keyset keyset);

  /** Why no keyset has a type that this module offers, such as a library that is too old. */
  default Optional<LatchkeyException> whyUnavailable(Class<?> type) {
    return Optional.empty();
  }

  /**
   * The kinds of documents that this module stores next to a keyset, which the application's policy
   * has to allow.
   */
  default List<String> documents(ConfiguredKeysets.Keyset keyset) {
    return List.of();
  }
}
