package dev.latchkey.fields.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URL;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts values to bytes: text and bytes as they are, everything else as JSON.
 *
 * @param storesIgnored whether the JSON includes {@linkplain IgnoredFields ignored fields}
 */
public record FieldCodec<T>(JavaType type, boolean storesIgnored) {

  private static final JsonMapper JSON = Mappers.VISIBLE;

  /**
   * With the classes of {@code java.time} and enums, the only ones that are known not to change.
   */
  private static final Set<Class<?>> IMMUTABLE =
      Set.of(
          String.class,
          BigDecimal.class,
          BigInteger.class,
          UUID.class,
          URI.class,
          URL.class,
          Locale.class,
          Currency.class,
          ZoneId.class,
          Class.class);

  /** How a field stays out. A record has no transient fields, and Jackson uses any getter. */
  public static final String TO_LEAVE_OUT =
      "If the field need not be stored, declare it transient, or put @java.beans.Transient on its"
          + " getter or record component if it has one";

  private static final int NANOS_PER_MILLI = 1_000_000;
  private static final Pattern NANOS = Pattern.compile("\".*\\.\\d{4,9}Z\"");
  private static final Pattern JSON_START = Pattern.compile("\\s*[\"\\[{]");

  /** The codec of a type, which may have type parameters. */
  public static <T> FieldCodec<T> of(Type type) {
    return new FieldCodec<>(JSON.constructType(type), IgnoredFields.mayOccurIn(type));
  }

  /** Returns the input of a blind index, which has no ignored fields. */
  public static byte[] toIndex(Object value) {
    return new FieldCodec<>(JSON.constructType(value.getClass()), false).write(value);
  }

  /** Returns the codec that leaves out ignored fields, as the application's own JSON does. */
  public FieldCodec<T> withoutIgnored() {
    return storesIgnored ? new FieldCodec<>(type, false) : this;
  }

  /** Returns written bytes without their ignored fields. */
  public byte[] withoutIgnored(byte[] written) {
    return storesIgnored ? IgnoredFields.removeFrom(written, type) : written;
  }

  public byte[] write(T value) {
    if (value instanceof byte[] bytes) {
      return bytes;
    }
    if (value instanceof String text) {
      return text.getBytes(UTF_8);
    }
    if (value instanceof Timestamp time && time.getNanos() % NANOS_PER_MILLI != 0) {
      return JSON.writeValueAsBytes(time.toInstant()); // Jackson writes milliseconds only
    }
    byte[] visible = JSON.writeValueAsBytes(value);
    return storesIgnored ? IgnoredFields.addTo(visible, value, type) : visible;
  }

  /**
   * Writes a value, and proves that what reads back means the same.
   *
   * @throws UnfaithfulValueException if it does not
   */
  public byte[] writeFaithfully(T value) {
    return writeFaithfully(value, harmless -> {});
  }

  /** The same, and passes on where it reads back with a harmless difference or an omission. */
  public byte[] writeFaithfully(T value, Consumer<String> harmless) {
    return writeChecked(value, difference -> harmless.accept(difference.path()));
  }

  /**
   * Writes a value of which nothing else will remain.
   *
   * @throws UnfaithfulValueException also if an ignored field would be lost
   */
  public byte[] writeCompletely(T value) {
    return writeChecked(
        value,
        difference -> {
          if (difference.weight() == Difference.Weight.OMISSION) {
            throw new UnfaithfulValueException(
                "%s would be lost, because Jackson ignores it, and it cannot be stored as plain data"
                    .formatted(difference.path()),
                "Give it a type such as String, a record or a list. %s.".formatted(TO_LEAVE_OUT));
          }
        });
  }

  private byte[] writeChecked(T value, Consumer<Difference> tolerated) {
    if (value instanceof String text && hasLoneSurrogate(text)) {
      throw new UnfaithfulValueException(
          "the text contains half of a surrogate pair, which UTF-8 cannot store",
          "Do not cut text in the middle of a character.");
    }
    if (type.hasRawClass(byte[].class) || type.hasRawClass(String.class)) {
      return write(value);
    }
    byte[] bytes;
    T copy;
    try {
      bytes = write(value);
      copy = read(bytes);
    } catch (JacksonException ex) { // its message may contain the value
      if (ex instanceof StreamConstraintsException
          && ex.getOriginalMessage().contains("nesting depth")) {
        throw new UnfaithfulValueException(
            "this %s has more than %s levels of nesting, which is the limit for JSON"
                .formatted(
                    value.getClass().getSimpleName(),
                    StreamWriteConstraints.defaults().getMaxNestingDepth()),
            "Store a flatter value. If an object refers back to its parent, annotate that field with @JsonBackReference.");
      }
      throw new UnfaithfulValueException(
          "Jackson cannot write and read this %s (%s)"
              .formatted(value.getClass().getSimpleName(), ex.getClass().getSimpleName()),
          "Use a type such as String, LocalDate or a record, or add Jackson's annotations.");
    }
    String difference = loss(value, copy, tolerated);
    if (difference != null) {
      throw new UnfaithfulValueException(
          "%s would not read back as it is saved".formatted(difference),
          "Declare its exact type instead of Object or a supertype, and let Jackson write and read"
              + " all its fields. %s.".formatted(TO_LEAVE_OUT));
    }
    return bytes;
  }

