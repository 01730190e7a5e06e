package dev.latchkey.reencryption.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads and compares values whose type is not declared, such as the source of a computed column.
 */
public final class Values {

  private Values() {}

  /** A number or a date as the driver prints it, which the database may print differently. */
  record Printed(String text) {}

  static @Nullable Object read(ResultSet row, int index, int type) throws SQLException {
    return switch (type) {
      case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> row.getBytes(index);
      case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.NCHAR, Types.NVARCHAR ->
          row.getString(index);
      default -> printed(row.getString(index));
    };
  }

  private static @Nullable Printed printed(@Nullable String text) {
    return text == null ? null : new Printed(text);
  }

  /** Whether two values have the same bytes, although one may have been read as text. */
  public static boolean areSame(@Nullable Object one, @Nullable Object other) {
    return !(one instanceof Printed || other instanceof Printed)
        && Arrays.equals(bytes(one), bytes(other));
  }

  /** The length of text or bytes, as a column counts it. */
  static int length(Object value) {
    return value instanceof String text
        ? text.codePointCount(0, text.length())
        : ((byte[]) value).length;
  }

  static byte @Nullable [] bytes(@Nullable Object value) {
    return value instanceof String text ? text.getBytes(UTF_8) : (byte[]) value;
  }
}
