package dev.latchkey.key.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/** How an application turns the text of its secret into the bytes of a key. */
@AccessesKeyMaterial
public enum SecretEncoding {

  /** The text itself, in UTF-8. */
  TEXT,

  /** Base64 in either alphabet, with or without padding and line breaks. */
  BASE64,

  /**
   * Base64 as JJWT 0.9 reads it: without other characters, and without an incomplete last group.
   */
  LEGACY_BASE64,

  /** Two hexadecimal digits for each byte. */
  HEX;

  /** The bytes; empty if the text is not in this encoding. */
  public Optional<byte[]> decode(String text) {
    try {
      return Optional.of(
          switch (this) {
            case TEXT -> text.getBytes(UTF_8);
            case BASE64 ->
                Base64.getDecoder()
                    .decode(text.replaceAll("\\s", "").replace('-', '+').replace('_', '/'));
            case LEGACY_BASE64 -> completeGroups(text.replaceAll("[^A-Za-z0-9+/=]", ""));
            case HEX -> HexFormat.of().parseHex(text.strip());
          });
    } catch (IllegalArgumentException ex) {
      return Optional.empty();
    }
  }

  private static byte[] completeGroups(String digits) {
    return Base64.getDecoder().decode(digits.substring(0, digits.length() / 4 * 4));
  }

  /**
   * Whether only {@link #TEXT} is plausible. Lenient decoders take any text of Base64's characters,
   * whatever its length and padding.
   */
  public static boolean isOnlyText(String text) {
    return !text.strip().matches("[A-Za-z0-9+/=_\\r\\n-]+") && BASE64.decode(text).isEmpty();
  }
}
