package dev.latchkey.key;

import java.security.PublicKey;

/**
 * A key whose private half stays in a KMS. Holds nothing secret.
 *
 * <p>Only the public key identifies it. After a restore from backup, a KMS may use the same
 * reference for another key.
 *
 * @param reference how the KMS and its operator find the key, such as {@code
 *     transit/latchkey.shop.tokens.ecdsa-p256:3}. It is stored in the keyset, and shown by the
 *     endpoint
 * @since 0.1
 */
public record SigningKey(String reference, SigningAlgorithm algorithm, PublicKey publicKey) {

  public SigningKey {
    publicKey = algorithm.publicKey(publicKey.getEncoded()); // no handle of a provider is kept
  }

  @Override
  public String toString() {
    return reference;
  }
}
