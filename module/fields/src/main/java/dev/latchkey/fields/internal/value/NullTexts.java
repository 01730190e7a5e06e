package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.internal.value.FormerCipher.Sign;
import org.jspecify.annotations.Nullable;

/**
 * Decides what it means when a converter returns null for a text that is not blank. A converter of
 * JSON encrypts null like any value, but many converters also return null instead of failing. Only
 * the text that the converter itself writes for null is certain to contain no value.
 *
 * <p>That text depends on the key, and so on the tenant. It is therefore never cached.
 */
final class NullTexts {

  private final FormerCipher converter;

  /** Null until the converter has read a value, since it may lack its key before that. */
  private volatile @Nullable Boolean hasConstantText;

  private volatile @Nullable Boolean hidesFailures;

  NullTexts(FormerCipher converter) {
    this.converter = converter;
  }

  /** Whether the converter writes exactly this text for null, and reads it as null. */
  boolean isOwn(String stored) {
    if (Boolean.FALSE.equals(hasConstantText)) {
      return false; // saves most converters a call for each row
    }
    if (converter.returnsNull(stored)) {
      return isSame(stored, converter.encryptNull());
    }
    if (hasConstantText == null && converter.readsAsValue(stored)) {
      String own = own();
      hasConstantText = own != null && isConstant(own);
    }
    return false;
  }

  /** Returns what a text says about its key, given that the converter has read it as null. */
  Sign signOf(String stored) {
    String own = own();
    if (own == null || isConstant(own)) {
      return isSame(stored, own) ? Sign.NULL : Sign.OTHER;
    }
    if (!hidesFailures(own)) {
      return Sign.NULL;
    }
    return stored.strip().length() == own.strip().length() ? Sign.NULL_OR_FAILURE : Sign.OTHER;
  }

  private @Nullable String own() {
    String text = converter.encryptNull();
    return text != null && !text.isBlank() && converter.returnsNull(text) ? text : null;
  }

  private boolean isConstant(String own) {
    return own.equals(converter.encryptNull());
  }

  private boolean hidesFailures(String own) {
    Boolean known = hidesFailures;
    if (known == null) {
      known = ConverterProbes.damaged(own).stream().anyMatch(converter::returnsNull);
      hidesFailures = known;
    }
    return known;
  }

  /** A column may pad a text. */
  private static boolean isSame(String stored, @Nullable String own) {
    return own != null && stored.stripTrailing().equals(own.stripTrailing());
  }
}
