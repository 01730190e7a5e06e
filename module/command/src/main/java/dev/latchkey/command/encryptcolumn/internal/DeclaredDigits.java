package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Annotations;
import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Field;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Decimal;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Decimal.Kind;
import dev.latchkey.fields.internal.mapping.PlaintextSize;
import java.sql.Types;
import org.jspecify.annotations.Nullable;

/** Reads the digits after the point to which the application will round an attribute. */
final class DeclaredDigits {

  private DeclaredDigits() {}

  /** Returns null if the application does not round values of the field's type. */
  static @Nullable Decimal of(Field field) {
    Annotations annotations = field.annotations();
    Kind kind =
        Kind.of(
            field.type(),
            annotations.value("JdbcTypeCode", "value") instanceof Integer code
                && (code == Types.NUMERIC || code == Types.DECIMAL));
    if (kind == null) {
      return null;
    }
    return switch (kind) {
      case DECIMAL -> number(annotations);
      case FLOATING_POINT -> new Decimal(kind, null, "Column");
      case TIME, DATE -> time(kind, annotations);
    };
  }

  /** As at startup, a constraint of Bean Validation replaces what {@code @Column} says. */
  private static Decimal number(Annotations annotations) {
    if (annotations.value("Digits", "fraction") instanceof Integer fraction) {
      return new Decimal(Kind.DECIMAL, fraction, "Digits");
    }
    // Hibernate drops a scale of zero that has no precision
    if (!(annotations.value("Column", "scale") instanceof Integer scale)
        || (scale == 0 && annotations.value("Column", "precision") == null)) {
      return new Decimal(Kind.DECIMAL, null, "Column");
    }
    String definition = annotations.text("Column", "columnDefinition");
    return new Decimal(
        Kind.DECIMAL,
        definition == null ? Integer.valueOf(scale) : PlaintextSize.scaleIn(definition, scale),
        "Column");
  }

  private static Decimal time(Kind kind, Annotations annotations) {
    if (annotations.value("FractionalSeconds", "value") instanceof Integer digits) {
      return new Decimal(kind, digits, "FractionalSeconds");
    }
    return annotations.value("Column", "secondPrecision") instanceof Integer digits && digits >= 0
        ? new Decimal(kind, digits, "Column")
        : new Decimal(kind, null, "Column");
  }
}
