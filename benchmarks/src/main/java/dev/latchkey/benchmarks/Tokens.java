package dev.latchkey.benchmarks;

import dev.latchkey.jjwt.JjwtKeys;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.JwtParser;
import io.jsonwebtoken.JwtParserBuilder;
import io.jsonwebtoken.Jwts;
import java.security.Key;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import javax.crypto.SecretKey;

/**
 * Compares {@link JjwtKeys} with plain JJWT. The two alternate in short turns, and only Latchkey's
 * tokens have a {@code kid}. The argument is the number of rounds (default: 200).
 */
public final class Tokens {

  private Tokens() {}

  public static void main(String[] arguments) {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 200;
    System.out.println(
        "| Time over plain JJWT | Sign | Parse | Build a parser and parse |\n|---|---|---|---|");
    SecretKey secret = Jwts.SIG.HS256.key().build();
    compare("JWT_HS256", secret, () -> Jwts.parser().verifyWith(secret), rounds, 1000);
    KeyPair rsa = Jwts.SIG.RS256.keyPair().build();
    compare(
        "JWT_RS256_2048_F4",
        rsa.getPrivate(),
        () -> Jwts.parser().verifyWith(rsa.getPublic()),
        rounds,
        8);
    KeyPair ec = Jwts.SIG.ES256.keyPair().build();
    compare(
        "JWT_ES256", ec.getPrivate(), () -> Jwts.parser().verifyWith(ec.getPublic()), rounds, 4);
  }

  private static void compare(
      String template, Key key, Supplier<JwtParserBuilder> plain, int rounds, int calls) {
    JjwtKeys keys = JjwtKeys.random(template);
    Supplier<String> signOurs = () -> keys.sign(claims());
    Supplier<String> signPlain = () -> claims().signWith(key).compact();
    String ours = signOurs.get();
    String theirs = signPlain.get();
    JwtParser ourParser = keys.parser().build();
    JwtParser plainParser = plain.get().build();
    System.out.printf(
        Locale.ROOT,
        "| %s | %.2f | %.2f | %.2f |%n",
        template,
        ratio(signOurs, signPlain, rounds, calls),
        ratio(
            () -> ourParser.parseSignedClaims(ours),
            () -> plainParser.parseSignedClaims(theirs),
            rounds,
            calls),
        ratio(
            () -> keys.parser().build().parseSignedClaims(ours),
            () -> plain.get().build().parseSignedClaims(theirs),
            rounds,
            calls));
  }

  private static JwtBuilder claims() {
    return Jwts.builder()
        .subject("alice@example.org")
        .claim("roles", List.of("USER", "ADMIN"))
        .expiration(Date.from(Instant.now().plus(Duration.ofHours(1))));
  }

  private static double ratio(Supplier<?> ours, Supplier<?> plain, int rounds, int calls) {
    double[] ratios = new double[rounds];
    for (int round = 0; round < 2 * rounds; round++) { // the second half replaces the warm-up
      boolean oursFirst = round % 2 == 0;
      double first = nanos(oursFirst ? ours : plain, calls);
      double second = nanos(oursFirst ? plain : ours, calls);
      ratios[round % rounds] = oursFirst ? first / second : second / first;
    }
    Arrays.sort(ratios);
    return ratios[rounds / 2];
  }

  private static double nanos(Supplier<?> call, int calls) {
    long start = System.nanoTime();
    for (int i = 0; i < calls; i++) {
      Objects.requireNonNull(call.get());
    }
    return (double) (System.nanoTime() - start);
  }
}
