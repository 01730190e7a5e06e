package dev.latchkey.fields;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.live.internal.KeysetRegistry;

/**
 * Creates the {@link FieldCipher} of a keyset whose name is not known before the application runs.
 *
 * @since 0.1
 */
public final class FieldCiphers {

  private final KeysetRegistry keysets;

  public FieldCiphers(KeysetRegistry keysets) {
    this.keysets = keysets;
  }

  /**
   * The cipher of a keyset.
   *
   * @throws LatchkeyException if there is no such keyset, if it has no {@code Aead}, or if its
   *     ciphertexts carry no key ID, which shows which key a row needs
   */
  public FieldCipher of(String keyset) {
    Aead aead = keysets.primitive(keyset, Aead.class);
    Reencryptor keys = keysets.reencryptor(keyset);
    long ignored = keys.primaryKeyId();
    return new FieldCipher(aead, keysets.primitiveToReencrypt(keyset, Aead.class), keys);
  }
}
