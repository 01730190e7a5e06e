package dev.latchkey.key;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;

/**
 * A signature algorithm for private keys that stay in a KMS. It consists of a scheme, a key size
 * and a hash function.
 *
 * @since 0.1
 */
public enum SigningAlgorithm {
  ECDSA_P256_SHA256(Scheme.ECDSA, 256, 256),
  ECDSA_P384_SHA384(Scheme.ECDSA, 384, 384),
  ECDSA_P384_SHA512(Scheme.ECDSA, 384, 512),
  ECDSA_P521_SHA512(Scheme.ECDSA, 521, 512),
  RSA_PKCS1_2048_SHA256(Scheme.RSA_PKCS1, 2048, 256),
  RSA_PKCS1_3072_SHA256(Scheme.RSA_PKCS1, 3072, 256),
  RSA_PKCS1_3072_SHA384(Scheme.RSA_PKCS1, 3072, 384),
  RSA_PKCS1_4096_SHA512(Scheme.RSA_PKCS1, 4096, 512),
  RSA_PSS_2048_SHA256(Scheme.RSA_PSS, 2048, 256),
  RSA_PSS_3072_SHA256(Scheme.RSA_PSS, 3072, 256),
  RSA_PSS_3072_SHA384(Scheme.RSA_PSS, 3072, 384),
  RSA_PSS_4096_SHA512(Scheme.RSA_PSS, 4096, 512),
  ED25519(Scheme.ED25519, 255, 512);

  /** The signature schemes. Each RSA key has the public exponent 65537. */
  public enum Scheme {
    /** ECDSA on the NIST curve of the key's size. Signatures are encoded in DER. */
    ECDSA,
    /** RSASSA-PKCS1-v1_5. */
    RSA_PKCS1,
    /** RSASSA-PSS. MGF1 uses the same hash function, and the salt is as long as a digest. */
    RSA_PSS,
    /** Pure Ed25519, which signs the whole message and not a digest. */
    ED25519
  }

  private final Scheme scheme;
  private final int keySize;
  private final int hashSize;

  SigningAlgorithm(Scheme scheme, int keySize, int hashSize) {
    this.scheme = scheme;
    this.keySize = keySize;
    this.hashSize = hashSize;
  }

  public Scheme scheme() {
    return scheme;
  }

  /** Returns the size of the curve or of the modulus, in bits. */
  public int keySize() {
    return keySize;
  }

  /** Returns the output size of the SHA-2 hash function, in bits. */
  public int hashSize() {
    return hashSize;
  }

  /** Computes the digest of a message, for a KMS that signs digests. Does not apply to Ed25519. */
  public byte[] digest(byte[] message) {
    try {
      return MessageDigest.getInstance(hash()).digest(message);
    } catch (NoSuchAlgorithmException ex) {
      throw new IllegalStateException(hash() + " is not available", ex);
    }
  }

  /** Returns the name to pass to {@code KeyPairGenerator.getInstance}, such as {@code EC}. */
  public String keyAlgorithm() {
    return switch (scheme) {
      case ECDSA -> "EC";
      case RSA_PKCS1, RSA_PSS -> "RSA";
      case ED25519 -> "Ed25519";
    };
  }

  /**
   * Returns the parameters with which a {@code KeyPairGenerator} creates keys for this algorithm.
   */
  public AlgorithmParameterSpec keyParameters() {
    return switch (scheme) {
      case ECDSA -> new ECGenParameterSpec("secp%sr1".formatted(keySize));
      case RSA_PKCS1, RSA_PSS -> new RSAKeyGenParameterSpec(keySize, RSAKeyGenParameterSpec.F4);
      case ED25519 -> NamedParameterSpec.ED25519;
    };
  }

  /**
   * Returns a new {@link Signature} for this algorithm. Its parameters are set, but you still have
   * to initialize it with a key.
   */
  public Signature newSignature() throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (scheme) {
              case ECDSA -> "SHA%swithECDSA".formatted(hashSize);
              case RSA_PKCS1 -> "SHA%swithRSA".formatted(hashSize);
              case RSA_PSS -> "RSASSA-PSS";
              case ED25519 -> "Ed25519";
            });
    if (scheme == Scheme.RSA_PSS) {
      signature.setParameter(
          new PSSParameterSpec(hash(), "MGF1", new MGF1ParameterSpec(hash()), hashSize / 8, 1));
    }
    return signature;
  }

  /**
   * Parses a public key.
   *
   * @param encoded the {@code SubjectPublicKeyInfo} of X.509, in DER
   * @throws IllegalArgumentException if it is not a key of this scheme
   */
  public PublicKey publicKey(byte[] encoded) {
    try {
      return KeyFactory.getInstance(keyAlgorithm()).generatePublic(new X509EncodedKeySpec(encoded));
    } catch (GeneralSecurityException ex) {
      throw new IllegalArgumentException("Not a public key for " + this, ex);
    }
  }

  private String hash() {
    return "SHA-" + hashSize;
  }
}
