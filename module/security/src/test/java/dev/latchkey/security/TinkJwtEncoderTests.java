package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.jwt.JwtEcdsaParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1Parameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1PrivateKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPkcs1PublicKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPssParameters;
import com.google.crypto.tink.jwt.JwtRsaSsaPssPrivateKey;
import com.google.crypto.tink.jwt.JwtRsaSsaPssPublicKey;
import com.google.crypto.tink.jwt.JwtSignatureParameters;
import com.google.crypto.tink.jwt.JwtSignaturePrivateKey;
import com.google.gson.JsonParser;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jwt.SignedJWT;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.test.internal.RotatingKeyset;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.JwtEncodingException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;

class TinkJwtEncoderTests {

  private static final String KEYSET = RotatingKeyset.ID.name();
  private static final int ID = 7;
  private static final Instant NOW = Instant.parse("2026-05-04T03:02:01.987Z");

  private static final RotatingKeyset KEYS = new RotatingKeyset("JWT_ES256");
  private static final JwtEncoder ENCODER =
      new SecurityBeans(KEYS.registry(), null).encoder(KEYSET);

  static Stream<Arguments> claims() throws MalformedURLException {
    URL issuer = URI.create("https://accounts.example.org").toURL();
    return Stream.of(
        claims("times", it -> it.issuedAt(NOW).notBefore(NOW).expiresAt(NOW.plusSeconds(60))),
        claims("issuer as text", it -> it.issuer("accounts")),
        claims("issuer as URL", it -> it.claim("iss", issuer)),
        claims("one audience", it -> it.audience(List.of("one"))),
        claims("audiences", it -> it.audience(List.of("one", "two"))),
        claims("empty subject", it -> it.subject("")),
        claims("empty text", it -> it.claim("text", "")),
        claims("text", it -> it.claim("text", "\"<ünï\u2028cødé>\\ 😀")),
        claims("set", it -> it.claim("scope", new LinkedHashSet<>(List.of("b", "a")))),
        claims("date", it -> it.claim("auth_time", Date.from(NOW))),
        claims("booleans", it -> it.claim("no", false).claim("yes", true)),
        claims("nested", it -> it.claim("map", Map.of("list", List.of(1, Map.of("a", 1.5))))),
        claims("null", it -> it.claims(all -> all.put("none", null))),
        claims("nested null", it -> it.claim("list", Arrays.asList("a", null))),
        claims("long", it -> it.claim("number", Long.MAX_VALUE)),
        claims("double", it -> it.claim("number", 1e-7)),
        claims("integer", it -> it.claim("number", new BigInteger("123456789012345678901234567"))),
        claims("decimal", it -> it.claim("number", new BigDecimal("0.12345678901234567890123"))));
  }

  private static Arguments claims(String name, Consumer<JwtClaimsSet.Builder> claims) {
    JwtClaimsSet.Builder builder = JwtClaimsSet.builder().id("1");
    claims.accept(builder);
    return Arguments.argumentSet(name, builder.build());
  }

  @ParameterizedTest
  @MethodSource("claims")
  void writesClaimsAsSpringsEncoderDoes(JwtClaimsSet claims) throws Exception {
    JwtEncoder springs =
        NimbusJwtEncoder.withSecretKey(new SecretKeySpec(new byte[32], "HmacSHA256")).build();

    Jwt expected = springs.encode(JwtEncoderParameters.from(claims));
    Jwt token = ENCODER.encode(JwtEncoderParameters.from(claims));

    assertThat(payload(token)).isEqualTo(payload(expected));
    assertThat(token.getClaims()).isEqualTo(expected.getClaims());
  }

  /** The text of each claim, so that no digit is lost by parsing. */
  private static Map<String, String> payload(Jwt token) throws Exception {
    Map<String, String> claims = new TreeMap<>();
    JsonParser.parseString(SignedJWT.parse(token.getTokenValue()).getPayload().toString())
        .getAsJsonObject()
        .entrySet()
        .forEach(claim -> claims.put(claim.getKey(), claim.getValue().toString()));
    return claims;
  }

  @Test
  void writesTypeOnlyWhenAskedTo() {
    assertThat(encode(JwsHeader.with(SignatureAlgorithm.RS256)).getHeaders())
        .containsOnlyKeys("alg", "kid")
        .containsEntry("alg", SignatureAlgorithm.ES256);
    assertThat(encode(JwsHeader.with(SignatureAlgorithm.RS256).type("at+jwt")).getHeaders())
        .containsEntry("typ", "at+jwt");
  }

