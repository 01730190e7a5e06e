package dev.latchkey.imports.internal.format;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.Key;
import com.google.crypto.tink.jwt.JwtEcdsaParameters;
import com.google.crypto.tink.jwt.JwtEcdsaPrivateKey;
import com.google.crypto.tink.jwt.JwtEcdsaPublicKey;
import com.google.crypto.tink.jwt.JwtHmacKey;
import com.google.crypto.tink.jwt.JwtHmacParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1Parameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1PrivateKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1PublicKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPssParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPssPrivateKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPssPublicKey;
import com.google.crypto.tink.subtle.EllipticCurves;
import com.google.crypto.tink.util.SecretBigInteger;
import com.google.crypto.tink.util.SecretBytes;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECPoint;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the JDK's keys to Tink's keys for JWTs. A key with a kid signs with it, and verifies
 * tokens with that kid or none. A key without a kid signs without one, and verifies any token.
 */
@AccessesKeyMaterial
@AccessesPartialKey
final class JwtKeyConverter {

  private final int bits;
  private final Optional<String> kid;

  /**
   * @param bits the size of the algorithm's hash, such as 256 for RS256
   */
  JwtKeyConverter(int bits, @Nullable String kid) {
    this.bits = bits;
    this.kid = Optional.ofNullable(kid);
  }

  /** HMAC itself pads a short key with zeros, so the padded key computes the same tags. */
  Key hmac(byte[] secret) throws GeneralSecurityException {
    byte[] padded = Arrays.copyOf(secret, Math.max(secret.length, bits / 8));
    JwtHmacParameters parameters =
        JwtHmacParameters.builder()
            .setKeySizeBytes(padded.length)
            .setAlgorithm(
                bySize(
                    JwtHmacParameters.Algorithm.HS256,
                    JwtHmacParameters.Algorithm.HS384,
                    JwtHmacParameters.Algorithm.HS512))
            .setKidStrategy(
                kid.isPresent()
                    ? JwtHmacParameters.KidStrategy.CUSTOM
                    : JwtHmacParameters.KidStrategy.IGNORED)
            .build();
    JwtHmacKey.Builder key =
        JwtHmacKey.builder()
            .setParameters(parameters)
            .setKeyBytes(SecretBytes.copyFrom(padded, InsecureSecretKeyAccess.get()));
    Arrays.fill(padded, (byte) 0);
    kid.ifPresent(key::setCustomKid);
    return key.build();
  }

  Key pkcs1(RSAPrivateCrtKey key) throws GeneralSecurityException {
    JwtRsaSsaPkcs1Parameters parameters =
        JwtRsaSsaPkcs1Parameters.builder()
            .setModulusSizeBits(key.getModulus().bitLength())
            .setPublicExponent(key.getPublicExponent())
            .setAlgorithm(
                bySize(
                    JwtRsaSsaPkcs1Parameters.Algorithm.RS256,
                    JwtRsaSsaPkcs1Parameters.Algorithm.RS384,
                    JwtRsaSsaPkcs1Parameters.Algorithm.RS512))
            .setKidStrategy(
                kid.isPresent()
                    ? JwtRsaSsaPkcs1Parameters.KidStrategy.CUSTOM
                    : JwtRsaSsaPkcs1Parameters.KidStrategy.IGNORED)
            .build();
    JwtRsaSsaPkcs1PublicKey.Builder half =
        JwtRsaSsaPkcs1PublicKey.builder().setParameters(parameters).setModulus(key.getModulus());
    kid.ifPresent(half::setCustomKid);
    return JwtRsaSsaPkcs1PrivateKey.builder()
        .setPublicKey(half.build())
        .setPrimes(secret(key.getPrimeP()), secret(key.getPrimeQ()))
        .setPrivateExponent(secret(key.getPrivateExponent()))
        .setPrimeExponents(secret(key.getPrimeExponentP()), secret(key.getPrimeExponentQ()))
        .setCrtCoefficient(secret(key.getCrtCoefficient()))
        .build();
  }

  Key pss(RSAPrivateCrtKey key) throws GeneralSecurityException {
    JwtRsaSsaPssParameters parameters =
        JwtRsaSsaPssParameters.builder()
            .setModulusSizeBits(key.getModulus().bitLength())
            .setPublicExponent(key.getPublicExponent())
            .setAlgorithm(
                bySize(
                    JwtRsaSsaPssParameters.Algorithm.PS256,
                    JwtRsaSsaPssParameters.Algorithm.PS384,
                    JwtRsaSsaPssParameters.Algorithm.PS512))
            .setKidStrategy(
                kid.isPresent()
                    ? JwtRsaSsaPssParameters.KidStrategy.CUSTOM
                    : JwtRsaSsaPssParameters.KidStrategy.IGNORED)
            .build();
    JwtRsaSsaPssPublicKey.Builder half =
        JwtRsaSsaPssPublicKey.builder().setParameters(parameters).setModulus(key.getModulus());
    kid.ifPresent(half::setCustomKid);
    return JwtRsaSsaPssPrivateKey.builder()
        .setPublicKey(half.build())
        .setPrimes(secret(key.getPrimeP()), secret(key.getPrimeQ()))
        .setPrivateExponent(secret(key.getPrivateExponent()))
        .setPrimeExponents(secret(key.getPrimeExponentP()), secret(key.getPrimeExponentQ()))
        .setCrtCoefficient(secret(key.getCrtCoefficient()))
        .build();
  }

  /**
   * The JDK's private key lacks the public point. A key agreement with the generator gives its x,
   * and Tink accepts only the right one of the two points with that x.
   */
  Key ecdsa(ECPrivateKey key) throws GeneralSecurityException {
    byte[] x = EllipticCurves.computeSharedSecret(key, key.getParams().getGenerator());
    try {
      return ecdsa(key, x, (byte) 2);
    } catch (GeneralSecurityException ex) {
      return ecdsa(key, x, (byte) 3);
    }
  }

  private Key ecdsa(ECPrivateKey key, byte[] x, byte parity) throws GeneralSecurityException {
    byte[] compressed = ByteBuffer.allocate(1 + x.length).put(parity).put(x).array();
    ECPoint point =
        EllipticCurves.pointDecode(
            key.getParams().getCurve(), EllipticCurves.PointFormatType.COMPRESSED, compressed);
    JwtEcdsaParameters parameters =
        JwtEcdsaParameters.builder()
            .setAlgorithm(
                bySize(
                    JwtEcdsaParameters.Algorithm.ES256,
                    JwtEcdsaParameters.Algorithm.ES384,
                    JwtEcdsaParameters.Algorithm.ES512))
            .setKidStrategy(
                kid.isPresent()
                    ? JwtEcdsaParameters.KidStrategy.CUSTOM
                    : JwtEcdsaParameters.KidStrategy.IGNORED)
            .build();
    JwtEcdsaPublicKey.Builder half =
        JwtEcdsaPublicKey.builder().setParameters(parameters).setPublicPoint(point);
    kid.ifPresent(half::setCustomKid);
    return JwtEcdsaPrivateKey.create(half.build(), secret(key.getS()));
  }

  private <A> A bySize(A with256, A with384, A with512) {
    return bits == 256 ? with256 : bits == 384 ? with384 : with512;
  }

  private static SecretBigInteger secret(BigInteger value) {
    return SecretBigInteger.fromBigInteger(value, InsecureSecretKeyAccess.get());
  }
}
