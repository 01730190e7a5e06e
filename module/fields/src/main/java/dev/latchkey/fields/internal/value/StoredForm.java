package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.key.internal.KeyIds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/** How a column stores a ciphertext. Text is handled as its UTF-8. */
public enum StoredForm {

  /** A marker and Base64. */
  TEXT("characters"),

  /** The ciphertext itself. */
  BYTES("bytes");

  public static final String MARKER = "lk:";

  /** The least that a ciphertext adds: a key prefix of 5 bytes, a nonce and a tag. */
  public static final int LEAST_OVERHEAD = 5 + 12 + 16;

  /** The bytes that AES256_CTR_HMAC_SHA256 adds to a value, the most of all templates. */
  public static final int MOST_OVERHEAD = 5 + 16 + 32;

  /** The bytes of a blind index: a key prefix and a digest. */
  public static final int INDEX_SIZE = 5 + 16;

  /** The characters of Base64 that contain a key prefix. */
  private static final int ENCODED_PREFIX = 8;

  private final String unit;

  StoredForm(String unit) {
    this.unit = unit;
  }

  /** The form of what a column of bytes stores: it may have been given text. */
  public static StoredForm of(byte[] stored, StoredForm declared) {
    return declared == TEXT && hasMarker(stored) ? TEXT : BYTES;
  }

  /** Names the unit of a column's size. */
  public String unit() {
    return unit;
  }

  /** The room that a ciphertext of so many bytes takes. */
  public long size(long ciphertext) {
    return this == BYTES ? ciphertext : MARKER.length() + (ciphertext + 2) / 3 * 4;
  }

  /** The bytes of the longest ciphertext that fits into so much room. */
  public long longest(long room) {
    return this == BYTES ? room : (room - MARKER.length()) / 4 * 3;
  }

  byte[] encode(byte[] ciphertext) {
    return this == BYTES ? ciphertext : text(ciphertext).getBytes(ISO_8859_1);
  }

  static String text(byte[] ciphertext) {
    return MARKER + Base64.getEncoder().encodeToString(ciphertext);
  }

  /**
   * The ciphertext in a stored value that {@linkplain #isCiphertext is one}.
   *
   * @throws IllegalArgumentException if it is damaged
   */
  byte[] decode(byte[] stored) {
    if (this == BYTES) {
      return stored;
    }
    int end = stored.length;
    while (Character.isWhitespace(stored[end - 1])) { // the padding of char(n)
      end--;
    }
    return decode(stored, MARKER.length(), end);
  }

  private static byte[] decode(byte[] text, int start, int end) {
    ByteBuffer decoded = Base64.getDecoder().decode(ByteBuffer.wrap(text, start, end - start));
    return decoded.remaining() == decoded.capacity()
        ? decoded.array()
        : Arrays.copyOf(decoded.array(), decoded.remaining());
  }

  /** The key that a stored value names; {@link KeyIds#NONE} if it is not a ciphertext. */
  public long keyId(byte[] stored) {
    return isCiphertext(stored) ? KeyIds.ofPrefix(prefix(stored)) : KeyIds.NONE;
  }

  /** The first bytes of the ciphertext, which name its key even if the rest is damaged. */
  byte[] prefix(byte[] stored) {
    if (this == BYTES) {
      return stored;
    }
    return hasMarker(stored) ? prefixAt(stored, MARKER.length()) : new byte[0];
  }

  /**
   * Returns the key prefix of a text that may be a ciphertext in Base64, as an application's own
   * code wrote it.
   */
  static byte[] prefixWithoutMarker(byte[] text) {
    return text.length > 0 && text[0] == 'A' ? prefixAt(text, 0) : new byte[0];
  }

  private static byte[] prefixAt(byte[] text, int start) {
    int end = start + ENCODED_PREFIX;
    try {
      return text.length >= end ? decode(text, start, end) : new byte[0];
    } catch (IllegalArgumentException ex) {
      return new byte[0];
    }
  }

  /** Whether a stored value has the shape of a ciphertext, of any key. */
  public boolean isCiphertext(byte[] stored) {
    return hasMarker(stored)
        || (this == BYTES && stored.length >= LEAST_OVERHEAD && stored[0] == 1);
  }

  private static boolean hasMarker(byte[] stored) {
    return stored.length >= 3 && stored[0] == 'l' && stored[1] == 'k' && stored[2] == ':';
  }

  /** Whether a stored value begins with {@code lk<digit>:}, which later formats will use. */
  static boolean isLaterFormat(byte[] stored) {
    return stored.length >= 4
        && stored[0] == 'l'
        && stored[1] == 'k'
        && Character.isDigit(stored[2])
        && stored[3] == ':';
  }
}