  /** Where what is read back means something else; null if nowhere. */
  private static @Nullable String loss(
      Object saved, @Nullable Object read, Consumer<Difference> tolerated) {
    Difference difference = ValueComparison.of(saved, read, JSON);
    if (difference == null || difference.changesMeaning()) {
      return difference == null ? null : difference.path();
    }
    tolerated.accept(difference);
    return null;
  }

  private static boolean hasLoneSurrogate(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return !UTF_8.newEncoder().canEncode(text);
      }
    }
    return false;
  }

  @SuppressWarnings("unchecked")
  public T read(byte[] bytes) {
    if (type.hasRawClass(byte[].class)) {
      return (T) bytes;
    }
    if (type.hasRawClass(String.class)) {
      return (T) new String(bytes, UTF_8);
    }
    boolean hasNanos =
        (type.hasRawClass(Date.class) || type.hasRawClass(Timestamp.class))
            && NANOS.matcher(new String(bytes, UTF_8)).matches();
    if (hasNanos) {
      return (T) Timestamp.from(JSON.readValue(bytes, Instant.class));
    }
    T value = storesIgnored ? (T) IgnoredFields.read(bytes, type) : JSON.readValue(bytes, type);
    if (value instanceof Calendar calendar) {
      calendar.setTimeZone(TimeZone.getDefault()); // as from a plain column; Jackson's is UTC
    }
    return value;
  }

  /** Whether text that was stored without encryption is JSON, and not the bare text of a value. */
  public boolean isJson(String text) {
    return type.isContainerType()
        || type.isTypeOrSubTypeOf(JsonNode.class)
        || JSON_START.matcher(text).lookingAt();
  }

  /** Reads the bare text of a value, such as a UUID; null if the type is not written as text. */
  public @Nullable T readUnquoted(String text) {
    try {
      return text.isBlank() ? null : JSON.convertValue(text.stripTrailing(), type);
    } catch (JacksonException | IllegalArgumentException ex) {
      return null;
    }
  }

  /** The text in JSON that is one string; null for other JSON. */
  public @Nullable String unquoted(byte[] json) {
    return json.length > 0 && json[0] == '"' ? JSON.readValue(json, String.class) : null;
  }

  /** A value as it would be read back; null if that would mean something else. */
  public @Nullable T copy(T value) {
    return copy(value, harmless -> {});
  }

  /** The same, and passes on where the copy has a harmless difference. */
  public @Nullable T copy(T value, Consumer<String> harmless) {
    try {
      T copy = read(write(value).clone());
      return loss(value, copy, it -> harmless.accept(it.path())) == null ? copy : null;
    } catch (JacksonException ex) {
      return null;
    }
  }

  /** Whether values of the type can be read, as far as that shows without one. */
  public boolean isSupported() {
    try {
      JSON.readValue("{}", type);
    } catch (InvalidDefinitionException ex) {
      return false;
    } catch (JacksonException ex) {
      return true; // an object is not what the type is written as
    }
    return !type.hasRawClass(Object.class);
  }

  /** Whether values cannot change, as far as their type shows. */
  public boolean isImmutable() {
    Class<?> raw = type.getRawClass();
    return raw.isRecord()
        ? Stream.of(raw.getRecordComponents()).allMatch(part -> isImmutable(part.getType()))
        : isImmutable(raw);
  }

  private static boolean isImmutable(Class<?> raw) {
    return ClassUtils.isPrimitiveOrWrapper(raw)
        || raw.isEnum()
        || IMMUTABLE.contains(raw)
        || (raw.getName().matches("java\\.time\\.\\w+") && Modifier.isFinal(raw.getModifiers()));
  }

  /**
   * Whether saving a value would store the same as an earlier one did. A value that would be
   * refused is never the same, so that its change is not missed.
   */
  public boolean isSame(@Nullable T earlier, @Nullable T value) {
    if (earlier == null || value == null || value instanceof String) {
      return Objects.equals(earlier, value);
    }
    try {
      byte[] stored = write(earlier);
      if (Arrays.equals(stored, write(value))) {
        return loss(value, earlier, harmless -> {}) == null;
      }
      T copy = copy(value);
      return copy != null && Arrays.equals(comparable(read(stored)), comparable(copy));
    } catch (JacksonException ex) {
      return false;
    }
  }

  private byte[] comparable(T value) {
    return value instanceof byte[] || value instanceof Date
        ? write(value)
        : (storesIgnored ? Mappers.COMPARABLE_WHOLE : Mappers.COMPARABLE_VISIBLE)
            .writeValueAsBytes(value);
  }
}
