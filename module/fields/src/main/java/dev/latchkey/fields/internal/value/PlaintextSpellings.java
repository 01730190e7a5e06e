package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The ways in which a column stores a value that is not encrypted yet, so that a search can compare
 * the column with each of them. These are the texts that JPA and the databases produce.
 */
public final class PlaintextSpellings {

  private final Class<?> type;
  private final StoredForm form;
  private final int count;
  private final Function<Object, List<?>> spellings;

  private PlaintextSpellings(
      Class<?> type, StoredForm form, int count, Function<Object, List<?>> spellings) {
    this.type = ClassUtils.resolvePrimitiveIfNecessary(type);
    this.form = form;
    this.count = count;
    this.spellings = spellings;
  }

  /** Returns the spellings of a type, or null if its text is uncertain, as for a decimal. */
  public static @Nullable PlaintextSpellings of(Class<?> type, StoredForm form) {
    return switch (PlaintextType.of(type)) {
      case TEXT, CHARACTER, INTEGER ->
          new PlaintextSpellings(type, form, 1, value -> List.of(value.toString()));
      case BYTES ->
          form == StoredForm.BYTES
              ? new PlaintextSpellings(type, form, 1, value -> List.of(value))
              : null;
      case BOOLEAN ->
          new PlaintextSpellings(
              type,
              form,
              PlaintextBooleans.spellings(false).size(),
              value -> PlaintextBooleans.spellings((Boolean) value));
      case DATE ->
          new PlaintextSpellings(
              type, form, 2, date -> List.of(date.toString(), date + " 00:00:00"));
      case UUID -> new PlaintextSpellings(type, form, 3, value -> uuid((UUID) value, form));
      case ENUM -> {
        Optional<Field> code = PlaintextReader.code(type);
        yield new PlaintextSpellings(type, form, 2, value -> constant((Enum<?>) value, code));
      }
      case CHARACTERS, DECIMAL, FLOATING_POINT, DURATION, OTHER -> null;
    };
  }

  /** Returns the spellings of the values that a cipher encrypts, or null. */
  public static @Nullable PlaintextSpellings of(ValueCipher<?> cipher, StoredForm form) {
    return of(cipher.codec().type().getRawClass(), form);
  }

  /**
   * Returns the one text that a converter writes for each value.
   *
   * @param ifRandom the error for a converter whose texts differ for equal values
   */
  public static PlaintextSpellings ofConverter(
      Class<?> type, FormerCipher converter, Supplier<RuntimeException> ifRandom) {
    return new PlaintextSpellings(
        type,
        StoredForm.TEXT,
        1,
        value -> List.of(Optional.ofNullable(converter.toSearch(value)).orElseThrow(ifRandom)));
  }

  /** Returns the byte that MySQL copies from a {@code bit} column or literal, for a boolean. */
  public static PlaintextSpellings ofBits(StoredForm form) {
    return new PlaintextSpellings(
        Boolean.class, form, 1, value -> List.of(PlaintextBooleans.bit((Boolean) value)));
  }

  private static List<Object> uuid(UUID value, StoredForm form) {
    String text = value.toString();
    byte[] bytes = PlaintextWriter.bytes(value);
    return List.of(text, text.toUpperCase(Locale.ROOT), form == StoredForm.BYTES ? bytes : text);
  }

  @SuppressWarnings("EnumOrdinal") // what JPA stores by default
  private static List<Object> constant(Enum<?> value, Optional<Field> code) {
    if (code.isPresent()) {
      String text = String.valueOf(ReflectionUtils.getField(code.get(), value));
      return List.of(text);
    }
    return List.of(value.name(), String.valueOf(value.ordinal()));
  }

  /** How many spellings each value has. A value with fewer repeats its first spelling. */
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
    stored.addAll(Collections.nCopies(count - stored.size(), stored.get(0)));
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
