package dev.latchkey.security;

import static dev.latchkey.security.Takeovers.PROPERTY;
import static dev.latchkey.security.Takeovers.application;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.Base64URL;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/** Spring's own decoder for the same secret is the oracle. */
class DecoderTwinTests {

  private static final String SECRET = "canary".repeat(6);
  private static final String HEADER = "{'alg':'HS256'}";

  private final SecretKeySpec key = new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256");
  private final JwtDecoder spring = NimbusJwtDecoder.withSecretKey(key).build();
  private final ApplicationContextRunner application =
      application("HS256", SECRET, PROPERTY, "import-encoding=text");

  @Test
  void judgesClaimsAndHeadersAsSpringDoes() throws Exception {
    List<String> tokens =
        new ArrayList<>(
            List.of(
                token(HEADER, "text"), token(HEADER, "{}"), token("{'alg':'HS512'}", "{'a':1}")));
    for (String value :
        List.of(
            "7",
            "-1",
            "1.5",
            "999999999999",
            "''",
            "'JWT'",
            "'\\ud800'",
            "null",
            "true",
            "[]",
            "['a',1]",
            "{'a':null}")) {
      for (String claim : List.of("sub", "iss", "aud", "jti", "exp", "nbf", "iat", "a")) {
        tokens.add(token(HEADER, "{'b':1,'%s':%s}".formatted(claim, value)));
      }
      for (String header : List.of("typ", "kid", "cty", "a")) {
        tokens.add(token("{'alg':'HS256','%s':%s}".formatted(header, value), "{'a':1}"));
      }
    }

    assertThat(tokens)
        .filteredOn(token -> result(spring, token) instanceof Map)
        .hasSizeGreaterThan(50);
    application.run(
        context ->
            assertThat(tokens)
                .allSatisfy(
                    token ->
                        assertThat(result(context.getBean(JwtDecoder.class), token))
                            .isEqualTo(result(spring, token))));
  }

  @Test
  void rejectsOtherSpellingsOfASignatureAndCriticalHeaders() throws Exception {
    String valid = token(HEADER, "{'a':1}");
    int last = valid.length() - 1;
    String withUnusedBit = valid.substring(0, last) + (char) (valid.charAt(last) + 1);
    List<String> tokens =
        List.of(
            valid + "=",
            valid + "*",
            valid + "é",
            withUnusedBit,
            token("{'alg':'HS256','crit':['a'],'a':1}", "{'a':1}"));

    application.run(
        context ->
            assertThat(tokens)
                .map(token -> result(context.getBean(JwtDecoder.class), token))
                .containsOnly(BadJwtException.class));
  }

  @ParameterizedTest
  @CsvSource({"'', 1, true", "'', 61, false", "0, 1, false", "600, 61, true"})
  void toleratesTheConfiguredClockSkew(String skew, int expiredFor, boolean accepted) {
    application
        .withPropertyValues("latchkey.security.jwt.clock-skew=" + skew)
        .run(
            context -> {
              String token =
                  token(
                      HEADER, "{'exp':%s}".formatted(Instant.now().getEpochSecond() - expiredFor));

              assertThat(context.getBeansOfType(JwtDecoder.class).values())
                  .as("the application's decoder, and that of the keyset")
                  .hasSize(2)
                  .map(decoder -> result(decoder, token) instanceof Map)
                  .containsOnly(accepted);
            });
  }

  private String token(String header, String claims) throws GeneralSecurityException {
    String input =
        Base64URL.encode(header.replace('\'', '"'))
            + "."
            + Base64URL.encode(claims.replace('\'', '"'));
    Mac mac = Mac.getInstance(key.getAlgorithm());
    mac.init(key);
    return input + "." + Base64URL.encode(mac.doFinal(input.getBytes(UTF_8)));
  }

  private static Object result(JwtDecoder decoder, String token) {
    try {
      return decoder.decode(token).getClaims();
    } catch (RuntimeException ex) {
      return ex.getClass();
    }
  }
}
