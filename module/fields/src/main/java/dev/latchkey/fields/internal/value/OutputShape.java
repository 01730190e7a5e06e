package dev.latchkey.fields.internal.value;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * The prefix, the alphabet and the lengths of a converter's texts. They do not depend on its key,
 * so they distinguish plaintext from the ciphertext of another key. In doubt, a text fits.
 */
final class OutputShape {

  private static final int LONGEST_TEST_VALUE = 64;

  /** The characters of Base64, in both variants, and of hexadecimal. */
  private static final String ENCODED = "[\\w+/=-]+";

  /** Base64 of the same length encodes fewer bytes if it has more padding. */
  private record Length(int all, int unpadded) {
    static Length of(String text) {
      return new Length(text.length(), StringUtils.trimTrailingCharacter(text, '=').length());
    }
  }

  private final String prefix;

  /**
   * Another key may have another version or name in its prefix, as in {@code v1:} and {@code v2:}.
   */
  private final Pattern similarPrefix;

  private final BitSet alphabet = new BitSet();
  private final Set<Length> lengths = new HashSet<>();
  private final int longest;

  /** Learns the shape from at least one text that the converter has written. */
  OutputShape(List<String> outputs) {
    List<String> texts = outputs.stream().map(OutputShape::inOneLine).toList();
    String common = texts.get(0);
    for (String each : texts) {
      while (!each.startsWith(common)) {
        common = common.substring(0, common.length() - 1);
      }
    }
    this.prefix = common.replaceFirst(ENCODED + "$", "");
    this.similarPrefix =
        Pattern.compile(
            Stream.of(prefix.split(ENCODED, -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(ENCODED)));
    for (String each : texts) {
      String body = each.substring(prefix.length());
      body.chars().forEach(alphabet::set);
      lengths.add(Length.of(body));
    }
    this.longest = lengths.stream().mapToInt(Length::all).max().orElseThrow();
    boolean isHex = alphabet.stream().filter(Character::isLetter).allMatch(HexFormat::isHexDigit);
    IntStream.rangeClosed('+', 'z')
        .filter(
            it ->
                isHex
                    ? HexFormat.isHexDigit(it)
                    : Character.isLetterOrDigit(it) || it == '+' || it == '/')
        .forEach(alphabet::set);
  }

  /** Returns a text of each length, the longest first, that neither repeats nor compresses well. */
  static List<String> testValues() {
    Random random = new Random(0);
    List<String> values = new ArrayList<>();
    for (int length = LONGEST_TEST_VALUE; length >= 0; length--) {
      values.add(new String(random.ints(length, 'a', 'z' + 1).toArray(), 0, length));
    }
    return values;
  }

  /** Whether the converter may have written a text, with any key. */
  boolean fits(String stored) {
    String text = inOneLine(stored);
    if (prefix.isEmpty()) {
      return fitsWithoutPrefix(text);
    }
    Matcher similar = similarPrefix.matcher(text);
    return text.startsWith(prefix)
        || (similar.lookingAt() && fitsWithoutPrefix(text.substring(similar.end())))
        || (text.endsWith("=") && fitsWithoutPrefix(text)); // from before it had a prefix
  }

  private boolean fitsWithoutPrefix(String text) {
    return text.chars().allMatch(alphabet::get)
        && (text.length() > longest || lengths.contains(Length.of(text)));
  }

  /** A column may pad a text, and an encoder may wrap it. */
  private static String inOneLine(String text) {
    return text.strip().replace("\r", "").replace("\n", "");
  }
}
