package dev.latchkey.reencryption.internal.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the outputs of a key by their prefix: as bytes at the start of a value, and as Base64
 * or hexadecimal at the start of a value, also of one within JSON, XML, an array or a row.
 */
final class KeyMarks {

  /**
   * The bytes of the shortest output. A UUID has one less, and one that begins with a time equals
   * the prefix of a key far more often than random bytes do.
   */
  static final int SHORTEST = 17;

  /** The colon ends {@code lk:}, and MySQL's marker of bytes in JSON. */
  private static final String START = "(?:^\\s*|[:\"{,(>])";

  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

  private final String hex;
  private final String bytes;

  /** The six characters of Base64 that the prefix determines. */
  private final String base64;

  private final Pattern encoded;

  KeyMarks(String hex) {
    byte[] prefix = HexFormat.of().parseHex(hex);
    this.hex = hex;
    this.bytes = new String(prefix, ISO_8859_1);
    this.base64 = Base64.getEncoder().encodeToString(prefix).substring(0, 6);
    int seventh = (prefix[4] & 0xF) << 2;
    this.encoded =
        Pattern.compile(
            "%1$s%2$s[%3$s][\\w+/-]{16}|(?:%1$s|[\\\\0]x)(?i:%4$s)\\p{XDigit}{24}"
                .formatted(
                    START,
                    base64.replace("+", "[+-]").replace("/", "[/_]"),
                    ALPHABET.substring(seventh, seventh + 4).replace("+/", "+/_-"),
                    hex));
  }

  String hex() {
    return hex;
  }

  /** Returns patterns for {@code like}, of which each encoded output matches at least one. */
  List<String> patterns() {
    String anyAlphabet = base64.replace('+', '_');
    return Stream.of(
            anyAlphabet.replace("/", "_"),
            anyAlphabet.replace("/", "__"),
            hex,
            hex.toUpperCase(Locale.ROOT))
        .distinct()
        .map(it -> "%" + it + "%")
        .toList();
  }

  boolean areIn(byte[] value) {
    String text = new String(value, ISO_8859_1);
    return (value.length >= SHORTEST && text.startsWith(bytes)) || areIn(text);
  }

  /** JSON may escape a slash. */
  boolean areIn(String value) {
    return encoded.matcher(value.replace("\\/", "/")).find();
  }
}
