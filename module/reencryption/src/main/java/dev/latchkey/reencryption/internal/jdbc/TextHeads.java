package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding.Text;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Determines from the first characters of a text, its head, whether its ciphertext has a prefix.
 *
 * @param length how many characters determine the prefix
 * @param rest completes a head to a text that can be decoded
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record TextHeads(Text text, byte[] prefix, int length, String rest) {

  private static final int SAMPLE_LENGTH = 48;

  /** The heads of marked text with a prefix: several if the last character has further bits. */
  static List<String> marked(String marker, byte[] prefix) {
    int length = Math.ceilDiv(prefix.length * 8, 6);
    return IntStream.range(0, 256)
        .mapToObj(next -> Base64.getEncoder().encodeToString(sample(prefix, next, SAMPLE_LENGTH)))
        .map(encoded -> marker + encoded.substring(0, length))
        .distinct()
        .toList();
  }

  /**
   * The heads that the encoder writes for a prefix: several if the last character has more bits.
   */
  List<String> of(byte[] wanted) {
    return IntStream.range(0, 256)
        .mapToObj(next -> text.encode().apply(sample(wanted, next, SAMPLE_LENGTH)))
        .map(encoded -> encoded.substring(0, length))
        .distinct()
        .filter(head -> Arrays.equals(prefixOf(head), wanted))
        .toList();
  }

  /** Tries the encoding. Null if it does not keep the first bytes in the first characters. */
  static @Nullable TextHeads of(Text text, byte[] prefix) {
    try {
      String sample = text.encode().apply(sample(prefix, 0, SAMPLE_LENGTH));
      for (int length = 1; length <= sample.length() / 2; length++) {
        TextHeads heads = new TextHeads(text, prefix, length, sample.substring(length));
        if (heads.determinePrefixes()) {
          return heads;
        }
      }
      return null;
    } catch (RuntimeException ex) {
      return null; // the encoder expects real ciphertexts
    }
  }

  /** Whether the head of a text determines its key prefix, whatever follows the prefix. */
  private boolean determinePrefixes() {
    for (int bit = 7; bit < prefix.length * 8; bit++) {
      byte[] other = prefix.clone();
      if (bit > 7) { // first the prefix itself
        other[bit / 8] ^= (byte) (1 << (bit % 8));
      }
      for (int size = 21; size < 25; size++) {
        String encoded = text.encode().apply(sample(other, size * 85 + bit, size + bit * 4));
        if (!Arrays.equals(prefixOf(encoded.substring(0, length)), other)) {
          return false;
        }
      }
    }
    return true;
  }

  private static byte[] sample(byte[] prefix, int filler, int size) {
    byte[] bytes = Arrays.copyOf(prefix, size);
    Arrays.fill(bytes, prefix.length, size, (byte) filler);
    return bytes;
  }

  /** Returns the key prefix of a head; null unless the encoder itself would write that head. */
  byte @Nullable [] prefixOf(String head) {
    try {
      byte[] bytes = text.decode().apply(head + rest);
      return head.length() == length
              && bytes[0] == prefix[0]
              && Objects.equals(text.encode().apply(bytes), head + rest)
          ? Arrays.copyOf(bytes, prefix.length)
          : null;
    } catch (RuntimeException ex) {
      return null;
    }
  }
}
