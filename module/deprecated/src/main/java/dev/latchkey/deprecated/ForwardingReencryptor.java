package dev.latchkey.deprecated;

import dev.latchkey.key.live.Reencryptor;
import java.security.GeneralSecurityException;
import java.util.OptionalLong;

/** A re-encryptor that also has the deprecated type. */
@SuppressWarnings("deprecation")
final class ForwardingReencryptor implements dev.latchkey.keyset.Reencryptor {

  private final Reencryptor target;

  ForwardingReencryptor(Reencryptor target) {
    this.target = target;
  }

  @Override
  public String keyset() {
    return target.keyset();
  }

  @Override
  public long primaryKeyId() {
    return target.primaryKeyId();
  }

  @Override
  public OptionalLong keyId(byte[] ciphertext) {
    return target.keyId(ciphertext);
  }

  @Override
  public boolean identifies(long keyId) {
    return target.identifies(keyId);
  }

  @Override
  public boolean usesPrimaryKey(byte[] ciphertext) {
    return target.usesPrimaryKey(ciphertext);
  }

  @Override
  public boolean needsReencryption(byte[] ciphertext) {
    return target.needsReencryption(ciphertext);
  }

  @Override
  public byte[] reencrypt(byte[] ciphertext, byte[] associatedData)
      throws GeneralSecurityException {
    return target.reencrypt(ciphertext, associatedData);
  }

  @Override
  public String toString() {
    return target.toString();
  }
}
