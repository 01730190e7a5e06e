package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JacksonException;

/**
 * Writes a value as a column of text or bytes stores it without encryption. This is the inverse of
 * {@link PlaintextReader}, and the database can convert the text to the column's former type.
 */
record PlaintextWriter<T>(PlaintextReader<T> reader) {

  private static final int NANO_DIGITS = 9;
  private static final int UUID_BYTES = 16;

  /**
   * Converts a serialized value to the plaintext that the column stores. Text and bytes remain as
   * they are, and so does JSON unless the framework has a mapper for it. Only ignored fields are
   * left out, which may be secrets that the column has never had.
   *
   * @throws UnfaithfulValueException if the form of the plaintext is not known
   */
  byte[] convert(byte[] serialized, StoredForm form) {
    FieldCodec<T> codec = reader.codec();
    Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(codec.type().getRawClass());
    PlaintextType kind = PlaintextType.of(type);
    if (kind == PlaintextType.BYTES || kind == PlaintextType.TEXT) {
      return serialized;
    }
    T value = codec.read(serialized);
    if (value instanceof UUID id && form == StoredForm.BYTES) {
      return bytes(id);
    }
    String text = scalar(type, value);
    if (text != null) {
      byte[] stored = text.getBytes(UTF_8);
      var _ = reader.convert(stored); // fails if it could not be read again
      return stored;
    }
    byte[] json = reader.json().write(value, serialized);
    if (json != null) {
      return json;
    }
    // Hibernate writes a locale as de_DE, and Jackson as de-DE
    return Stream.concat(
            value instanceof Locale ? Stream.of(value.toString()) : Stream.<String>empty(),
            Stream.ofNullable(codec.unquoted(serialized)))
        .filter(bare -> readsAs(bare, serialized))
        .findFirst()
        .map(bare -> bare.getBytes(UTF_8))
        .orElseGet(() -> codec.withoutIgnored(serialized));
  }

  private boolean readsAs(String text, byte[] serialized) {
    try {
      return Arrays.equals(reader.convert(text.getBytes(UTF_8)), serialized);
    } catch (JacksonException
        | IllegalArgumentException
        | DateTimeException
        | UnfaithfulValueException ex) {
      return false;
    }
  }

  /** Formats a value; returns null if the type has no text of its own in databases. */
  private @Nullable String scalar(Class<?> type, Object value) {
    Conventions conventions = reader.conventions();
    return switch (PlaintextType.of(type)) {
      case CHARACTERS -> new String((char[]) value);
      case CHARACTER, INTEGER, FLOATING_POINT -> value.toString();
      case DECIMAL -> decimal((BigDecimal) value);
      case BOOLEAN -> flag((Boolean) value);
      case ENUM -> constant((Enum<?>) value);
      case DURATION -> conventions.hasNanosecondDurations() ? nanoseconds((Duration) value) : null;
      case DATE, OTHER -> new SqlTimes(conventions).write(type, value);
      case BYTES, TEXT, UUID -> null;
    };
  }

  static byte[] bytes(UUID id) {
    return ByteBuffer.allocate(UUID_BYTES)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits())
        .array();
  }

  private static String decimal(BigDecimal number) {
    return Math.abs((long) number.scale()) > PlaintextReader.MAX_DIGITS
        ? number.toString()
        : number.toPlainString();
  }

  private String flag(boolean value) {
    if (reader.conventions().requireWritten().hasBooleanWords()) {
      return String.valueOf(value);
    }
    return value ? "1" : "0";
  }

  private static String nanoseconds(Duration duration) {
    return BigDecimal.valueOf(duration.getSeconds())
        .movePointRight(NANO_DIGITS)
        .add(BigDecimal.valueOf(duration.getNano()))
        .toPlainString();
  }

  @SuppressWarnings("EnumOrdinal") // what the mapping stores
  private String constant(Enum<?> constant) {
    Optional<Field> code = PlaintextReader.code(constant.getDeclaringClass());
    if (code.isPresent()) {
      return String.valueOf(ReflectionUtils.getField(code.get(), constant));
    }
    return reader.conventions().requireWritten().hasOrdinals()
        ? String.valueOf(constant.ordinal())
        : constant.name();
  }
}
