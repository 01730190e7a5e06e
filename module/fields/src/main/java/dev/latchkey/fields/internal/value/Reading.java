package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import java.util.function.IntPredicate;

/** What a converter's result for one text says about the key of that text. */
enum Reading {

  /** Nothing, since the converter has not written the text, or has written it for null. */
  NEUTRAL,

  /** The text is an encrypted null, or the converter has hidden a failure. */
  NULL_OR_FAILED,

  /** The result cannot be used. */
  FAILED,

  /** The result has the control characters of garbage, which few real values have. */
  GARBLED,

  /** The result resembles a random block with valid padding. */
  ODD,

  /** The result looks right, but a wrong key can produce it by chance. */
  PLAUSIBLE,

  /** The result has too many letters and digits to be random. */
  CONVINCING;

  private static final int CONVINCING_CHARACTERS = 12;

  /** The smallest block of a cipher. Padding that is valid by chance has one byte. */
  private static final int BLOCK = 8;

  static <T> Reading of(String stored, FormerCipher converter, FieldCodec<T> codec) {
    try {
      T value = converter.readPlausible(stored, codec, /* takesPlaintext= */ false);
      if (value instanceof byte[] bytes) {
        boolean isText = new String(bytes, UTF_8).chars().noneMatch(it -> it == 0xFFFD);
        return !isText && bytes.length % BLOCK == BLOCK - 1 ? ODD : PLAUSIBLE;
      }
      if (FormerCipher.looksGarbled(value, codec)) {
        return GARBLED;
      }
      return value instanceof String text ? ofText(text) : PLAUSIBLE;
    } catch (FormerCipher.Failure ex) {
      return switch (ex.sign) {
        case NULL -> NEUTRAL;
        case NULL_OR_FAILURE -> NULL_OR_FAILED;
        case GARBAGE -> FAILED;
        default -> converter.probes().isForeign(stored, codec) ? NEUTRAL : FAILED;
      };
    } catch (UnfaithfulValueException ex) {
      return FAILED;
    }
  }

  private static Reading ofText(String text) {
    IntPredicate isUpperHalf = it -> it >= 0x80 && it <= 0xFF;
    if (text.chars().anyMatch(it -> Character.isISOControl(it) && "\t\r\n".indexOf(it) < 0)
        || text.chars().filter(isUpperHalf).count() >= Math.max(3, text.length() / 5)) {
      return ODD;
    }
    return text.chars().filter(isUpperHalf.negate()).filter(Character::isLetterOrDigit).count()
            >= CONVINCING_CHARACTERS
        ? CONVINCING
        : PLAUSIBLE;
  }

  boolean hasFailed() {
    return this == FAILED || this == NULL_OR_FAILED;
  }

  boolean isBad() {
    return hasFailed() || this == GARBLED;
  }

  boolean isOdd() {
    return this == ODD || this == GARBLED;
  }
}
