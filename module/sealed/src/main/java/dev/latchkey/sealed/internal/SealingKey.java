package dev.latchkey.sealed.internal;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkePrivateKey;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import com.google.crypto.tink.util.Bytes;
import com.google.crypto.tink.util.SecretBytes;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.TinkKeys;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/**
 * The public half of a master key, which seals values with HPKE (RFC 9180).
 *
 * @param bytes the X25519 public key
 * @param id the first four bytes of its SHA-256, in hexadecimal
 */
@AccessesKeyMaterial
@AccessesPartialKey
record SealingKey(Bytes bytes, String id) {

  static final int BYTES = 32;

  private static final String TEMPLATE = "DHKEM_X25519_HKDF_SHA256_HKDF_SHA256_AES_256_GCM";

  static SealingKey of(byte[] bytes) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
      return new SealingKey(Bytes.copyFrom(bytes), HexFormat.of().formatHex(digest, 0, 4));
    } catch (NoSuchAlgorithmException ex) {
      throw new IllegalStateException("Every Java runtime has SHA-256", ex);
    }
  }

  String base64() {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  HybridEncrypt encryption() throws GeneralSecurityException {
    return primitive(publicKey(), HybridEncrypt.class);
  }

  HybridDecrypt decryptionWith(SecretBytes privateKey) throws GeneralSecurityException {
    return primitive(HpkePrivateKey.create(publicKey(), privateKey), HybridDecrypt.class);
  }

  private HpkePublicKey publicKey() throws GeneralSecurityException {
    HpkeParameters parameters = (HpkeParameters) TinkKeys.parameters(KeysetTemplate.of(TEMPLATE));
    return HpkePublicKey.create(parameters, bytes, HexFormat.fromHexDigits(id));
  }

  private static <P> P primitive(Key key, Class<P> type) throws GeneralSecurityException {
    return TinkKeys.primitive(
        KeysetHandle.newBuilder().addEntry(KeysetHandle.importKey(key).makePrimary()).build(),
        type);
  }
}
