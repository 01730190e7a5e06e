package dev.latchkey.jpa.column.internal;

import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.lang.reflect.Member;
import org.hibernate.mapping.Column;
import org.hibernate.models.spi.MemberDetails;
import org.jspecify.annotations.Nullable;

/**
 * Finds the scale that a mapping declares. Zero is also the default of {@code @Column}, and only
 * the class file shows whether it was written: rounding by mistake would drop every fraction.
 */
final class DeclaredScale {

  private DeclaredScale() {}

  /**
   * Returns the declared scale of a column, or null. A {@code columnDefinition} replaces the other
   * elements of its annotation.
   *
   * @param override what replaces the member's own {@code @Column}, if anything
   */
  static @Nullable Integer of(
      Column column, jakarta.persistence.@Nullable Column override, MemberDetails member) {
    jakarta.persistence.Column annotation =
        override == null
            ? member.getDirectAnnotationUsage(jakarta.persistence.Column.class)
            : override;
    Integer scale = column.getScale();
    if (scale == null) { // Hibernate keeps a scale only with a precision
      scale = annotation == null || annotation.scale() == 0 ? null : annotation.scale();
    } else if (scale == 0
        && (override != null
            || annotation == null
            || annotation.scale() != 0
            || !isWritten(member.toJavaMember()))) {
      scale = null;
    }
    return scale == null || annotation == null
        ? scale
        : inDefinition(annotation.columnDefinition(), scale);
  }

  /**
   * Reads the scale from a {@code columnDefinition}. A type for text or bytes describes the
   * ciphertext, and says nothing about digits.
   */
  private static @Nullable Integer inDefinition(String definition, int declared) {
    Sql type = Sql.read(definition).orElse(null);
    if (type == null || !type.at(0).is("numeric", "decimal", "dec", "number")) {
      return declared;
    }
    Token scale = type.inside(1).at(2);
    return scale.kind() == Token.Kind.NUMBER ? Integer.valueOf(scale.text()) : null;
  }

  private static boolean isWritten(Member member) {
    return StatedElement.isOn(member, jakarta.persistence.Column.class, "scale");
  }
}
