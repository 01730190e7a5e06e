package dev.latchkey.key;

import java.security.PublicKey;

/**
 * Describes a signing key whose private key stays in a KMS. This record holds nothing secret.
 *
 * <p>Compare the public keys to find out whether two keys are the same. After a restore from
 * backup, a KMS may use the same reference for another key.
 *
 * @param reference the name of the key in the KMS, such as {@code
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
