package dev.latchkey.command.internal.rule;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes text that a generator of keys made. */
final class RandomText {

  /** Matches a possible token, except after an {@code @}, where the text is a version. */
  private static final Pattern TOKEN = Pattern.compile("(?<![@A-Za-z0-9+/=])[A-Za-z0-9+/=]{20,}+");

  /**
   * Matches words with numbers, such as {@code Tls12MasterSecret}, {@code src/main/i18n} and {@code
   * expireAfter=3600s}.
   */
  private static final Pattern WORDS_AND_NUMBERS =
      Pattern.compile(
          "(?:[a-z]{3,}+4j\\d?|[A-Z]?[a-z]{2,}+\\d{0,4}+|[A-Z]{2,5}(?=[A-Z][a-z]{3})|(?:Up|Id|Of|To|By|In|On)(?=[A-Z][a-z]{2})|i18n|v\\d|=\\d++[smhd]$|[/=]\\d*+)++");

  /**
   * Matches well-known texts that look random, such as {@code PBKDF2WithHmacSHA256} and alphabets.
   */
  private static final Pattern KNOWN =
      Pattern.compile("(?i:hmac|sha(?:1|256|384|512))|With|Padding|abcdef");

  private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z]{3,}+");

  private static final Pattern NUMBER = Pattern.compile("\\d++");

  /** Too short to measure, but with capitals, small letters and digits that form no words. */
  private static final Pattern SHORT_KEY =
      Pattern.compile(
          "(?=.*[a-z]\\d++[a-z]|.*[a-z][A-Z]{2,}+[a-z][A-Z])(?=.*[A-Z])(?=.*\\d)[A-Za-z0-9]{8,}+");

  /** A row of the keyboard, or a word and a number, in the length of a key for AES. */
  private static final Pattern TYPED_KEY =
      Pattern.compile(
          "(?=\\w{0,26}(?:\\d{6}|abcdef|qwerty))(?!0123456789(?i:abcdef)$)(?:[A-Za-z0-9]{8}){2}");

  private static final Pattern HEX = Pattern.compile("[0-9a-f]++|[0-9A-F]++");

  /** Matches a change between kinds of characters that is common in keys, and rare in names. */
  private static final Pattern CHANGE = Pattern.compile("\\d[A-Za-z]");

  private static final Pattern KEY = Pattern.compile("[\\w+/=.~-]{16,}+");

  /** A random text reaches most of the entropy that its length and alphabet allow. */
  private static final double RANDOM = 0.8;

  private static final int MIN_LENGTH = 20;

  private static final int MIN_LETTERS = 24;

  private static final int SAMPLE = 200;

  private RandomText() {}

  static boolean isIn(String value) {
    if (value.length() < MIN_LENGTH) {
      return false;
    }
    // the path of a URL consists of words
    Matcher token = TOKEN.matcher(value.contains("://") ? value.replace('/', ' ') : value);
    while (token.find()) {
      if (isRandom(sample(token.group()))) {
        return true;
      }
    }
    return false;
  }

  /** Whether a value can be a key that is too short, or has too many parts, to look random. */
  static boolean isKey(String value) {
    return KEY.matcher(value).matches()
        && CHANGE.matcher(sample(value)).results().count() >= 2
        && !KNOWN.matcher(sample(value)).find()
        && !value.startsWith("/");
  }

  /** Letters in both cases, without the long words of a name. */
  static boolean isOfLetters(String value) {
    return value.length() >= MIN_LETTERS && Words.of(value).size() * 3 > value.length();
  }

  static boolean isShortKey(String value) {
    return TYPED_KEY.matcher(value).matches()
        || (value.length() < MIN_LENGTH
            && SHORT_KEY.matcher(value).matches()
            && !KNOWN.matcher(value).find());
  }

  private static String sample(String token) {
    return token.substring(0, Math.min(SAMPLE, token.length()));
  }

  private static boolean isRandom(String token) {
    long digits = token.chars().filter(Character::isDigit).count();
    double alphabet = HEX.matcher(token).matches() ? 16 : 64;
    return digits >= 2
        && digits < token.length()
        && !KNOWN.matcher(token).find()
        && !WORDS_AND_NUMBERS.matcher(token).matches()
        && !isMostlyWords(token)
        && entropy(token) >= RANDOM * Math.log(Math.min(alphabet, token.length()));
  }

  /**
   * Whether a token consists mostly of words, as {@code MaxMetaspaceSize=2048M} does. A key has
   * digits in several places.
   */
  private static boolean isMostlyWords(String token) {
    int inWords = WORD.matcher(token).results().mapToInt(each -> each.end() - each.start()).sum();
    return NUMBER.matcher(token).results().count() == 1 && inWords * 2 >= token.length();
  }

  /** Per character, by the natural logarithm. */
  private static double entropy(String token) {
    int[] counts = new int[128];
    token.chars().forEach(each -> counts[each]++);
    return Arrays.stream(counts)
        .filter(count -> count > 0)
        .mapToDouble(count -> (double) count / token.length())
        .map(share -> -share * Math.log(share))
        .sum();
  }
}
