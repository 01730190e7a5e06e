package dev.latchkey.pkcs11.internal;

import com.google.crypto.tink.subtle.Bytes;
import com.google.crypto.tink.subtle.Random;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.Provider;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * AES-GCM inside a token. A ciphertext begins with its IV, which is random: a token accepts the
 * same one twice.
 */
@AccessesKeyMaterial
record TokenCipher(Provider provider, Key key) {

  private static final int IV_BYTES = 12;
  private static final int TAG_BITS = 128;

  /**
   * Encrypts, and verifies that the token decrypts the result: the library of some devices replaces
   * the IV, and Java's provider does not return the new one.
   */
  byte[] encrypt(byte[] plaintext, byte[] associatedData) throws GeneralSecurityException {
    byte[] iv = Random.randBytes(IV_BYTES);
    byte[] ciphertext =
        Bytes.concat(iv, cipher(Cipher.ENCRYPT_MODE, iv, associatedData).doFinal(plaintext));
    byte[] decrypted =
        cipher(Cipher.DECRYPT_MODE, iv, associatedData)
            .doFinal(ciphertext, IV_BYTES, ciphertext.length - IV_BYTES);
    boolean same = MessageDigest.isEqual(plaintext, decrypted);
    Arrays.fill(decrypted, (byte) 0);
    if (!same) {
      throw new GeneralSecurityException("it does not decrypt what it encrypted");
    }
    return ciphertext;
  }

  /** Decrypts. Returns empty if the ciphertext is not authentic, and the token works. */
  Optional<byte[]> decrypt(byte[] ciphertext, byte[] associatedData)
      throws GeneralSecurityException {
    if (ciphertext.length < IV_BYTES) {
      return Optional.empty();
    }
    byte[] iv = Arrays.copyOf(ciphertext, IV_BYTES);
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, iv, associatedData)
              .doFinal(ciphertext, IV_BYTES, ciphertext.length - IV_BYTES));
    } catch (AEADBadTagException ex) {
      encrypt(new byte[1], associatedData); // some tokens report every failure like this one
      return Optional.empty();
    }
  }

  private Cipher cipher(int mode, byte[] iv, byte[] associatedData)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", provider);
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, iv));
    cipher.updateAAD(associatedData);
    return cipher;
  }
}
