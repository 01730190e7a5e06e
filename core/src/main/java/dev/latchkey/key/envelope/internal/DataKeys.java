package dev.latchkey.key.envelope.internal;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Wraps data keys with the key-encryption key of one keyset. Both methods throw {@link
 * dev.latchkey.LatchkeyException} if the KMS denies a request or fails.
 *
 * @since 0.1
 */
@AccessesKeyMaterial
public interface DataKeys {

  /** Makes and wraps a random 256-bit key, which is never used again. */
  @AccessesKeyMaterial
  DataKey generate(byte[] associatedData) throws GeneralSecurityException;

  /**
   * Unwraps a data key.
   *
   * @throws GeneralSecurityException only if it was not wrapped for this keyset, or with other
   *     associated data
   */
  @AccessesKeyMaterial
  byte[] unwrap(WrappedKey wrapped, byte[] associatedData) throws GeneralSecurityException;

  /**
   * Decrypts a document that a key-encryption key encrypted itself, without a data key.
   *
   * @return empty if it is not one
   */
  @AccessesKeyMaterial
  default Optional<Direct> decryptDirect(byte[] ciphertext, byte[] associatedData) {
    return Optional.empty();
  }

  /** Called with the key-encryption key of each document that was opened or stored. */
  default void stored(String kek) {}

  /**
   * A document without an envelope.
   *
   * @param kek name of the key-encryption key that opened it
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Direct(String kek, byte[] plaintext) {}

  /**
   * A new data key.
   *
   * @param plaintext the key itself, which the receiver overwrites after use
   * @param kek name of the key-encryption key in its KMS
   * @param material version of that key, if the KMS names it
   * @param wrapped the data key as wrapped by the key-encryption key
   */
  record DataKey(byte[] plaintext, String kek, @Nullable String material, byte[] wrapped) {

    @Override
    public String toString() {
      return "DataKey[kek=%s]".formatted(kek);
    }
  }
}
