package dev.latchkey.jjwt;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.token.TokenSigner;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.live.internal.TokenSignatures;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.JwtParserBuilder;
import io.jsonwebtoken.Jwts;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The keys of a keyset for JJWT 0.12 or later. JJWT still writes and validates headers and claims;
 * Latchkey only computes and verifies the signature. Inject this type with
 * {@code @RotatingKey("tokens") JjwtKeys keys}:
 *
 * <pre>{@code
 * String token = keys.sign(Jwts.builder().subject(name));
 * Claims claims = keys.parser().build().parseSignedClaims(token).getPayload();
 * }</pre>
 *
 * <p>An instance is thread-safe, and stays valid while the keys rotate.
 *
 * @since 0.1
 */
public final class JjwtKeys {

  private final String keyset;
  private final TokenSignatures signatures;
  private final List<KeysetAlgorithm> algorithms;

  JjwtKeys(String keyset, KeysetRegistry keysets) {
    this.keyset = keyset;
    this.signatures = keysets.tokenSignatures(keyset);
    this.algorithms = KeysetAlgorithm.allOf(signatures);
  }

  /** Returns new keys for HS256 that exist only in memory, for a test without Spring. */
  public static JjwtKeys random() {
    return random("JWT_HS256");
  }

  /**
   * Returns new keys that exist only in memory, for a test without Spring.
   *
   * @param template a key template for tokens, for example {@code JWT_ES256}
   * @throws LatchkeyException if JJWT cannot use keys of the template
   */
  public static JjwtKeys random(String template) {
    if (!JjwtVersion.isSupported()) {
      throw JjwtVersion.unsupported();
    }
    KeysetTemplate keys = KeysetTemplate.of(template);
    if (!TokenSignatures.supports(keys)) {
      throw new LatchkeyException(
          "JJWT cannot use keys of template " + template,
          "Name a template for HS, RS, PS or ES, such as JWT_HS256 or JWT_ES256.");
    }
    KeysetId id = new KeysetId("test", "random");
    KeysetDraft draft = KeysetEditor.create(id, keys, Duration.ZERO).draft(true);
    KeysetRegistry registry = new KeysetRegistry(Map.of(id.name(), keys.family()));
    registry.publish(id.name(), KeysetSnapshot.of(draft, 1, Instant.EPOCH));
    return new JjwtKeys(id.name(), registry);
  }

  /**
   * Signs a token with the active key, in place of {@code signWith(key).compact()}. A key that you
   * have set on the builder is replaced. If the active key has a {@code kid}, the builder's {@code
   * kid} header is replaced too.
   *
   * @return the token in compact form
   * @throws LatchkeyException if the keyset cannot sign, as during an outage of its KMS. It is not
   *     a {@code JwtException}, so that a handler does not mistake it for an invalid token
   */
  public String sign(JwtBuilder token) {
    TokenSigner signer = signatures.signer();
    try {
      return new KeysetAlgorithm(signer.algorithm(), signatures).sign(token, signer);
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "Keyset %s could not sign a token".formatted(keyset),
          String.valueOf(ex.getMessage()),
          ex);
    }
  }

  /**
   * Returns a new builder, in place of {@code Jwts.parser().verifyWith(key)}. Its parser verifies
   * with the keys that are enabled at each call, so you can keep the parser. Do not give the
   * builder another key or key locator.
   */
  public JwtParserBuilder parser() {
    return Jwts.parser().keyLocator(KeyReference::locate).sig().add(algorithms).and();
  }
}
