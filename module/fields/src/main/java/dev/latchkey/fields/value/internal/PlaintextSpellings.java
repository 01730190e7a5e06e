package dev.latchkey.fields.value.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Field;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The ways in which a column stores a value that is not encrypted yet, so that a search can compare
 * the column with each of them. These are the texts that JPA and the databases produce.
 */
public final class PlaintextSpellings {

  private static final Set<Class<?>> WITH_ONE_TEXT =
      Set.of(
          String.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          BigInteger.class);

  private static final List<Object> TRUE = List.of("true", "TRUE", "t", "T", "y", "Y", "1");
  private static final List<Object> FALSE = List.of("false", "FALSE", "f", "F", "n", "N", "0");

  private final Class<?> type;
  private final StoredForm form;
  private final int count;
  private final Function<Object, List<Object>> spellings;

  private PlaintextSpellings(
      Class<?> type, StoredForm form, int count, Function<Object, List<Object>> spellings) {
    this.type = type;
    this.form = form;
    this.count = count;
    this.spellings = spellings;
  }

  /** Null for a type whose text is uncertain, as that of a decimal is. */
  public static @Nullable PlaintextSpellings of(Class<?> type, StoredForm form) {
    if (WITH_ONE_TEXT.contains(type)) {
      return new PlaintextSpellings(type, form, 1, value -> List.of(value.toString()));
    }
    if (type == byte[].class && form == StoredForm.BYTES) {
      return new PlaintextSpellings(type, form, 1, value -> List.of(value));
    }
    if (type == Boolean.class) {
      return new PlaintextSpellings(
          type, form, TRUE.size(), value -> (Boolean) value ? TRUE : FALSE);
    }
    if (type == LocalDate.class) {
      return new PlaintextSpellings(
          type, form, 2, date -> List.of(date.toString(), date + " 00:00:00"));
    }
    if (type == UUID.class) {
      return new PlaintextSpellings(type, form, 3, value -> uuid((UUID) value, form));
    }
    if (type.isEnum()) {
      Optional<Field> code = PlaintextReader.code(type);
      return new PlaintextSpellings(type, form, 2, value -> constant((Enum<?>) value, code));
    }
    return null;
  }

  private static List<Object> uuid(UUID value, StoredForm form) {
    String text = value.toString();
    byte[] bytes =
        ByteBuffer.allocate(16)
            .putLong(value.getMostSignificantBits())
            .putLong(value.getLeastSignificantBits())
            .array();
    return List.of(text, text.toUpperCase(Locale.ROOT), form == StoredForm.BYTES ? bytes : text);
  }

  @SuppressWarnings("EnumOrdinal") // what JPA stores by default
  private static List<Object> constant(Enum<?> value, Optional<Field> code) {
    if (code.isPresent()) {
      String text = String.valueOf(ReflectionUtils.getField(code.get(), value));
      return List.of(text, text);
    }
    return List.of(value.name(), String.valueOf(value.ordinal()));
  }

  /** How many spellings each value has. */
  public int count() {
    return count;
  }

  /**
   * The spellings of a value: texts or bytes, as the column has them. None of them equals a stored
   * ciphertext in a column of bytes. A value of another type gets spellings that no plaintext has.
   */
  public List<@Nullable Object> of(@Nullable Object value) {
    if (value == null || !type.isInstance(value)) {
      return Collections.nCopies(count, value == null ? null : stored(StoredForm.MARKER));
    }
    List<@Nullable Object> stored = new ArrayList<>();
    spellings.apply(value).forEach(each -> stored.add(stored(each)));
    return stored;
  }

  private Object stored(Object spelling) {
    if (form == StoredForm.TEXT) {
      return spelling;
    }
    byte[] bytes = spelling instanceof String text ? text.getBytes(UTF_8) : (byte[]) spelling;
    return form.isCiphertext(bytes) ? StoredForm.MARKER.getBytes(UTF_8) : bytes;
  }
}
