package dev.latchkey.imports.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Key;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.token.TokenKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.ProviderException;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import javax.crypto.SecretKey;

/** An existing key as a key of a keyset: its ID, its algorithm, and what it must satisfy. */
@AccessesKeyMaterial
final class ImportedJwtKey {

  private static final int MINIMUM_RSA_BITS = 2048;

  static final String OWN_DECODER =
      " Start with new keys, and let a JwtDecoder of your own accept the old tokens too, until they"
          + " have expired.";

  private final KeySource source;
  private final ExistingKey key;

  ImportedJwtKey(KeySource source, ExistingKey key) {
    this.source = source;
    this.key = key;
  }

  /**
   * Derives the ID from the key, so that every instance and every later startup recognizes the key.
   * The ID reveals less about a weak secret than any of its tokens does.
   */
  long id() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update("ID of an imported key".getBytes(UTF_8));
      byte[] hash =
          digest.digest(
              key.material() instanceof RSAPrivateCrtKey rsa
                  ? rsa.getModulus().toByteArray()
                  : key.material() instanceof ECPrivateKey ec
                      ? ec.getS().toByteArray()
                      : key.material().getEncoded());
      return Math.max(1, ByteBuffer.wrap(hash).getInt() >>> 1);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Every JDK has SHA-256", ex);
    }
  }

  /**
   * The algorithm that the source or the curve determines, or else that of the template.
   *
   * @param active whether the key signs; an older key of another type gets its usual algorithm
   */
  String algorithm(KeysetTemplate configured, boolean active) {
    List<String> possible = algorithms();
    String named = key.algorithm();
    if (named != null && !possible.contains(named)) {
      throw source.refuse(
          "contains a key whose 'alg' is not " + String.join(", ", possible),
          "Correct or remove 'alg'. Mark a key that is not for signatures with \"use\": \"enc\".");
    }
    String wanted = algorithmOf(configured);
    boolean usual = possible.size() == 1 || (!active && !possible.contains(wanted));
    String algorithm = named != null ? named : usual ? possible.get(0) : wanted;
    if (!possible.contains(algorithm) || template(algorithm).family() != configured.family()) {
      throw source.refuse(
          "contains a key for %s, but the template is %s"
              .formatted(named != null ? named : String.join(", ", possible), configured.name()),
          "Set %1$s.template to the 'alg' in the header of today's tokens, such as "
              + template(named != null ? named : possible.get(0)).name().replace("_RAW", "")
              + ".");
    }
    return algorithm;
  }

  /** Whether the source or the template names an algorithm for this type of key. */
  boolean suits(KeysetTemplate configured) {
    return algorithms()
        .contains(Objects.requireNonNullElse(key.algorithm(), algorithmOf(configured)));
  }

  private static String algorithmOf(KeysetTemplate template) {
    return template.name().substring("JWT_".length(), "JWT_RS256".length());
  }

  private List<String> algorithms() {
    return switch (key.material()) {
      case SecretKey _ -> List.of("HS256", "HS384", "HS512");
      case RSAPrivateCrtKey _ -> List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512");
      case ECPrivateKey ec when List.of(256, 384, 521).contains(size(ec)) ->
          List.of("ES" + Math.min(size(ec), 512));
      default ->
          throw source.refuse(
              "contains a key of type %s that Tink cannot use for tokens"
                  .formatted(key.material().getAlgorithm()),
              "Tink supports HMAC, RSA, and the curves P-256, P-384 and P-521." + OWN_DECODER);
    };
  }

  private static int size(ECPrivateKey key) {
    return key.getParams().getCurve().getField().getFieldSize();
  }

  /** The template that describes the key best. Tink has none for most sizes of keys. */
  KeysetTemplate template(String algorithm) {
    String size =
        key.material() instanceof RSAPrivateCrtKey rsa ? "_" + rsa.getModulus().bitLength() : "";
    return KeysetTemplate.names().stream()
        .filter(name -> name.startsWith("JWT_" + algorithm) && name.endsWith("_RAW"))
        .min(Comparator.comparing(name -> !name.contains(size)))
        .map(KeysetTemplate::of)
        .orElseThrow();
  }

  /** Whether this key made the signature of a token, whatever the settings say. */
  boolean hasSigned(SampleToken token) {
    return algorithms().contains(token.algorithm())
        && token.isSignedBy(forTokens(token.algorithm()));
  }

  boolean isUnnamedJwk() {
    return key.unnamed();
  }

  TokenKey forTokens(String algorithm) {
    return TokenKey.of(id(), convert(algorithm)).orElseThrow();
  }

  /** The setting that gives this key another algorithm. */
  String howToUse(String algorithm) {
    return key.algorithm() != null
        ? "Set the 'alg' of the JWK to %s.".formatted(algorithm)
        : "Set %1$s.template=" + template(algorithm).name().replace("_RAW", "") + ".";
  }

  Key toTink(String algorithm) {
    if (key.material() instanceof SecretKey secret) {
      requireLength(
          secret.getEncoded().length, Integer.parseInt(algorithm.substring(2)) / 8, algorithm);
    }
    return convert(algorithm);
  }

  private Key convert(String algorithm) {
    int bits = Integer.parseInt(algorithm.substring(2));
    JwtKeyConverter converter = new JwtKeyConverter(bits, key.kid());
    try {
      return switch (key.material()) {
        case ECPrivateKey ec -> converter.ecdsa(ec);
        case RSAPrivateCrtKey rsa -> {
          requireSize(rsa.getModulus().bitLength());
          yield algorithm.startsWith("PS") ? converter.pss(rsa) : converter.pkcs1(rsa);
        }
        default -> converter.hmac(Objects.requireNonNull(key.material().getEncoded()));
      };
    } catch (GeneralSecurityException | ArithmeticException | ProviderException ex) {
      throw source.refuse(
          "contains a key that Tink rejects for " + algorithm,
          "Tink needs a NIST curve, or an RSA exponent of at least 65537." + OWN_DECODER);
    }
  }

  private void requireSize(int bits) {
    if (bits < MINIMUM_RSA_BITS) {
      throw source.refuse(
          "contains an RSA key of %s bits, but Tink needs %s".formatted(bits, MINIMUM_RSA_BITS),
          "Such a key is not safe." + OWN_DECODER);
    }
  }

  private void requireLength(int bytes, int needed, String algorithm) {
    if (bytes < needed && !source.options().shortSecret()) {
      throw source.refuse(
          "is a secret of %s bytes, but %s needs at least %s".formatted(bytes, algorithm, needed),
          "Check that the template and import-encoding match today's tokens. If they do,"
              + " set %1$s.import-short-secret=true. One token suffices to guess a short secret,"
              + " so rotate once the previous version of the application has stopped, and"
              + " disable the imported key when its tokens have expired.");
    }
  }
}
