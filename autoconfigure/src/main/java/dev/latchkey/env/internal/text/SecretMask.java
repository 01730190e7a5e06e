package dev.latchkey.env.internal.text;

import dev.latchkey.property.internal.Placeholders;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks secrets in the messages of a failure. A message may have only a part of a secret, so each
 * line, each element of a list and each long run of characters counts too. The more likely a text
 * is to occur by coincidence, the more clearly it has to be delimited: the secret {@code postgres}
 * leaves {@code jdbc:postgresql:} and {@code app.postgres.url} readable.
 */
public final class SecretMask {

  public static final String MASK = "******";

  private static final String WORD = "[A-Za-z][a-z]*";

  private static final Pattern CONSTANT =
      Pattern.compile("'(?:[^']|'')*+'|\"(?:[^\"]|\"\")*+\"|\\d{6,}");

  /** The password of a URL, after a username or as a parameter. */
  private static final Pattern PASSWORD =
      Pattern.compile(
          "(?i)(?://[^\\s/:]*+:|jdbc:oracle:\\w++:[^\\s/@]++/)([^\\s/]+)(?=@)"
              + "|(?:password|pwd)\\d?=\\{?((?<=\\{)[^}]++|[^\\s&;]++)");

  private static final int SHORTEST_UNQUOTED = 4;
  private static final int SHORTEST_PART = 6;
  private static final int SHORTEST_WITHIN_WORD = 8;
  private static final int RUN = 12;

  private final Collection<String> secrets;
  private final Set<String> found = new HashSet<>();

  SecretMask(Collection<String> secrets) {
    this.secrets = secrets;
  }

  /** Masks every secret and its parts, in the message of a failure or a warning. */
  public String apply(String message) {
    List<Integer> passwords = passwordsIn(message);
    return mask(
        message,
        secret -> {
          BitSet positions = parts(secret, message);
          positions.or(wholes(secret, message, passwords));
          return positions;
        });
  }

  /**
   * Masks only long secrets as a whole, and the passwords of URLs. This is for the lines of a
   * healthy startup, in which a secret's host or username is an ordinary word.
   */
  public String applyNarrowly(String message) {
    List<Integer> passwords = passwordsIn(message);
    return mask(message, secret -> wholes(secret, message, passwords));
  }

  private static BitSet parts(String secret, String message) {
    BitSet positions = new BitSet();
    // Spring Boot reports the raw value of an imported property, which is quoted.
    for (String form : List.of(secret, Placeholders.quote(secret))) {
      positions.or(runs(form, message));
      pieces(form, message)
          .flatMap(piece -> piece.matcher(message).results())
          .forEach(match -> positions.set(match.start(), match.end()));
    }
    return positions;
  }

  /**
   * @param passwords where the passwords of URLs begin in the message
   */
  private static BitSet wholes(String secret, String message, List<Integer> passwords) {
    Stream<String> inUrl =
        PASSWORD.matcher(secret).results().map(it -> secret.substring(start(it), it.end()));
    BitSet positions = new BitSet();
    for (String text : Stream.concat(Stream.of(secret), inUrl).toList()) {
      for (int at = message.indexOf(text); at >= 0; at = message.indexOf(text, at + 1)) {
        if (text.length() >= RUN || passwords.contains(at)) {
          positions.set(at, at + text.length());
        }
      }
    }
    return positions;
  }

  private static List<Integer> passwordsIn(String message) {
    return PASSWORD.matcher(message).results().map(SecretMask::start).toList();
  }

  private static int start(MatchResult password) {
    return Math.max(password.start(1), password.start(2));
  }

  private String mask(String message, Function<String, BitSet> search) {
    BitSet hidden = new BitSet();
    for (String secret : secrets) {
      BitSet positions = search.apply(secret);
      if (!positions.isEmpty()) {
        found.add(secret);
        hidden.or(positions);
      }
    }
    StringBuilder masked = new StringBuilder();
    int shown = 0;
    for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(shown)) {
      masked.append(message, shown, at).append(MASK);
      shown = hidden.nextClearBit(at);
    }
    return masked.append(message, shown, message.length()).toString();
  }

  /** Returns the secrets that were masked so far. */
  public Set<String> found() {
    return found;
  }

  /** Of a URL or a pair, a part that is a word or as short as a port counts only between quotes. */
  private static Stream<Pattern> pieces(String secret, String message) {
    Stream<String> elements = Stream.concat(Stream.of(secret), Stream.of(secret.split("[,\\n]")));
    if (secret.stripLeading().startsWith("{")) {
      elements = Stream.concat(elements, constantsIn(secret));
    }
    Stream<String> parts = Stream.of(secret.split("[,;:@=&|/\\s\"]"));
    return Stream.concat(
        shortOnesIn(message, elements).map(SecretMask::delimited),
        shortOnesIn(message, parts)
            .map(
                it ->
                    it.length() < SHORTEST_PART || it.matches(WORD) ? quoted(it) : delimited(it)));
  }

  /**
   * Returns the values of a map or list in SpEL, each of which a bean may get on its own. Texts in
   * double quotes count only as parts, because the names in a JSON secret are ordinary words.
   */
  private static Stream<String> constantsIn(String secret) {
    return CONSTANT
        .matcher(secret)
        .results()
        .map(MatchResult::group)
        .filter(it -> !it.startsWith("\""))
        .map(it -> it.replaceAll("^'|'$", "").replace("''", "'"));
  }

  private static Stream<String> shortOnesIn(String message, Stream<String> pieces) {
    return pieces
        .map(String::trim)
        .filter(piece -> !piece.isEmpty() && piece.length() < RUN && message.contains(piece));
  }

  private static Pattern quoted(String piece) {
    return Pattern.compile("(?<=['\"])" + Pattern.quote(piece) + "(?=['\"])");
  }

  private static Pattern delimited(String piece) {
    String text = Pattern.quote(piece);
    if (piece.length() < SHORTEST_UNQUOTED) {
      return quoted(piece);
    }
    if (piece.matches(WORD)) {
      return Pattern.compile("(?<!\\w|[a-z][.-])" + text + "(?!\\w|[.-][a-z])");
    }
    return Pattern.compile(
        piece.length() < SHORTEST_WITHIN_WORD ? "(?<!\\p{Alnum})" + text + "(?!\\p{Alnum})" : text);
  }

  private static BitSet runs(String secret, String message) {
    Set<String> runs = new HashSet<>();
    for (int at = 0; at + RUN <= secret.length(); at++) {
      runs.add(run(secret, at));
    }
    BitSet positions = new BitSet();
    for (int at = 0; at + RUN <= message.length(); at++) {
      if (runs.contains(run(message, at))) {
        positions.set(at, at + RUN);
      }
    }
    return positions;
  }

  /** Spring changes the backslashes of a path, and the case of a constant. */
  private static String run(String text, int at) {
    return text.substring(at, at + RUN).replace('\\', '/').toLowerCase(Locale.ROOT);
  }
}
