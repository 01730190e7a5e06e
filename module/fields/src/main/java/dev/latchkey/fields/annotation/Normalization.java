package dev.latchkey.fields.annotation;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;

/**
 * Which texts a search treats as equal.
 *
 * @since 0.1
 */
public enum Normalization {

  /** Only those with the same characters. */
  NONE {
    @Override
    public String apply(String text) {
      return text;
    }
  },

  /** Also those that compose a character differently: {@code é} may be one code point or two. */
  UNICODE {
    @Override
    public String apply(String text) {
      return Normalizer.normalize(text, Normalizer.Form.NFC);
    }
  },

  /**
   * Also those that differ in case, width or ligatures. It treats the dotless {@code ı} as {@code
   * i}, so that one email address finds another: prefer {@link #CASE_FOLD}.
   */
  IGNORE_CASE {
    @Override
    public String apply(String text) {
      String folded = text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
      return Normalizer.normalize(folded, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
  },

  /**
   * Those that differ in composition, case, width or ligatures, as Unicode defines a compatibility
   * caseless match.
   */
  CASE_FOLD {
    @Override
    public String apply(String text) {
      String once = fold(Normalizer.normalize(text, Normalizer.Form.NFD));
      String twice = fold(Normalizer.normalize(once, Normalizer.Form.NFKD));
      return Normalizer.normalize(twice, Normalizer.Form.NFKC);
    }
  },

  /**
   * Numbers of the same value, whatever their type and scale: {@code 7.5} and {@code 7.50}. Other
   * text is equal only with the same characters.
   */
  NUMERIC {
    @Override
    public String apply(String text) {
      try {
        return new BigDecimal(text).stripTrailingZeros().toString();
      } catch (NumberFormatException | ArithmeticException ex) {
        return text;
      }
    }
  };

  private static final int DOTLESS_I = 0x131;

  /** One character at a time, since folding does not depend on the neighbors. */
  private static String fold(String text) {
    StringBuilder folded = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            each -> {
              String character = Character.toString(each);
              folded.append(
                  each == DOTLESS_I
                      ? character
                      : character
                          .toLowerCase(Locale.ROOT)
                          .toUpperCase(Locale.ROOT)
                          .toLowerCase(Locale.ROOT));
            });
    return folded.toString();
  }

  /** The text that represents all texts equal to this one. */
  public abstract String apply(String text);
}