  @Test
  void namesTheActiveKeyWhenTheCallerNamesItsFormerKey() {
    assertThat(encode(JwsHeader.with(SignatureAlgorithm.ES256).keyId("mine")).getHeaders())
        .isEqualTo(encode(JwsHeader.with(SignatureAlgorithm.ES256)).getHeaders());
  }

  static Stream<Arguments> unsignableHeaders() {
    return Stream.of(
        header("jku", it -> it.jwkSetUrl("https://example.org/jwks")),
        header("jwk", it -> it.jwk(Map.of("kty", "oct"))),
        header("x5u", it -> it.x509Url("https://example.org/cert")),
        header("x5c", it -> it.x509CertificateChain(List.of("a"))),
        header("x5t", it -> it.header("x5t", "a")),
        header("x5t#S256", it -> it.x509SHA256Thumbprint("a")),
        header("cty", it -> it.contentType("JWT")),
        header("crit", it -> it.criticalHeader("mine", "a")),
        header("mine", it -> it.header("mine", "a")));
  }

  private static Arguments header(String name, Consumer<JwsHeader.Builder> header) {
    JwsHeader.Builder builder = JwsHeader.with(SignatureAlgorithm.ES256);
    header.accept(builder);
    return Arguments.argumentSet(name, name, builder);
  }

  @ParameterizedTest
  @MethodSource("unsignableHeaders")
  void refusesHeaderThatTinkCannotSign(String name, JwsHeader.Builder header) {
    assertThatExceptionOfType(JwtEncodingException.class)
        .isThrownBy(() -> encode(header))
        .withMessageContaining("header '")
        .withMessageContaining(name.equals("crit") ? "" : "'" + name + "'");
  }

  static Stream<Arguments> unsignableClaims() {
    return Stream.of(
        Arguments.argumentSet("no audience", "aud", Map.of("aud", List.of())),
        Arguments.argumentSet("before 1970", "nbf", Map.of("nbf", Instant.ofEpochSecond(-1))),
        Arguments.argumentSet(
            "after 9999", "exp", Map.of("exp", Instant.parse("+10000-01-01T00:00:00Z"))));
  }

  @ParameterizedTest
  @MethodSource("unsignableClaims")
  void refusesClaimThatTinkCannotSign(String name, Map<String, Object> claims) {
    JwtClaimsSet set = JwtClaimsSet.builder().claims(all -> all.putAll(claims)).build();

    assertThatExceptionOfType(JwtEncodingException.class)
        .isThrownBy(() -> ENCODER.encode(JwtEncoderParameters.from(set)))
        .withMessageMatching("(?s).*claim '?" + name + "\\b.*");
  }

