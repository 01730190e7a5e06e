package dev.latchkey.jjwt;

import static org.assertj.core.api.Assertions.assertThat;

import io.jsonwebtoken.Claims;
import io.jsonwebtoken.Jws;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.JwtParser;
import io.jsonwebtoken.JwtParserBuilder;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.UnsupportedJwtException;
import io.jsonwebtoken.security.SignatureException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain JJWT is the oracle. The reference on tokens lists the differences. */
@Tag("slow")
class JjwtTwinTests {

  /** Runs the twin with another version of JJWT. */
  public static void main(String[] algorithms) {
    Stream.of(algorithms).forEach(algorithm -> compare(algorithm, 12));
  }

  @ParameterizedTest
  @CsvSource({
    "HS256, 200",
    "HS384, 20",
    "HS512, 20",
    "RS256, 8",
    "RS384, 2",
    "RS512, 2",
    "PS256, 2",
    "PS384, 2",
    "PS512, 2",
    "ES256, 8",
    "ES384, 2",
    "ES512, 2"
  })
  void givesTheResultsOfPlainJjwtUntilTheKeyIsDisabled(String algorithm, int tokens) {
    compare(algorithm, tokens);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"HS512, 5000", "RS256, 100", "PS256, 100", "ES256, 100"})
  void givesTheResultsOfPlainJjwtForManyTokens(String algorithm, int tokens) {
    compare(algorithm, tokens);
  }

  private static void compare(String algorithm, int tokens) {
    try (Takeover takeover = new Takeover(algorithm)) {
      JwtParser plain = build(takeover.plainParser());
      JwtParser ours = build(takeover.keys().parser());
      Random random = new Random(algorithm.hashCode());
      Map<Long, Object> bySeed = new LinkedHashMap<>();
      Map<String, Object> byToken = new LinkedHashMap<>();
      String valid = takeover.signPlain(Jwts.builder().subject("alice"));
      byToken.put(valid, List.of(Map.of(), Map.of("sub", "alice")));
      for (long seed : random.longs(tokens).toArray()) {
        String old = takeover.signPlain(GeneratedTokens.token(seed));
        String fresh = takeover.keys().sign(GeneratedTokens.token(seed));
        assertSameBytes(fresh, seed, takeover);
        bySeed.put(seed, result(plain, old));
        Stream.of(
                old,
                fresh,
                GeneratedTokens.damaged(old, random),
                GeneratedTokens.damaged(fresh, random))
            .forEach(token -> byToken.put(token, result(plain, token)));
        assertThat(byToken.get(fresh)).as("the previous version").isEqualTo(bySeed.get(seed));
      }

      for (int rotations = 0; rotations < 3; rotations++) {
        byToken.forEach(
            (token, expected) -> assertThat(result(ours, token)).as(token).isEqualTo(expected));
        takeover.rotate();
      }
      takeover.disableImportedKey();

      assertThat(result(ours, valid)).isEqualTo(SignatureException.class);
      bySeed.forEach(
          (seed, expected) ->
              assertThat(result(ours, takeover.keys().sign(GeneratedTokens.token(seed))))
                  .as("seed %s", seed)
                  .isEqualTo(expected));
    }
  }

  private static void assertSameBytes(String token, long seed, Takeover takeover) {
    JwtBuilder named = GeneratedTokens.token(seed);
    takeover.thumbprint().ifPresent(kid -> named.header().keyId(kid));
    String expected = takeover.signPlain(named);
    assertThat(token)
        .hasSameSizeAs(expected)
        .startsWith(
            takeover.isDeterministic()
                ? expected
                : expected.substring(0, expected.lastIndexOf('.')));
  }

  @Test
  void differsInRejectingAnotherAlgorithmWithTheSameKey() {
    try (Takeover takeover = new Takeover("HS256")) {
      String token = takeover.signPlain(Jwts.builder().subject("alice"), "HS512");

      assertThat(result(build(takeover.plainParser()), token)).isInstanceOf(List.class);
      assertThat(result(build(takeover.keys().parser()), token))
          .isEqualTo(SignatureException.class);
    }
  }

  @Test
  void differsInTheExceptionForAnotherTypeOfPrivateKey() {
    try (Takeover takeover = new Takeover("RS256")) {
      String token = JjwtKeys.random("JWT_ES256").sign(Jwts.builder().subject("alice"));

      assertThat(result(build(takeover.plainParser()), token))
          .isEqualTo(UnsupportedJwtException.class);
      assertThat(result(build(takeover.keys().parser()), token))
          .isEqualTo(SignatureException.class);
    }
  }

  private static JwtParser build(JwtParserBuilder parser) {
    return parser.clock(() -> GeneratedTokens.at(0)).critical().add("known").and().build();
  }

  /** The claims and the headers that do not describe the key, or the class of the exception. */
  private static Object result(JwtParser parser, String token) {
    try {
      Jws<Claims> parsed = parser.parseSignedClaims(token);
      Map<String, Object> headers = new HashMap<>(parsed.getHeader());
      headers.keySet().removeAll(Set.of("alg", "kid"));
      return List.of(headers, new HashMap<>(parsed.getPayload()));
    } catch (RuntimeException ex) {
      return ex.getClass();
    }
  }
}
