package dev.latchkey.fields;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.key.live.internal.KeysetRegistry;

/**
 * Creates the {@link FieldCipher} of a keyset whose name is not known before the application runs.
 *
 * @since 0.1
 */
public final class FieldCiphers {

  private final ColumnCiphers ciphers;

  public FieldCiphers(KeysetRegistry keysets) {
    this(ColumnCiphers.of(keysets));
  }

  FieldCiphers(ColumnCiphers ciphers) {
    this.ciphers = ciphers;
  }

  /**
   * The cipher of a keyset.
   *
   * @throws LatchkeyException if there is no such keyset, if it has no {@code Aead}, or if its
   *     ciphertexts carry no key ID, which shows which key a row needs
   */
  public FieldCipher of(String keyset) {
    return new FieldCipher(ciphers, ciphers.keys(keyset));
  }
}