  /** A key for each algorithm. Those for RSA share their primes, which take long to find. */
  static Stream<Named<JwtSignaturePrivateKey>> keys() throws GeneralSecurityException {
    List<JwtSignaturePrivateKey> keys = new ArrayList<>();
    for (JwtEcdsaParameters.Algorithm algorithm :
        List.of(
            JwtEcdsaParameters.Algorithm.ES256,
            JwtEcdsaParameters.Algorithm.ES384,
            JwtEcdsaParameters.Algorithm.ES512)) {
      keys.add(
          generate(
              JwtEcdsaParameters.builder()
                  .setAlgorithm(algorithm)
                  .setKidStrategy(JwtEcdsaParameters.KidStrategy.BASE64_ENCODED_KEY_ID)
                  .build()));
    }
    JwtRsaSsaPkcs1PrivateKey rsa =
        (JwtRsaSsaPkcs1PrivateKey) generate(pkcs1(JwtRsaSsaPkcs1Parameters.Algorithm.RS256));
    keys.add(rsa);
    for (JwtRsaSsaPkcs1Parameters.Algorithm algorithm :
        List.of(
            JwtRsaSsaPkcs1Parameters.Algorithm.RS384, JwtRsaSsaPkcs1Parameters.Algorithm.RS512)) {
      keys.add(
          JwtRsaSsaPkcs1PrivateKey.builder()
              .setPublicKey(
                  JwtRsaSsaPkcs1PublicKey.builder()
                      .setParameters(pkcs1(algorithm))
                      .setModulus(rsa.getPublicKey().getModulus())
                      .setIdRequirement(ID)
                      .build())
              .setPrimes(rsa.getPrimeP(), rsa.getPrimeQ())
              .setPrivateExponent(rsa.getPrivateExponent())
              .setPrimeExponents(rsa.getPrimeExponentP(), rsa.getPrimeExponentQ())
              .setCrtCoefficient(rsa.getCrtCoefficient())
              .build());
    }
    for (JwtRsaSsaPssParameters.Algorithm algorithm :
        List.of(
            JwtRsaSsaPssParameters.Algorithm.PS256,
            JwtRsaSsaPssParameters.Algorithm.PS384,
            JwtRsaSsaPssParameters.Algorithm.PS512)) {
      keys.add(
          JwtRsaSsaPssPrivateKey.builder()
              .setPublicKey(
                  JwtRsaSsaPssPublicKey.builder()
                      .setParameters(
                          JwtRsaSsaPssParameters.builder()
                              .setAlgorithm(algorithm)
                              .setModulusSizeBits(2048)
                              .setPublicExponent(JwtRsaSsaPssParameters.F4)
                              .setKidStrategy(JwtRsaSsaPssParameters.KidStrategy.IGNORED)
                              .build())
                      .setModulus(rsa.getPublicKey().getModulus())
                      .build())
              .setPrimes(rsa.getPrimeP(), rsa.getPrimeQ())
              .setPrivateExponent(rsa.getPrivateExponent())
              .setPrimeExponents(rsa.getPrimeExponentP(), rsa.getPrimeExponentQ())
              .setCrtCoefficient(rsa.getCrtCoefficient())
              .build());
    }
    return keys.stream().map(key -> Named.of(key.getParameters().toString(), key));
  }

  private static JwtRsaSsaPkcs1Parameters pkcs1(JwtRsaSsaPkcs1Parameters.Algorithm algorithm)
      throws GeneralSecurityException {
    return JwtRsaSsaPkcs1Parameters.builder()
        .setAlgorithm(algorithm)
        .setModulusSizeBits(2048)
        .setPublicExponent(JwtRsaSsaPkcs1Parameters.F4)
        .setKidStrategy(JwtRsaSsaPkcs1Parameters.KidStrategy.BASE64_ENCODED_KEY_ID)
        .build();
  }

  private static JwtSignaturePrivateKey generate(JwtSignatureParameters parameters)
      throws GeneralSecurityException {
    return (JwtSignaturePrivateKey)
        KeysetHandle.newBuilder()
            .addEntry(
                KeysetHandle.generateEntryFromParameters(parameters).withFixedId(ID).makePrimary())
            .build()
            .getPrimary()
            .getKey();
  }

  @ParameterizedTest
  @MethodSource("keys")
  void signsWithEveryAlgorithmSoThatNimbusVerifies(JwtSignaturePrivateKey key) throws Exception {
    KeysetSnapshot template = KEYS.registry().snapshot(KEYSET);
    KeysetHandle keyset =
        KeysetHandle.newBuilder()
            .addEntry(KeysetHandle.importKey(key).withFixedId(ID).makePrimary())
            .build();
    KeysetSnapshot snapshot =
        new KeysetSnapshot(template.metadata(), keyset, 1, template.createdAt());
    KeysetRegistry registry = new KeysetRegistry(Map.of(KEYSET, PrimitiveFamily.JWT_SIGNATURE));
    registry.publish(KEYSET, snapshot);
    SecurityBeans beans = new SecurityBeans(registry, null);

    Jwt token =
        beans
            .encoder(KEYSET)
            .encode(JwtEncoderParameters.from(JwtClaimsSet.builder().subject("a").build()));

    SignatureAlgorithm used = (SignatureAlgorithm) token.getHeaders().get("alg");
    assertThat(key.getParameters().toString()).contains(used.getName());
    JwtDecoder springs =
        NimbusJwtDecoder.withJwkSource(new ImmutableJWKSet<>(JWKSet.parse(JwkSets.of(snapshot))))
            .jwsAlgorithm(used)
            .build();
    assertThat(springs.decode(token.getTokenValue()).getSubject()).isEqualTo("a");
    assertThat(beans.decoder(KEYSET).decode(token.getTokenValue()).getSubject()).isEqualTo("a");
  }

  private static Jwt encode(JwsHeader.Builder header) {
    return ENCODER.encode(
        JwtEncoderParameters.from(header.build(), JwtClaimsSet.builder().id("1").build()));
  }
}
