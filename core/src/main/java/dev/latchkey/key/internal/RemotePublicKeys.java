package dev.latchkey.key.internal;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Key;
import com.google.crypto.tink.Parameters;
import com.google.crypto.tink.PublicKeyVerify;
import com.google.crypto.tink.jwt.JwtEcdsaParameters;
import com.google.crypto.tink.jwt.JwtEcdsaPublicKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1Parameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1PublicKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPssParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPssPublicKey;
import com.google.crypto.tink.signature.EcdsaParameters;
import com.google.crypto.tink.signature.EcdsaPublicKey;
import com.google.crypto.tink.signature.Ed25519Parameters;
import com.google.crypto.tink.signature.Ed25519PublicKey;
import com.google.crypto.tink.signature.RsaSsaPkcs1Parameters;
import com.google.crypto.tink.signature.RsaSsaPkcs1PublicKey;
import com.google.crypto.tink.signature.RsaSsaPssParameters;
import com.google.crypto.tink.signature.RsaSsaPssPublicKey;
import com.google.crypto.tink.signature.SignaturePublicKey;
import com.google.crypto.tink.subtle.EcdsaVerifyJce;
import com.google.crypto.tink.subtle.Ed25519Verify;
import com.google.crypto.tink.subtle.RsaSsaPkcs1VerifyJce;
import com.google.crypto.tink.subtle.RsaSsaPssVerifyJce;
import com.google.crypto.tink.util.Bytes;
import dev.latchkey.key.SigningKey;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECPoint;
import java.util.Optional;

/** Converts the public key that a KMS returns to the one that Tink has for a template. */
@AccessesKeyMaterial
@AccessesPartialKey
public final class RemotePublicKeys {

  private RemotePublicKeys() {}

  static Key of(SigningKey key, Parameters parameters, int keyId) throws GeneralSecurityException {
    Optional<Integer> id = Optional.of(keyId).filter(it -> parameters.hasIdRequirement());
    return switch (parameters) {
      case JwtEcdsaParameters jwt -> {
        JwtEcdsaPublicKey.Builder builder = JwtEcdsaPublicKey.builder().setParameters(jwt);
        id.ifPresent(builder::setIdRequirement);
        yield builder.setPublicPoint(point(key)).build();
      }
      case JwtRsaSsaPkcs1Parameters jwt -> {
        JwtRsaSsaPkcs1PublicKey.Builder builder =
            JwtRsaSsaPkcs1PublicKey.builder().setParameters(jwt);
        id.ifPresent(builder::setIdRequirement);
        yield builder.setModulus(modulus(key)).build();
      }
      case JwtRsaSsaPssParameters jwt -> {
        JwtRsaSsaPssPublicKey.Builder builder = JwtRsaSsaPssPublicKey.builder().setParameters(jwt);
        id.ifPresent(builder::setIdRequirement);
        yield builder.setModulus(modulus(key)).build();
      }
      case EcdsaParameters ecdsa ->
          EcdsaPublicKey.builder()
              .setParameters(ecdsa)
              .setIdRequirement(id.orElse(null))
              .setPublicPoint(point(key))
              .build();
      case RsaSsaPkcs1Parameters rsa ->
          RsaSsaPkcs1PublicKey.builder()
              .setParameters(rsa)
              .setIdRequirement(id.orElse(null))
              .setModulus(modulus(key))
              .build();
      case RsaSsaPssParameters rsa ->
          RsaSsaPssPublicKey.builder()
              .setParameters(rsa)
              .setIdRequirement(id.orElse(null))
              .setModulus(modulus(key))
              .build();
      case Ed25519Parameters ed25519 -> {
        byte[] encoded = as(EdECPublicKey.class, key).getEncoded();
        int length = Ed25519Verify.PUBLIC_KEY_LEN;
        yield Ed25519PublicKey.create(
            ed25519.getVariant(),
            Bytes.copyFrom(encoded, encoded.length - length, length),
            id.orElse(null));
      }
      default -> throw new GeneralSecurityException("No KMS signs with " + parameters);
    };
  }

  private static ECPoint point(SigningKey key) throws GeneralSecurityException {
    return as(ECPublicKey.class, key).getW();
  }

  private static BigInteger modulus(SigningKey key) throws GeneralSecurityException {
    return as(RSAPublicKey.class, key).getModulus();
  }

  private static <K extends PublicKey> K as(Class<K> type, SigningKey key)
      throws GeneralSecurityException {
    if (!type.isInstance(key.publicKey())) {
      throw new GeneralSecurityException("%s is a key for %s".formatted(key, key.algorithm()));
    }
    return type.cast(key.publicKey());
  }

  /** The key itself, or the one that verifies the last part of a token. */
  public static SignaturePublicKey forSignatures(Key key) {
    return switch (key) {
      case JwtEcdsaPublicKey jwt -> jwt.getEcdsaPublicKey();
      case JwtRsaSsaPkcs1PublicKey jwt -> jwt.getRsaSsaPkcs1PublicKey();
      case JwtRsaSsaPssPublicKey jwt -> jwt.getRsaSsaPssPublicKey();
      default -> (SignaturePublicKey) key;
    };
  }

  public static PublicKeyVerify verifier(SignaturePublicKey key) throws GeneralSecurityException {
    return switch (key) {
      case EcdsaPublicKey ecdsa -> EcdsaVerifyJce.create(ecdsa);
      case RsaSsaPkcs1PublicKey rsa -> RsaSsaPkcs1VerifyJce.create(rsa);
      case RsaSsaPssPublicKey rsa -> RsaSsaPssVerifyJce.create(rsa);
      default -> Ed25519Verify.create((Ed25519PublicKey) key);
    };
  }
}
