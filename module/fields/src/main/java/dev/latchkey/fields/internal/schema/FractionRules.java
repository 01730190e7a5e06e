package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.mapping.AttributeDescription.Decimal;
import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.sql.internal.catalog.Fraction;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds back the migration of a number or a time until its mapping rounds as its column does. The
 * migration erases the column's type, and with it the only other record of those digits.
 */
record FractionRules(Examination table) {

  /** Hibernate's default for a time, and the most digits that the usual databases keep. */
  private static final int MICROSECONDS = 6;

  private static final int MILLISECONDS = 3;

  void judge(Column column) throws SQLException {
    ColumnNeeds needs = column.needs();
    Decimal mapped = needs.decimal();
    if (mapped == null) {
      return;
    }
    Fraction.of(
            table.connection(),
            SqlName.of(needs.table()),
            SqlName.of(needs.name()),
            column.value().shape())
        .filter(kept -> kept.isOfTime() == mapped.kind().isTime())
        .flatMap(
            kept -> kept.isOfTime() ? seconds(needs, kept, mapped) : scale(needs, kept, mapped))
        .ifPresent(text -> table.add(Finding.obstacle(needs, Weight.BLOCKS, Step.PREPARE, text)));
  }

  private static Optional<String> scale(ColumnNeeds needs, Fraction kept, Decimal mapped) {
    Integer scale = kept.digits();
    if (Objects.equals(scale, mapped.scale())) {
      return Optional.empty();
    }
    String declared = mapped.scale() == null ? "no scale" : "the scale " + mapped.scale();
    String fix =
        scale == null
            ? "Remove the scale from @%s".formatted(mapped.annotation())
            : mapped.annotation().equals("Digits")
                ? "Declare @Digits(integer = %s, fraction = %s)"
                    .formatted(kept.precision() - scale, scale)
                : "Declare @Column(precision = %s, scale = %s)".formatted(kept.precision(), scale);
    return Optional.of(
        "column %s has %s, but %s declares %s. After the migration, only the mapping rounds. %s%s"
            .formatted(
                needs,
                scale == null ? "no fixed scale" : "the scale " + scale,
                needs.attribute(),
                declared,
                fix,
                mapped.kind() == Decimal.Kind.FLOATING_POINT
                    ? " and @JdbcTypeCode(SqlTypes.NUMERIC)"
                    : ""));
  }

  private static Optional<String> seconds(ColumnNeeds needs, Fraction kept, Decimal mapped) {
    int digits = Objects.requireNonNull(kept.digits());
    int most = mapped.kind() == Decimal.Kind.DATE ? MILLISECONDS : MICROSECONDS;
    Integer declared = mapped.scale();
    if (Math.min(digits, most) == (declared == null ? most : Math.min(declared, most))) {
      return Optional.empty();
    }
    return Optional.of(
        ("column %s keeps %s digits of a second, but %s declares %s. After the migration, only the"
                + " mapping rounds. Declare @%s")
            .formatted(
                needs,
                digits,
                needs.attribute(),
                declared == null ? "no number of digits" : declared,
                mapped.annotation().equals("Column")
                    ? "Column(secondPrecision = %s)".formatted(digits)
                    : "%s(%s)".formatted(mapped.annotation(), digits)));
  }
}
