package dev.latchkey.rotation;

import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.keyset.KeysetId;

/**
 * Counts the data that is still encrypted with a key. Latchkey uses every bean of this type.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.KeyReferences}
 */
@Deprecated(since = "0.1")
@FunctionalInterface
@SuppressWarnings("FunctionalInterfaceMethodChanged") // the same method, with the former type of ID
public interface KeyCensus extends KeyReferences {

  /**
   * Counts the items that are still encrypted with a key. Return 0 for a keyset that your data does
   * not use.
   */
  long count(KeysetId keyset, long keyId);

  @Override
  default long count(dev.latchkey.key.KeysetId keyset, long keyId) {
    return count(new KeysetId(keyset.owner(), keyset.name()), keyId);
  }

  @Override
  default String what() {
    return "things";
  }
}
