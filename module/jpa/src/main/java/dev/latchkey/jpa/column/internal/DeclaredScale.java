package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.internal.mapping.PlaintextSize;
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
        : PlaintextSize.scaleIn(annotation.columnDefinition(), scale);
  }

  private static boolean isWritten(Member member) {
    return StatedElement.isOn(member, jakarta.persistence.Column.class, "scale");
  }
}
