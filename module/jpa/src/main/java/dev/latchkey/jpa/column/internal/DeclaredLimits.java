package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.internal.mapping.AttributeDescription.Decimal;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Decimal.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hibernate.Length;
import org.hibernate.dialect.Dialect;
import org.hibernate.mapping.Column;
import org.hibernate.models.spi.MemberDetails;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotationUtils;

/**
 * Does what the type of a plain column does with the length, precision and scale that a mapping
 * declares. New values are rounded. A value that such a column would reject is saved with a
 * warning.
 */
public final class DeclaredLimits {

  private static final Logger logger = LoggerFactory.getLogger(DeclaredLimits.class);

  private final String attribute;
  private final MemberDetails member;
  private final Dialect dialect;
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final AtomicBoolean hasDroppedDigits = new AtomicBoolean();

  /** Stored values with more digits. Hibernate writes them again with the rest of their row. */
  private final WeakIdentities unrounded = new WeakIdentities();

  private Rounding rounding = Rounding.NONE;
  private long length = Long.MAX_VALUE;
  private long integerDigits = Long.MAX_VALUE;

  public DeclaredLimits(String attribute, MemberDetails member, Dialect dialect) {
    this.dialect = dialect;
    this.attribute = attribute;
    this.member = member;
  }

  /**
   * Reads the limits before the column is sized for ciphertexts.
   *
   * @param override what replaces the attribute's own {@code @Column}, if anything
   * @param isIndexedByText whether an index distinguishes {@code 7.5} from {@code 7.50}
   */
  public void declare(
      Column column, jakarta.persistence.@Nullable Column override, boolean isIndexedByText) {
    rounding =
        Rounding.of(
            column, DeclaredScale.of(column, override, member), member, !isIndexedByText, dialect);
    Long declared = column.getLength();
    if (declared != null && declared != Length.DEFAULT) {
      length = declared;
    }
    Integer precision = column.getPrecision();
    if (precision != null) {
      Integer scale = column.getScale();
      integerDigits = precision - (scale == null ? 0L : scale);
    }
  }

  /** Whether a length is declared. In {@code @Column}, 255 is only the default. */
  public boolean hasLength() {
    return length != Long.MAX_VALUE
        || member.getDirectAnnotationUsages().stream()
            .filter(each -> each.annotationType().getSimpleName().matches("Size|Length"))
            .anyMatch(
                each ->
                    AnnotationUtils.getValue(each, "max") instanceof Integer max
                        && max == Length.DEFAULT);
  }

  /** Returns how values of a type are rounded, or null if no mapping can round them. */
  public @Nullable Decimal digits(Class<?> type) {
    Kind kind = Kind.of(type.getName(), rounding.roundsFloats());
    if (kind == null) {
      return null;
    }
    return switch (kind) {
      case DECIMAL -> declaredBy(kind, rounding.scale(), "Digits");
      case FLOATING_POINT -> new Decimal(kind, null, "Column");
      case TIME, DATE -> declaredBy(kind, rounding.secondDigits(), "FractionalSeconds");
    };
  }

  /** Names an annotation that replaces what {@code @Column} says, if the attribute has it. */
  private Decimal declaredBy(Kind kind, @Nullable Integer digits, String annotation) {
    boolean replaces =
        digits != null
            && member.getDirectAnnotationUsages().stream()
                .anyMatch(each -> each.annotationType().getSimpleName().equals(annotation));
    return new Decimal(kind, digits, replaces ? annotation : "Column");
  }

  /** Notes a value that was read from the column, and returns it. */
  public <T> T read(T value) {
    if (rounding.changes(value)) {
      unrounded.add(value);
    }
    return value;
  }

  /** Rounds a value as its plain column would. */
  @SuppressWarnings("unchecked") // rounding keeps the type
  public <T> T rounded(T value) {
    return rounding.changes(value) && !unrounded.contains(value)
        ? (T) rounding.apply(value)
        : value;
  }

  /** Whether two numbers differ only in zeros that the column does not keep. */
  public boolean isSameNumber(@Nullable Object one, @Nullable Object other) {
    return one instanceof BigDecimal x
        && other instanceof BigDecimal y
        && x.compareTo(y) == 0
        && rounding.apply(x).equals(rounding.apply(y));
  }

  /** Rounds a value that is about to be written, and warns of lost digits and exceeded limits. */
  public <T> T write(T value) {
    T rounded = rounded(value);
    if (dropsDigits(value, rounded) && !hasDroppedDigits.getAndSet(true)) {
      logger.warn(
          "{} was saved with fewer digits than it had, because its mapping declares {}. If the"
              + " plain column kept more digits, declare that number in @Column",
          attribute,
          value instanceof Number
              ? "scale = " + rounding.scale()
              : "secondPrecision = " + rounding.secondDigits());
    }
    String limit = hasWarned.get() ? null : exceeded(rounded);
    if (limit != null && hasWarned.compareAndSet(false, true)) {
      logger.warn(
          "{} was saved with a value beyond its declared {}, which a plain column would reject."
              + " To reject such values, validate them with @Size or @Digits",
          attribute,
          limit);
    }
    return rounded;
  }

  private static boolean dropsDigits(Object value, Object rounded) {
    return value instanceof BigDecimal number
        ? number.compareTo((BigDecimal) rounded) != 0
        : !Objects.equals(value, rounded);
  }

  private @Nullable String exceeded(Object value) {
    long size = 0;
    if (value instanceof String text && text.length() > length) {
      size = text.codePointCount(0, text.length());
    } else if (value instanceof char[] characters) {
      size = Character.codePointCount(characters, 0, characters.length);
    } else if (value instanceof byte[] bytes) {
      size = bytes.length;
    }
    if (size > length) {
      return "length of " + length;
    }
    Object number = value instanceof BigInteger integer ? new BigDecimal(integer) : value;
    return number instanceof BigDecimal decimal
            && decimal.signum() != 0
            && (long) decimal.precision() - decimal.scale() > integerDigits
        ? "precision"
        : null;
  }
}
