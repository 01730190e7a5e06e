package dev.latchkey.jjwt;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.JwtParserBuilder;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.lang.Supplier;
import io.jsonwebtoken.security.Jwks;
import io.jsonwebtoken.security.SecureDigestAlgorithm;
import java.security.Key;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** An application before and after it imports its key. */
final class Takeover implements AutoCloseable {

  private final String algorithm;
  private final Key signing;
  private final Key verifying;
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final long imported;

  Takeover(String algorithm) {
    this.algorithm = algorithm;
    boolean secret = algorithm.startsWith("HS");
    if (secret) {
      signing = Jwts.SIG.HS512.key().build();
      verifying = signing;
    } else {
      KeyPair pair = keyPair(algorithm);
      signing = pair.getPrivate();
      verifying = pair.getPublic();
    }
    Map<String, Object> jwk = new HashMap<>();
    Map<String, Object> members =
        signing instanceof PrivateKey key
            ? Jwks.builder().key(key).build()
            : Jwks.builder().key((SecretKey) signing).build();
    members.forEach(
        (name, value) -> jwk.put(name, value instanceof Supplier<?> hidden ? hidden.get() : value));
    jwk.put("alg", algorithm);
    TestPropertyValues.of(
            "latchkey.store.type=memory",
            // Later keys have another algorithm, which is also quick to generate.
            "latchkey.keysets.tokens.template=" + (secret ? "JWT_HS384" : "JWT_ES256"),
            "latchkey.keysets.tokens.import-from=property:app.key",
            "app.key=" + JsonMapper.shared().writeValueAsString(jwk))
        .applyTo(context);
    context.register(Login.class);
    context.refresh();
    imported = owner().status().metadata().active().id();
  }

  private static KeyPair keyPair(String algorithm) {
    return switch (algorithm) {
      case "ES256" -> Jwts.SIG.ES256.keyPair().build();
      case "ES384" -> Jwts.SIG.ES384.keyPair().build();
      case "ES512" -> Jwts.SIG.ES512.keyPair().build();
      default -> Rsa.KEY;
    };
  }

  JjwtKeys keys() {
    return context.getBean(Login.class).keys;
  }

  String signPlain(JwtBuilder token) {
    return signPlain(token, algorithm);
  }

  @SuppressWarnings("unchecked") // JJWT checks the key
  String signPlain(JwtBuilder token, String with) {
    return token
        .signWith(signing, (SecureDigestAlgorithm<Key, ?>) Jwts.SIG.get().forKey(with))
        .compact();
  }

  JwtParserBuilder plainParser() {
    return verifying instanceof PublicKey key
        ? Jwts.parser().verifyWith(key)
        : Jwts.parser().verifyWith((SecretKey) verifying);
  }

  /** The thumbprint of the public key as JJWT computes it; empty for a secret. */
  Optional<String> thumbprint() {
    return verifying instanceof PublicKey key
        ? Optional.of(Jwks.builder().key(key).build().thumbprint().toString())
        : Optional.empty();
  }

  boolean isDeterministic() {
    return algorithm.startsWith("HS") || algorithm.startsWith("RS");
  }

  void rotate() {
    owner().perform(KeyAction.ROTATE, null, true, "test");
  }

  void disableImportedKey() {
    owner().perform(KeyAction.DISABLE, imported, true, "test");
  }

  private KeysetOwner owner() {
    return context.getBean(RotationService.class).owned("tokens").orElseThrow();
  }

  @Override
  public void close() {
    context.close();
  }

  private static final class Rsa {
    static final KeyPair KEY = Jwts.SIG.RS256.keyPair().build();
  }

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    JjwtAutoConfiguration.class
  })
  static final class Login {

    final JjwtKeys keys;

    Login(@RotatingKey("tokens") JjwtKeys keys) {
      this.keys = keys;
    }
  }
}
