package dev.latchkey.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSSignerFactory;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetSequenceKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.imports.internal.format.ImportedJwtKeys;
import dev.latchkey.imports.internal.format.KeyOptions;
import dev.latchkey.imports.internal.format.KeySource;
import dev.latchkey.key.PrimitiveFamily;
import java.io.IOException;
import java.io.InputStream;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.function.ThrowingSupplier;

/** An application that imports its key, and its previous version, which signs with Nimbus. */
final class Takeovers {

  static final String TOKENS = "latchkey.keysets.tokens.";
  static final String PROPERTY = "import-from=property:app.jwt.secret";

  private static final SingletonSupplier<RSAKey> RSA =
      SingletonSupplier.of(ThrowingSupplier.of(Takeovers::loadRsa));

  private Takeovers() {}

  /** The IDs of the keys in a file, which follow from their bytes. */
  static Set<Long> keyIds(byte[] content, @Nullable String password) {
    KeyOptions options = withPassword(password);
    return ImportedJwtKeys.read(
            new KeySource("file", "tokens", options, false, doubt -> {}),
            content,
            PrimitiveFamily.JWT_SIGNATURE)
        .orElseThrow()
        .keyIds();
  }

  static ApplicationContextRunner application(String template, String value, String... properties) {
    Map<String, Object> all = new HashMap<>();
    all.put("latchkey.store.type", "memory");
    all.put("latchkey.security.jwt.keyset", "tokens");
    all.put(TOKENS + "template", "JWT_" + template);
    all.put("app.jwt.secret", "${elsewhere}");
    all.put("elsewhere", value);
    Stream.of(properties).map(it -> it.split("=", 2)).forEach(it -> all.put(TOKENS + it[0], it[1]));
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                KeysetSecurityAutoConfiguration.class,
                ApplicationTokensAutoConfiguration.class))
        .withInitializer(
            it ->
                it.getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource("app", all)));
  }

  static String issue(ApplicationContext context) {
    JwtClaimsSet claims = JwtClaimsSet.builder().subject("new").build();
    return context
        .getBean(JwtEncoder.class)
        .encode(JwtEncoderParameters.from(claims))
        .getTokenValue();
  }

  static List<JWK> published(ApplicationContext context) {
    return context
        .getBean("latchkeyJwkSource", PublicKeys.class)
        .get(new JWKSelector(new JWKMatcher.Builder().build()), null);
  }

  static String sign(JWK key, JWSAlgorithm algorithm, @Nullable String kid) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(algorithm).keyID(kid).build(),
            new JWTClaimsSet.Builder().subject("old").build());
    token.sign(new DefaultJWSSignerFactory().createJWSSigner(key, algorithm));
    return token.serialize();
  }

  /** Verifies as Spring's resource server does. */
  static String subject(String token, List<JWK> keys) throws Exception {
    DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    processor.setJWSKeySelector(
        new JWSVerificationKeySelector<>(
            SignedJWT.parse(token).getHeader().getAlgorithm(),
            new ImmutableJWKSet<>(new JWKSet(keys))));
    return processor.process(token, null).getSubject();
  }

  static JWK secret(byte[] bytes) {
    return new OctetSequenceKey.Builder(bytes).build();
  }

  /** The key in the files {@code rsa*}, as Nimbus reads it. */
  static RSAKey rsa() {
    return RSA.obtain();
  }

  private static RSAKey loadRsa() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream stream = new ClassPathResource("keys/rsa.p12").getInputStream()) {
      store.load(stream, "changeit".toCharArray());
    }
    RSAKey key = RSAKey.load(store, "jwt", "changeit".toCharArray());
    return new RSAKey.Builder(key.toRSAPublicKey()).privateKey(key.toRSAPrivateKey()).build();
  }

  static byte[] resource(String name) throws IOException {
    return new ClassPathResource("keys/" + name).getContentAsByteArray();
  }

  private static KeyOptions withPassword(@Nullable String password) {
    return new KeyOptions(
        /* encoding= */ null,
        password,
        /* alias= */ null,
        /* kid= */ null,
        /* shortSecret= */ false,
        /* sampleToken= */ null);
  }
}
