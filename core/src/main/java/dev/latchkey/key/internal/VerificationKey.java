package dev.latchkey.key.internal;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.signature.EcdsaParameters.SignatureEncoding;
import com.google.crypto.tink.signature.EcdsaPublicKey;
import com.google.crypto.tink.signature.Ed25519PublicKey;
import com.google.crypto.tink.signature.RsaSsaPkcs1PublicKey;
import com.google.crypto.tink.signature.RsaSsaPssPublicKey;
import com.google.crypto.tink.signature.SignaturePublicKey;
import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.KeySpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A public key of a signature keyset, with what a receiver without Tink must know to use it. */
@AccessesKeyMaterial
@AccessesPartialKey
final class VerificationKey {

  /** What precedes the key in the {@code SubjectPublicKeyInfo} of RFC 8410. */
  private static final String ED25519_HEADER = "302a300506032b6570032100";

  private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();

  private final KeyMetadata metadata;
  private final SignaturePublicKey key;
  private final SigningAlgorithm algorithm;

  VerificationKey(KeyMetadata metadata, SignaturePublicKey key) {
    this.metadata = metadata;
    this.key = key;
    this.algorithm = KeysetTemplate.of(metadata.template()).signingAlgorithm().orElseThrow();
  }

  /** Adds the members of RFC 7518 and RFC 8037, and the instructions as {@code note}. */
  void writeTo(ObjectNode jwk) {
    jwk.put("kid", KeyIds.kid(metadata.id())).put("use", "sig");
    if (key instanceof Ed25519PublicKey ed25519) {
      jwk.put("kty", "OKP")
          .put("crv", "Ed25519")
          .put("x", BASE64_URL.encodeToString(ed25519.getPublicKeyBytes().toByteArray()));
    } else if (key instanceof EcdsaPublicKey ecdsa) {
      jwk.put("kty", "EC")
          .put("crv", "P-" + algorithm.keySize())
          .put("x", padded(ecdsa.getPublicPoint().getAffineX()))
          .put("y", padded(ecdsa.getPublicPoint().getAffineY()));
    } else {
      jwk.put("kty", "RSA").put("n", padded(modulus())).put("e", "AQAB");
    }
    alg().ifPresent(name -> jwk.put("alg", name));
    jwk.put("note", instructions());
  }

  /** The key as PEM, below lines of explanation, which RFC 7468 allows. */
  String pem() {
    try {
      byte[] encoded =
          KeyFactory.getInstance(algorithm.keyAlgorithm()).generatePublic(spec()).getEncoded();
      return """
          # Key %s (%s), kid %s
          # %s
          -----BEGIN PUBLIC KEY-----
          %s
          -----END PUBLIC KEY-----
          """
          .formatted(
              metadata.id(),
              metadata.state() == KeyState.PENDING
                  ? "next"
                  : metadata.state().name().toLowerCase(Locale.ROOT),
              KeyIds.kid(metadata.id()),
              instructions(),
              Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded));
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Cannot encode a public key for " + algorithm, ex);
    }
  }

  private String instructions() {
    String hash = "SHA-" + algorithm.hashSize();
    String scheme =
        switch (algorithm.scheme()) {
          case ED25519 -> "Ed25519.";
          case RSA_PKCS1 -> "RSASSA-PKCS1-v1_5 and %s.".formatted(hash);
          case RSA_PSS ->
              "RSASSA-PSS, %1$s, MGF1 with %1$s, and a salt of %2$s bytes."
                  .formatted(hash, algorithm.hashSize() / 8);
          case ECDSA ->
              isDer()
                  ? "ECDSA and %s. The signature is in DER, as OpenSSL expects. For WebCrypto or JOSE, convert it to r and s of %s bytes each."
                      .formatted(hash, keyBytes())
                  : "ECDSA and %s. The signature is r and s of %s bytes each (IEEE P1363). For OpenSSL or Python's cryptography, convert it to DER."
                      .formatted(hash, keyBytes());
        };
    byte[] prefix = key.getOutputPrefix().toByteArray();
    String steps =
        prefix.length == 0
            ? "Verify with " + scheme
            : "Remove the first %s bytes of the signature (hex %s), then verify with %s"
                .formatted(prefix.length, HexFormat.of().formatHex(prefix), scheme);
    return metadata.compromised()
        ? "COMPROMISED: get the keys again once this key is replaced. " + steps
        : steps;
  }

  /** The name of the algorithm in JOSE, if that algorithm accepts the signatures as they are. */
  private Optional<String> alg() {
    if (key.getOutputPrefix().size() > 0
        || isDer()
        || algorithm == SigningAlgorithm.ECDSA_P384_SHA512) {
      return Optional.empty();
    }
    return Optional.of(
        switch (algorithm.scheme()) {
          case ED25519 -> "EdDSA";
          case ECDSA -> "ES" + algorithm.hashSize();
          case RSA_PKCS1 -> "RS" + algorithm.hashSize();
          case RSA_PSS -> "PS" + algorithm.hashSize();
        });
  }

  private boolean isDer() {
    return key instanceof EcdsaPublicKey ecdsa
        && ecdsa.getParameters().getSignatureEncoding().equals(SignatureEncoding.DER);
  }

  private KeySpec spec() throws GeneralSecurityException {
    return switch (key) {
      case Ed25519PublicKey ed25519 ->
          new X509EncodedKeySpec(
              Bytes.concat(
                  HexFormat.of().parseHex(ED25519_HEADER),
                  ed25519.getPublicKeyBytes().toByteArray()));
      case EcdsaPublicKey ecdsa ->
          new ECPublicKeySpec(
              ecdsa.getPublicPoint(), ecdsa.getParameters().getCurveType().toParameterSpec());
      default -> new RSAPublicKeySpec(modulus(), RSAKeyGenParameterSpec.F4);
    };
  }

  private BigInteger modulus() {
    return key instanceof RsaSsaPssPublicKey pss
        ? pss.getModulus()
        : ((RsaSsaPkcs1PublicKey) key).getModulus();
  }

  /** Strict readers require exactly the size of the key, without a byte for the sign. */
  private String padded(BigInteger number) {
    String digits = number.toString(16);
    return BASE64_URL.encodeToString(
        HexFormat.of().parseHex("0".repeat(2 * keyBytes() - digits.length()) + digits));
  }

  private int keyBytes() {
    return Math.ceilDiv(algorithm.keySize(), 8);
  }
}
