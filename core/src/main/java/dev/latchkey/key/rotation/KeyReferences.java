package dev.latchkey.key.rotation;

import dev.latchkey.key.KeysetId;

/**
 * Counts the data that is still encrypted with a key, such as the rows of a table. As long as there
 * is some, or it cannot be counted, Latchkey neither destroys the key nor disables it
 * automatically. In a Spring application, Latchkey uses every bean of this type.
 *
 * <p>Latchkey stores {@link #what()} and the name of the bean next to each keyset that the bean
 * {@linkplain #covers covers}, or next to all if it covers none. From then on, an instance without
 * that bean does not destroy keys of those keysets.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface KeyReferences {

  /**
   * Counts what is still encrypted with a key. Runs immediately before the use of the key ends, and
   * does not delay the refresh of the keyset. A count that takes more than ten seconds is logged as
   * a warning.
   *
   * @param keyset the keyset of the key; return 0 for keysets other than those you count
   * @param keyId the id of the key, as the endpoint shows it
   * @throws RuntimeException if it cannot be counted. The operator sees the message and action of a
   *     {@link dev.latchkey.LatchkeyException}, and only the type of any other
   */
  long count(KeysetId keyset, long keyId);

  /**
   * Whether this counts everything that the application stores with a keyset. Only then is a count
   * of 0 evidence that a key is no longer needed. A recent use of the key still prevents its end
   * without force.
   */
  default boolean covers(KeysetId keyset) {
    return false;
  }

  /**
   * What is counted, in the plural, such as {@code rows of customer.iban}. Must be the same after
   * every restart.
   */
  default String what() {
    return "references";
  }
}
