package dev.latchkey.keyset;

import java.security.GeneralSecurityException;

/**
 * Re-encrypts ciphertexts of a keyset with its primary key.
 *
 * @deprecated use {@link dev.latchkey.key.live.Reencryptor}
 */
@Deprecated(since = "0.1")
public interface Reencryptor extends dev.latchkey.key.live.Reencryptor {

  /** The former name of {@link #identifies}. */
  default boolean leavesId(long keyId) {
    return identifies(keyId);
  }

  /** The former name of {@link #usesPrimaryKey}. */
  default boolean isUnderPrimaryKey(byte[] ciphertext) {
    return usesPrimaryKey(ciphertext);
  }

  /** The former name of {@link #needsReencryption}. */
  default boolean needsRenewal(byte[] ciphertext) {
    return needsReencryption(ciphertext);
  }

  /** The former name of {@link #reencrypt}. */
  default byte[] renew(byte[] ciphertext, byte[] associatedData) throws GeneralSecurityException {
    return reencrypt(ciphertext, associatedData);
  }
}
