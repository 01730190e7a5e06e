package dev.latchkey.releases.positions;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.function.IntFunction;

/** A type of ID, named as a stored position names it. Each has a table and a keyset. */
public enum IdType {
  BYTES("varbinary(2)", byte[].class, row -> new byte[] {(byte) (row * 25), (byte) 0xfe}),
  DATE("date", LocalDate.class, LocalDate.parse("2024-02-27")::plusDays),
  LOCAL_TIME(
      "timestamp(9)", LocalDateTime.class, LocalDateTime.parse("2024-03-31T02:30")::plusNanos),
  OFFSET_TIME(
      "timestamp(9) with time zone",
      OffsetDateTime.class,
      OffsetDateTime.parse("2024-03-31T02:30+05:45")::plusNanos);

  final String column;
  final Class<?> type;

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  private final IntFunction<Object> ids;

  IdType(String column, Class<?> type, IntFunction<Object> ids) {
    this.column = column;
    this.type = type;
    this.ids = ids;
  }

  /** Returns the ID of a row. The IDs ascend with the number of the row. */
  Object idOf(int row) {
    return ids.apply(row);
  }

  public String table() {
    return "by_" + name().toLowerCase(Locale.ROOT);
  }

  public String keyset() {
    return table().replace('_', '-');
  }
}
