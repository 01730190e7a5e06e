package dev.latchkey.fields.internal.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import org.springframework.util.ClassUtils;

/**
 * The types of attributes, grouped by how a plain column stores them. Reading, writing and
 * searching plaintext each switch over all constants, so a new type cannot be left out of one.
 */
enum PlaintextType {
  BYTES,
  TEXT,
  CHARACTERS,
  CHARACTER,
  BOOLEAN,
  INTEGER,
  DECIMAL,
  FLOATING_POINT,
  UUID,
  ENUM,
  DURATION,
  DATE,

  /** A time, or a value that is stored as JSON. */
  OTHER;

  private static final Map<Class<?>, PlaintextType> BY_CLASS =
      Map.ofEntries(
          Map.entry(byte[].class, BYTES),
          Map.entry(String.class, TEXT),
          Map.entry(char[].class, CHARACTERS),
          Map.entry(Character.class, CHARACTER),
          Map.entry(Boolean.class, BOOLEAN),
          Map.entry(Byte.class, INTEGER),
          Map.entry(Short.class, INTEGER),
          Map.entry(Integer.class, INTEGER),
          Map.entry(Long.class, INTEGER),
          Map.entry(BigInteger.class, INTEGER),
          Map.entry(BigDecimal.class, DECIMAL),
          Map.entry(Float.class, FLOATING_POINT),
          Map.entry(Double.class, FLOATING_POINT),
          Map.entry(java.util.UUID.class, UUID),
          Map.entry(Duration.class, DURATION),
          Map.entry(LocalDate.class, DATE));

  static PlaintextType of(Class<?> type) {
    return type.isEnum()
        ? ENUM
        : BY_CLASS.getOrDefault(ClassUtils.resolvePrimitiveIfNecessary(type), OTHER);
  }
}
