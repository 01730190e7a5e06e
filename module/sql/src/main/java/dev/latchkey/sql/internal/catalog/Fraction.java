package dev.latchkey.sql.internal.catalog;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The digits after the point that a column keeps of a number, or of the seconds of a time.
 *
 * @param precision all digits of a number; 0 for a time
 * @param digits null if the column rounds to no fixed number of digits
 */
public record Fraction(boolean isOfTime, int precision, @Nullable Integer digits) {

  private static final Fraction UNLIMITED = new Fraction(false, 0, null);

  /** Not every driver reports the digits that the name of a type has. */
  private static final Pattern ARGUMENTS = Pattern.compile("\\((?:(\\d+), ?)?(-?\\d+)\\)");

  /** Reads the fraction of a column; empty if the column has neither numbers nor times of day. */
  public static Optional<Fraction> of(
      Connection connection, SqlName table, SqlName column, ColumnShape shape) throws SQLException {
    if (shape.kind() != ColumnShape.Kind.SCALAR) {
      return Optional.empty();
    }
    try (Statement query = connection.createStatement();
        ResultSet none =
            query.executeQuery("select %s from %s where 1 = 0".formatted(column, table))) {
      return Optional.ofNullable(of(none.getMetaData(), shape.type()));
    }
  }

  private static @Nullable Fraction of(ResultSetMetaData result, String type) throws SQLException {
    Matcher arguments = ARGUMENTS.matcher(type);
    boolean hasArguments = arguments.find();
    if (hasArguments && arguments.group(1) != null) {
      return new Fraction(
          false, Integer.parseInt(arguments.group(1)), Integer.valueOf(arguments.group(2)));
    }
    int precision = result.getPrecision(1);
    return switch (result.getColumnType(1)) {
      case Types.TIME, Types.TIME_WITH_TIMEZONE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
          new Fraction(
              true, 0, hasArguments ? Integer.parseInt(arguments.group(2)) : result.getScale(1));
      case Types.NUMERIC, Types.DECIMAL ->
          precision <= 0 || type.matches("(?i)(dec)?float")
              ? UNLIMITED
              : new Fraction(false, precision, result.getScale(1));
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT ->
          new Fraction(false, precision, 0);
      case Types.REAL, Types.FLOAT, Types.DOUBLE -> type.equals("money") ? null : UNLIMITED;
      default -> null;
    };
  }
}
