package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads what a column stored before it was encrypted, in the text that a database produces when the
 * column is altered. It never guesses: what could mean two things is refused.
 */
record PlaintextReader<T>(FieldCodec<T> codec, Conventions conventions) {

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
  private static final Pattern INTEGER = Pattern.compile("-?\\d+");
  private static final BigInteger SECOND = BigInteger.valueOf(1_000_000_000);
  private static final int UUID_BYTES = 16;

  /** More than Jackson reads back, or a database stores in an integer. */
  static final int MAX_DIGITS = 10_000;

  /**
   * The bytes to encrypt. Text and bytes remain as they are, and so does JSON if it can, so that
   * nothing is lost that this version of their class does not know.
   */
  byte[] convert(byte[] stored) {
    byte[] converted = unlessJson(stored);
    return converted != null ? converted : json().convert(stored);
  }

  /** Reads the value, as {@link PlaintextJson#read} does for JSON. */
  T read(byte[] stored, Runnable ifUnknownNames) {
    byte[] converted = unlessJson(stored);
    return converted != null ? codec.read(converted) : json().read(stored, ifUnknownNames);
  }

  PlaintextJson<T> json() {
    return new PlaintextJson<>(codec, conventions.json());
  }

  @SuppressWarnings("unchecked") // the value is of the codec's type
  private byte @Nullable [] unlessJson(byte[] stored) {
    Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(codec.type().getRawClass());
    PlaintextType kind = PlaintextType.of(type);
    if (kind == PlaintextType.BYTES) {
      return stored;
    }
    if (kind == PlaintextType.UUID && stored.length == UUID_BYTES) {
      ByteBuffer bytes = ByteBuffer.wrap(stored);
      return codec.write((T) new UUID(bytes.getLong(), bytes.getLong()));
    }
    String text = text(stored);
    if (kind == PlaintextType.TEXT) {
      return stored;
    }
    Object value = scalar(type, text);
    if (value == null && !codec.isJson(text)) {
      value = codec.readUnquoted(text);
    }
    return value == null ? null : codec.writeFaithfully((T) value);
  }

  static String text(byte[] stored) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(stored)).toString();
    } catch (CharacterCodingException ex) {
      throw new UnfaithfulValueException("it is not UTF-8", "Convert the column to UTF-8.");
    }
  }

  /** Parses a value; returns null if the type has no text of its own in databases. */
  private @Nullable Object scalar(Class<?> type, String padded) {
    PlaintextType kind = PlaintextType.of(type);
    if (kind == PlaintextType.CHARACTERS) {
      return padded.toCharArray();
    }
    if (kind == PlaintextType.CHARACTER && padded.length() <= 1) {
      return padded.isEmpty() ? ' ' : padded.charAt(0); // a database strips a space
    }
    String text = padded.stripTrailing();
    if (text.startsWith("\"")) {
      return null;
    }
    return switch (kind) {
      case BOOLEAN -> PlaintextBooleans.read(text);
      case CHARACTER -> throw new IllegalArgumentException(); // Jackson would take any number
      case INTEGER ->
          NumberUtils.convertNumberToTargetClass(integer(text), type.asSubclass(Number.class));
      case DECIMAL, FLOATING_POINT -> NumberUtils.parseNumber(text, type.asSubclass(Number.class));
      case ENUM -> constant(type, text);
      case DURATION -> NUMBER.matcher(text).matches() ? duration(text) : null;
      case DATE, OTHER -> new PlaintextTimes(conventions).read(type, text);
      case BYTES, TEXT, CHARACTERS, UUID -> null;
    };
  }

  /** A few characters such as {@code 1e99999999} would take minutes to expand. */
  private static BigInteger integer(String text) {
    BigDecimal number = text.length() <= MAX_DIGITS ? new BigDecimal(text) : null;
    if (number == null || Math.abs((long) number.scale()) > MAX_DIGITS) {
      throw new IllegalArgumentException();
    }
    return number.toBigIntegerExact();
  }

  private @Nullable Object constant(Class<?> type, String text) {
    Enum<?>[] constants = (Enum<?>[]) type.getEnumConstants();
    Optional<Field> code = code(type);
    for (Enum<?> each : constants) {
      Object stored = code.isEmpty() ? each.name() : ReflectionUtils.getField(code.get(), each);
      if (text.equals(String.valueOf(stored))) {
        return each;
      }
    }
    if (!INTEGER.matcher(text).matches()) {
      return null;
    }
    int ordinal = Integer.parseInt(text);
    if (code.isPresent() || !conventions.hasOrdinals() || ordinal < 0) {
      throw new UnfaithfulValueException(
          "it is a number that is not a constant of " + type.getSimpleName(),
          "Update the column to the names of the constants.");
    }
    if (ordinal >= constants.length) {
      throw new IllegalArgumentException();
    }
    return constants[ordinal];
  }

  /** The field whose value JPA stores instead of a constant's name or position. */
  static Optional<Field> code(Class<?> type) {
    Optional<Field> code =
        Arrays.stream(type.getDeclaredFields())
            .filter(
                each ->
                    MergedAnnotations.from(each).isPresent("jakarta.persistence.EnumeratedValue"))
            .findFirst();
    code.ifPresent(ReflectionUtils::makeAccessible);
    return code;
  }

  private Duration duration(String number) {
    if (!conventions.hasNanosecondDurations() || !INTEGER.matcher(number).matches()) {
      throw new UnfaithfulValueException(
          "it is a duration without a unit", "Update the column to ISO 8601, such as PT90S.");
    }
    BigInteger[] parts = new BigInteger(number).divideAndRemainder(SECOND);
    return Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValue());
  }
}
