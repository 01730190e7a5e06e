package dev.latchkey.reencryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.test.internal.RotatingKeyset;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.OptionalLong;

/** Encrypts marked text, as encrypted fields do: text without the marker is plaintext. */
final class Texts implements Reencryptor {

  final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");

  /** Runs once, after a page is read and before it is written. */
  Runnable meanwhile = () -> {};

  String encrypt(String plaintext) throws GeneralSecurityException {
    byte[] ciphertext = keys.aead().encrypt(plaintext.getBytes(UTF_8), new byte[0]);
    return "lk:" + Base64.getEncoder().encodeToString(ciphertext);
  }

  String decrypt(String stored) throws GeneralSecurityException {
    return new String(keys.aead().decrypt(ciphertext(stored.getBytes(UTF_8)), new byte[0]), UTF_8);
  }

  private static byte[] ciphertext(byte[] stored) {
    String text = new String(stored, UTF_8);
    return text.startsWith("lk:")
        ? Base64.getDecoder().decode(text.substring(3).strip())
        : new byte[0];
  }

  @Override
  public byte[] reencrypt(byte[] stored, byte[] associatedData) throws GeneralSecurityException {
    meanwhile.run();
    meanwhile = () -> {};
    if (associatedData.length > 0) {
      return associatedData; // as an index does
    }
    String text = new String(stored, UTF_8);
    return usesPrimaryKey(stored)
        ? stored
        : encrypt(text.startsWith("lk:") ? decrypt(text) : text).getBytes(UTF_8);
  }

  @Override
  public boolean needsReencryption(byte[] stored) {
    return true;
  }

  @Override
  public String keyset() {
    return keys.reencryptor().keyset();
  }

  @Override
  public long primaryKeyId() {
    return keys.primaryKeyId();
  }

  @Override
  public OptionalLong keyId(byte[] stored) {
    return keys.reencryptor().keyId(ciphertext(stored));
  }

  @Override
  public boolean identifies(long keyId) {
    return keys.reencryptor().identifies(keyId);
  }

  @Override
  public boolean usesPrimaryKey(byte[] stored) {
    return keys.reencryptor().usesPrimaryKey(ciphertext(stored));
  }
}
