package dev.latchkey.imports.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;

/** How an application turns the text of its secret into the bytes of a key. */
@AccessesKeyMaterial
public enum SecretEncoding {

  /** The text itself, in UTF-8. */
  TEXT,

  /**
   * Base64 in either alphabet, with or without padding and line breaks, and any other text that
   * JJWT's decoders accept.
   */
  BASE64,

  /**
   * Base64 as JJWT 0.9 reads it: without other characters, and without an incomplete last group.
   */
  LEGACY_BASE64,

  /** Two hexadecimal digits for each byte. */
  HEX;

  /** The bytes; empty if the text is not in this encoding. */
  public Optional<byte[]> decode(String text) {
    return switch (this) {
      case TEXT -> Optional.of(text.getBytes(UTF_8));
      case BASE64 ->
          validBase64(text)
              .or(() -> LenientBase64.STANDARD.decode(text))
              .or(() -> LenientBase64.FOR_URLS.decode(text));
      case LEGACY_BASE64 -> Optional.of(LenientBase64.STANDARD.decodeLegacy(text));
      case HEX -> ifValid(() -> HexFormat.of().parseHex(text.strip()));
    };
  }

  /** The bytes of valid Base64 in either alphabet, with or without padding and line breaks. */
  public static Optional<byte[]> validBase64(String text) {
    return ifValid(
        () ->
            Base64.getDecoder()
                .decode(text.replaceAll("\\s", "").replace('-', '+').replace('_', '/')));
  }

  private static Optional<byte[]> ifValid(Supplier<byte[]> decoder) {
    try {
      return Optional.of(decoder.get());
    } catch (IllegalArgumentException ex) {
      return Optional.empty();
    }
  }

  /**
   * Whether the bytes of {@link #BASE64} depend on the application's decoder: a {@code -} or {@code
   * _} at an end is a digit of Base64 for URLs, but JJWT's standard decoder ignores it.
   */
  public static boolean dependsOnAlphabet(String text) {
    return (text.contains("-") || text.contains("_"))
        && LenientBase64.STANDARD.decode(text).isPresent();
  }

  /**
   * Whether only {@link #TEXT} is plausible. Lenient decoders take any text of Base64's characters,
   * whatever its length and padding.
   */
  public static boolean isOnlyText(String text) {
    return !text.strip().matches("[A-Za-z0-9+/=_\\r\\n-]+") && validBase64(text).isEmpty();
  }
}
