package dev.latchkey.jjwt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.Jwts;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Claims, headers and damage that follow from a seed. */
final class GeneratedTokens {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static final List<Object> VALUES =
      List.of(
          "",
          "é\"\n😀",
          7,
          Long.MAX_VALUE,
          1.5,
          true,
          List.of(),
          List.of(Map.of("authority", "ROLE_USER")),
          at(1),
          new User("alice", "canary"));

  private GeneratedTokens() {}

  /** A time relative to that of the parsers. */
  static Date at(long seconds) {
    return Date.from(NOW.plusSeconds(seconds));
  }

  static JwtBuilder token(long seed) {
    Random random = new Random(seed);
    JwtBuilder token = Jwts.builder().id("token " + seed);
    List<Runnable> parts =
        List.of(
            () -> token.subject("alice"),
            () -> token.issuer("not a URL"),
            () -> token.audience().add(any(random, List.of(List.of("a"), List.of("a", "b")))).and(),
            () -> token.expiration(at(any(random, List.of(-59L, -1L, 0L, 1L, 3600L, 1L << 40)))),
            () -> token.notBefore(at(any(random, List.of(-3600, -1, 0, 1)))),
            () -> token.issuedAt(at(any(random, List.of(-1, 7200)))),
            () -> token.claim("first", any(random, VALUES)),
            () -> token.claim("second", any(random, VALUES)),
            () -> token.header().type(any(random, List.of("JWT", "at+jwt"))),
            () -> token.header().keyId(any(random, List.of("mine", "AAAAAQ", "é"))),
            () -> token.header().add("tenant", any(random, VALUES)),
            () ->
                token
                    .header()
                    .add("known", 1)
                    .critical()
                    .add(any(random, List.of("known", "known", "tenant")))
                    .and(),
            () -> token.compressWith(any(random, List.of(Jwts.ZIP.DEF, Jwts.ZIP.GZIP))));
    parts.stream().filter(part -> random.nextInt(3) == 0).forEach(Runnable::run);
    return token;
  }

  static String damaged(String token, Random random) {
    int at = random.nextInt(token.length());
    String unsigned = token.substring(0, token.lastIndexOf('.') + 1);
    String character = any(random, List.of("A", "_", "=", "*", ".", " ", "\n", "é"));
    return any(
        random,
        List.of(
            token + character,
            character + token,
            token.substring(0, at),
            token.substring(0, at) + character + token.substring(at),
            token.substring(0, at) + character + token.substring(at + 1),
            unsigned,
            unsigned + "A".repeat(token.length() - unsigned.length()),
            withHeader("{\"alg\":\"none\"}", unsigned),
            withHeader(
                "{\"alg\":\"%s\"}"
                    .formatted(any(random, List.of("none", "HS256", "hs256", "EdDSA", ""))),
                token),
            withHeader("{\"alg\":\"dir\",\"enc\":\"A256GCM\"}", "..AAAA.AAAA.AAAA")));
  }

  private static String withHeader(String header, String token) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(header.getBytes(UTF_8))
        + token.substring(token.indexOf('.'));
  }

  private static <T> T any(Random random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  public record User(String name, @JsonIgnore String password) {}
}
