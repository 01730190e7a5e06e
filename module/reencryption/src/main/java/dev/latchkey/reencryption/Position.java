package dev.latchkey.reencryption;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How far a re-encryption has come, in a form that any instance can read.
 *
 * @param data what is being re-encrypted
 * @param type the type of the ID; null if there is none, or it cannot be stored
 * @param text the ID of the last row that is done
 */
record Position(String data, @Nullable Type type, @Nullable String text) {

  /** The types of IDs that can be stored. With any other, another instance starts again. */
  enum Type {
    LONG(Long.class, Long::valueOf),
    INTEGER(Integer.class, Integer::valueOf),
    SHORT(Short.class, Short::valueOf),
    DECIMAL(BigDecimal.class, BigDecimal::new),
    BIG_INTEGER(BigInteger.class, BigInteger::new),
    UUID(java.util.UUID.class, java.util.UUID::fromString),
    TEXT(String.class, text -> text);

    private final Class<?> type;
    private final Function<String, Object> parse;

    Type(Class<?> type, Function<String, Object> parse) {
      this.type = type;
      this.parse = parse;
    }
  }

  Position {
    Objects.requireNonNull(data);
    if (type != null && text != null) {
      Object unused = type.parse.apply(text); // fails while its document is read, not in the job
    }
  }

  static Position of(String data, @Nullable Object id) {
    return Arrays.stream(Type.values())
        .filter(each -> each.type.isInstance(id))
        .findFirst()
        .map(each -> new Position(data, each, String.valueOf(id)))
        .orElseGet(() -> new Position(data, null, null));
  }

  @Nullable Object id() {
    return type == null || text == null ? null : type.parse.apply(text);
  }
}
