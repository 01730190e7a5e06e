package dev.latchkey.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Values that must not appear on any surface, in any encoding. */
final class Canaries {

  /** The form of the server's tokens. */
  private static final Pattern TOKEN = Pattern.compile("[sbr](?<![\\w.].)\\.[A-Za-z0-9]{24,}");

  private final Map<String, String> labels = new ConcurrentHashMap<>();

  /** Makes a value to keep secret. */
  String plant(String label) {
    byte[] random = new byte[8];
    new SecureRandom().nextBytes(random);
    String value =
        "canary-%s-%s".formatted(label.replace(' ', '-'), HexFormat.of().formatHex(random));
    add(label, value);
    return value;
  }

  void add(String label, String value) {
    labels.put(value, label);
    labels.put(new StringBuilder(value).reverse().toString(), label);
    labels.put(URLEncoder.encode(value, UTF_8), label);
    add(label, value.getBytes(UTF_8));
  }

  void add(String label, byte[] value) {
    labels.put(HexFormat.of().formatHex(value), label);
    labels.put(HexFormat.of().withUpperCase().formatHex(value), label);
    labels.put(Arrays.toString(value), label);
    for (int offset = 0; offset < 3; offset++) {
      String base64 = base64(value, offset);
      labels.put(base64, label);
      labels.put(base64.replace('+', '-').replace('/', '_'), label);
    }
  }

  /** Its Base64 encoding within a longer text, at an offset modulo three. */
  private static String base64(byte[] value, int offset) {
    byte[] shifted = new byte[offset + value.length];
    System.arraycopy(value, 0, shifted, offset, value.length);
    String all = Base64.getEncoder().withoutPadding().encodeToString(shifted);
    return all.substring(offset == 0 ? 0 : offset + 1, shifted.length * 8 / 6);
  }

  /** The labels of the canaries in a text, in one pass, since a log has many megabytes. */
  Set<String> in(String text) {
    String[][] byBeginning = new String[1 << 16][];
    labels.keySet().stream()
        .collect(Collectors.groupingBy(spelling -> beginning(spelling, 0)))
        .forEach((index, spellings) -> byBeginning[index] = spellings.toArray(String[]::new));
    Set<String> found = new TreeSet<>();
    for (int at = 0; at < text.length() - 1; at++) {
      String[] spellings = byBeginning[beginning(text, at)];
      if (spellings != null) {
        for (String spelling : spellings) {
          if (text.startsWith(spelling, at)) {
            found.add(Objects.requireNonNull(labels.get(spelling)));
          }
        }
      }
    }
    TOKEN.matcher(text).results().forEach(token -> found.add("token"));
    return found;
  }

  /** A hash of two characters. */
  private static int beginning(String text, int at) {
    return ((text.charAt(at) << 8) ^ text.charAt(at + 1)) & 0xffff;
  }
}
