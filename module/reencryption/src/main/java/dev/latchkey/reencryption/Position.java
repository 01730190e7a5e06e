package dev.latchkey.reencryption;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far a re-encryption has come, in a form that any instance can read.
 *
 * @param data what is being re-encrypted
 * @param type the type of the ID; null if there is none, or it cannot be stored
 * @param text the ID of the last row that is done
 * @param key instead of the ID, the value of each column of the key by which the rows are read
 */
record Position(
    String data,
    @Nullable Type type,
    @Nullable String text,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Position> key) {

  /** The types of IDs that can be stored. With any other, another instance starts again. */
  enum Type {
    LONG(Long.class, Long::valueOf),
    INTEGER(Integer.class, Integer::valueOf),
    SHORT(Short.class, Short::valueOf),
    DECIMAL(BigDecimal.class, BigDecimal::new),
    BIG_INTEGER(BigInteger.class, BigInteger::new),
    UUID(java.util.UUID.class, java.util.UUID::fromString),
    TEXT(String.class, text -> text),
    BYTES(byte[].class, HexFormat.of()::parseHex),
    DATE(LocalDate.class, LocalDate::parse),
    LOCAL_TIME(LocalDateTime.class, LocalDateTime::parse),
    OFFSET_TIME(OffsetDateTime.class, OffsetDateTime::parse);

    private final Class<?> type;
    private final Function<String, Object> parse;

    Type(Class<?> type, Function<String, Object> parse) {
      this.type = type;
      this.parse = parse;
    }
  }

  Position {
    Objects.requireNonNull(data);
    key = key == null ? List.of() : List.copyOf(key);
    if (type != null && text != null) {
      Object unused = type.parse.apply(text); // fails while its document is read, not in the job
    }
  }

  static Position ofKey(String data, List<String> columns, List<?> values) {
    List<Position> key =
        IntStream.range(0, columns.size())
            .mapToObj(i -> of(columns.get(i), values.get(i)))
            .toList();
    return new Position(data, null, null, key);
  }

  static Position of(String data, @Nullable Object id) {
    String text = id instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(id);
    return Arrays.stream(Type.values())
        .filter(each -> each.type.isInstance(id))
        .findFirst()
        .map(each -> new Position(data, each, text, List.of()))
        .orElseGet(() -> new Position(data, null, null, List.of()));
  }

  Position in(String other) {
    return new Position(other, type, text, key);
  }

  /** The values of the key; null unless all are stored, and the key has exactly these columns. */
  @Nullable List<Object> valuesOf(List<String> columns) {
    List<Object> values = key.stream().flatMap(each -> Stream.ofNullable(each.id())).toList();
    return key.stream().map(Position::data).toList().equals(columns) && values.size() == key.size()
        ? values
        : null;
  }

  @Nullable Object id() {
    return type == null || text == null ? null : type.parse.apply(text);
  }
}
