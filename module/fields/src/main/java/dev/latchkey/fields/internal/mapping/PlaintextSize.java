package dev.latchkey.fields.internal.mapping;

import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;

/** Decides from its type and its declared length how much room an attribute's plaintext needs. */
public final class PlaintextSize {

  /** Hibernate's length of a column for which none is declared. */
  public static final int DEFAULT_LENGTH = 255;

  /** The most bytes of UTF-8 for a character. */
  public static final int BYTES_PER_CHARACTER = 4;

  private PlaintextSize() {}

  /** Whether a type is a number, a time, an enum or the like. */
  public static boolean isShort(Class<?> type) {
    return type != String.class
        && BeanUtils.isSimpleValueType(type)
        && !type.getPackageName().equals("java.net");
  }

  /** The bytes that a length allows; 0 for a short value without a declared length. */
  public static long inBytes(long length, boolean isBinary, boolean isShort) {
    if (isBinary) {
      return length;
    }
    return isShort && length == DEFAULT_LENGTH ? 0 : length * BYTES_PER_CHARACTER;
  }

  /** Returns the bytes of an enum's padded constants if they need a larger column than others. */
  public static long withPadding(long bytes, long padded) {
    StoredForm form = StoredForm.TEXT;
    return ColumnDefinition.sizeFor(padded, form) > ColumnDefinition.sizeFor(bytes, form)
        ? padded
        : bytes;
  }

  /**
   * Returns the scale of a {@code @Column}, whose {@code columnDefinition} replaces the declared
   * scale. A type for text or bytes describes the ciphertext, and says nothing about digits.
   */
  public static @Nullable Integer scaleIn(String definition, int declared) {
    Sql type = Sql.read(definition).orElse(null);
    if (type == null || !type.at(0).is("numeric", "decimal", "dec", "number")) {
      return declared;
    }
    Token scale = type.inside(1).at(2);
    return scale.kind() == Token.Kind.NUMBER ? Integer.valueOf(scale.text()) : null;
  }
}
