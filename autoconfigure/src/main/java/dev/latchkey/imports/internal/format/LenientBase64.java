package dev.latchkey.imports.internal.format;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.stream.IntStream;

/** The bytes that JJWT's decoders make of a text that need not be valid Base64. */
@AccessesKeyMaterial
final class LenientBase64 {

  private static final String ALPHANUMERIC =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

  static final LenientBase64 STANDARD = new LenientBase64(ALPHANUMERIC + "+/");
  static final LenientBase64 FOR_URLS = new LenientBase64(ALPHANUMERIC + "-_");

  private final String alphabet;

  private LenientBase64(String alphabet) {
    this.alphabet = alphabet;
  }

  /**
   * Decodes as JJWT 0.10 and later do. Foreign characters at both ends are ignored, and so are bits
   * that fill no byte. Each {@code =} is a zero, and up to two at the end each remove a byte.
   */
  Optional<byte[]> decode(String text) {
    int[] known = IntStream.range(0, text.length()).filter(i -> isKnown(text.charAt(i))).toArray();
    if (known.length == 0) {
      return Optional.empty();
    }
    String digits = text.substring(known[0], known[known.length - 1] + 1).replace("\r\n", "");
    int padding = digits.endsWith("==") ? 2 : digits.endsWith("=") ? 1 : 0;
    byte[] bytes = new byte[Math.max(0, digits.length() * 3 / 4 - padding)];
    for (int i = 0; i < bytes.length; i++) {
      char high = digits.charAt(i + i / 3);
      char low = digits.charAt(i + i / 3 + 1);
      if (!isKnown(high) || !isKnown(low)) {
        return Optional.empty();
      }
      bytes[i] = join(value(high, 0), value(low, 0), i % 3);
    }
    return Optional.of(bytes);
  }

  /**
   * Decodes as JJWT 0.9 does, with JAXB. Foreign characters are ignored everywhere, and so is an
   * incomplete last group. A {@code =} is seven set bits; in the second half of a group, it also
   * removes a byte.
   */
  byte[] decodeLegacy(String text) {
    int[] digits = text.chars().filter(this::isKnown).toArray();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < digits.length / 4 * 3; i++) {
      int low = digits[i + i / 3 + 1];
      if (i % 3 == 0 || low != '=') {
        bytes.write(join(value(digits[i + i / 3], 127), value(low, 127), i % 3));
      }
    }
    return bytes.toByteArray();
  }

  /** The first, second or third byte of a group, from the two digits that it spans. */
  private static byte join(int high, int low, int position) {
    return (byte) ((high << (2 + 2 * position)) | (low >> (4 - 2 * position)));
  }

  private int value(int digit, int ofPadding) {
    return digit == '=' ? ofPadding : alphabet.indexOf(digit);
  }

  private boolean isKnown(int character) {
    return character == '=' || alphabet.indexOf(character) >= 0;
  }
}
