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
    if (parameters instanceof JwtEcdsaParameters jwt) {
      JwtEcdsaPublicKey.Builder builder = JwtEcdsaPublicKey.builder().setParameters(jwt);
      id.ifPresent(builder::setIdRequirement);
      return builder.setPublicPoint(point(key)).build();
    }
    if (parameters instanceof JwtRsaSsaPkcs1Parameters jwt) {
      JwtRsaSsaPkcs1PublicKey.Builder builder =
          JwtRsaSsaPkcs1PublicKey.builder().setParameters(jwt);
      id.ifPresent(builder::setIdRequirement);
      return builder.setModulus(modulus(key)).build();
    }
    if (parameters instanceof JwtRsaSsaPssParameters jwt) {
      JwtRsaSsaPssPublicKey.Builder builder = JwtRsaSsaPssPublicKey.builder().setParameters(jwt);
      id.ifPresent(builder::setIdRequirement);
      return builder.setModulus(modulus(key)).build();
    }
    if (parameters instanceof EcdsaParameters ecdsa) {
      return EcdsaPublicKey.builder()
          .setParameters(ecdsa)
          .setIdRequirement(id.orElse(null))
          .setPublicPoint(point(key))
          .build();
    }
    if (parameters instanceof RsaSsaPkcs1Parameters rsa) {
      return RsaSsaPkcs1PublicKey.builder()
          .setParameters(rsa)
          .setIdRequirement(id.orElse(null))
          .setModulus(modulus(key))
          .build();
    }
    if (parameters instanceof RsaSsaPssParameters rsa) {
      return RsaSsaPssPublicKey.builder()
          .setParameters(rsa)
          .setIdRequirement(id.orElse(null))
          .setModulus(modulus(key))
          .build();
    }
    if (parameters instanceof Ed25519Parameters ed25519) {
      byte[] encoded = as(EdECPublicKey.class, key).getEncoded();
      int length = Ed25519Verify.PUBLIC_KEY_LEN;
      return Ed25519PublicKey.create(
          ed25519.getVariant(),
          Bytes.copyFrom(encoded, encoded.length - length, length),
          id.orElse(null));
    }
    throw new GeneralSecurityException("No KMS signs with " + parameters);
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
    if (key instanceof JwtEcdsaPublicKey jwt) {
      return jwt.getEcdsaPublicKey();
    }
    if (key instanceof JwtRsaSsaPkcs1PublicKey jwt) {
      return jwt.getRsaSsaPkcs1PublicKey();
    }
    return key instanceof JwtRsaSsaPssPublicKey jwt
        ? jwt.getRsaSsaPssPublicKey()
        : (SignaturePublicKey) key;
  }

  public static PublicKeyVerify verifier(SignaturePublicKey key) throws GeneralSecurityException {
    if (key instanceof EcdsaPublicKey ecdsa) {
      return EcdsaVerifyJce.create(ecdsa);
    }
    if (key instanceof RsaSsaPkcs1PublicKey rsa) {
      return RsaSsaPkcs1VerifyJce.create(rsa);
    }
    return key instanceof RsaSsaPssPublicKey rsa
        ? RsaSsaPssVerifyJce.create(rsa)
        : Ed25519Verify.create((Ed25519PublicKey) key);
  }
}
