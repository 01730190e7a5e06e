package dev.latchkey.key.internal.token;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.Mac;
import com.google.crypto.tink.Parameters;
import com.google.crypto.tink.PrivateKey;
import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.PublicKeyVerify;
import com.google.crypto.tink.jwt.JwtEcdsaParameters;
import com.google.crypto.tink.jwt.JwtEcdsaPrivateKey;
import com.google.crypto.tink.jwt.JwtHmacKey;
import com.google.crypto.tink.jwt.JwtHmacParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1Parameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1PrivateKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPssParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPssPrivateKey;
import com.google.crypto.tink.jwt.JwtSignaturePublicKey;
import com.google.crypto.tink.mac.HmacKey;
import com.google.crypto.tink.mac.HmacParameters;
import com.google.crypto.tink.subtle.EcdsaSignJce;
import com.google.crypto.tink.subtle.PrfMac;
import com.google.crypto.tink.subtle.RsaSsaPkcs1SignJce;
import com.google.crypto.tink.subtle.RsaSsaPssSignJce;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.RemotePublicKeys;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A key for JWTs that signs and verifies bytes. Tink's own primitives for such keys also write the
 * header and judge the claims, which another library may have to do.
 */
@AccessesKeyMaterial
@AccessesPartialKey
public final class TokenKey {

  private final long id;
  private final Key key;
  private final String algorithm;
  private final @Nullable String kid;

  // Created on first use: Tink tests an RSA key with a signature, and most keys never sign again.
  private volatile @Nullable PublicKeySign signer;
  private volatile @Nullable PublicKeyVerify verifier;

  private TokenKey(long id, Key key, String algorithm) {
    this.id = id;
    this.key = key;
    this.algorithm = algorithm;
    this.kid =
        (key instanceof JwtHmacKey secret ? secret.getKid() : publicKey().getKid()).orElse(null);
  }

  /** The keys of a keyset that verify tokens, without those for ML-DSA. */
  public static List<TokenKey> enabledIn(KeysetHandle keys) {
    return IntStream.range(0, keys.size())
        .mapToObj(keys::getAt)
        .filter(entry -> entry.getStatus().equals(KeyStatus.ENABLED))
        .flatMap(entry -> of(entry).stream())
        .toList();
  }

  /** The key of an entry; empty unless it is for HS, RS, PS or ES. */
  public static Optional<TokenKey> of(KeysetHandle.Entry entry) {
    return of(Integer.toUnsignedLong(entry.getId()), entry.getKey());
  }

  /** Creates the token key for a key that is not in a keyset yet. */
  public static Optional<TokenKey> of(long id, Key key) {
    return algorithm(key.getParameters()).map(name -> new TokenKey(id, key, name));
  }

  private static Optional<String> algorithm(Parameters parameters) {
    return switch (parameters) {
      case JwtHmacParameters hmac -> Optional.of(hmac.getAlgorithm().getStandardName());
      case JwtEcdsaParameters ecdsa -> Optional.of(ecdsa.getAlgorithm().getStandardName());
      case JwtRsaSsaPkcs1Parameters pkcs1 -> Optional.of(pkcs1.getAlgorithm().getStandardName());
      case JwtRsaSsaPssParameters pss -> Optional.of(pss.getAlgorithm().getStandardName());
      default -> Optional.empty();
    };
  }

  public long id() {
    return id;
  }

  /** The {@code alg} of its tokens, such as {@code RS256}. */
  public String algorithm() {
    return algorithm;
  }

  /** The {@code kid} that is stored with the key. See also {@link JwkSets#kidOfTokens}. */
  public @Nullable String kid() {
    return kid;
  }

  /** The thumbprint of the public key (RFC 7638); empty for a shared secret. */
  public Optional<String> thumbprint() {
    return key instanceof JwtHmacKey ? Optional.empty() : Optional.of(Thumbprints.of(publicKey()));
  }

  /**
   * Whether a token with these headers may be from this key, by Tink's rule: a key without a {@code
   * kid} ignores that header, and only a key whose {@code kid} is its ID requires it.
   */
  public boolean fits(String tokenAlgorithm, @Nullable String tokenKid) {
    return algorithm.equals(tokenAlgorithm)
        && (tokenKid == null
            ? !key.getParameters().hasIdRequirement()
            : kid == null || kid.equals(tokenKid));
  }

  /** Signs with a secret, or with a private key that is not in a KMS. */
  public byte[] sign(byte[] input) throws GeneralSecurityException {
    PublicKeySign known = signer;
    if (known == null) {
      known = newSigner();
      signer = known;
    }
    return known.sign(input);
  }

  public boolean verifies(byte[] input, byte[] signature) {
    try {
      PublicKeyVerify known = verifier;
      if (known == null) {
        known = newVerifier();
        verifier = known;
      }
      known.verify(signature, input);
      return true;
    } catch (GeneralSecurityException ex) {
      return false;
    }
  }

  private PublicKeySign newSigner() throws GeneralSecurityException {
    return switch (key) {
      case JwtHmacKey secret -> mac(secret)::computeMac;
      case JwtEcdsaPrivateKey ecdsa -> EcdsaSignJce.create(ecdsa.getEcdsaPrivateKey());
      case JwtRsaSsaPkcs1PrivateKey pkcs1 ->
          RsaSsaPkcs1SignJce.create(pkcs1.getRsaSsaPkcs1PrivateKey());
      case JwtRsaSsaPssPrivateKey pss -> RsaSsaPssSignJce.create(pss.getRsaSsaPssPrivateKey());
      default ->
          throw new GeneralSecurityException(
              "This application has only the public keys. Sign in the application that owns the keyset.");
    };
  }

  private PublicKeyVerify newVerifier() throws GeneralSecurityException {
    return key instanceof JwtHmacKey secret
        ? mac(secret)::verifyMac
        : RemotePublicKeys.verifier(RemotePublicKeys.forSignatures(publicKey()));
  }

  private Mac mac(JwtHmacKey secret) throws GeneralSecurityException {
    HmacParameters.Builder parameters =
        HmacParameters.builder().setKeySizeBytes(secret.getKeyBytes().size());
    switch (algorithm) {
      case "HS256" -> parameters.setHashType(HmacParameters.HashType.SHA256).setTagSizeBytes(32);
      case "HS384" -> parameters.setHashType(HmacParameters.HashType.SHA384).setTagSizeBytes(48);
      default -> parameters.setHashType(HmacParameters.HashType.SHA512).setTagSizeBytes(64);
    }
    return PrfMac.create(
        HmacKey.builder()
            .setParameters(parameters.build())
            .setKeyBytes(secret.getKeyBytes())
            .build());
  }

  private JwtSignaturePublicKey publicKey() {
    return (JwtSignaturePublicKey) (key instanceof PrivateKey pair ? pair.getPublicKey() : key);
  }
}
