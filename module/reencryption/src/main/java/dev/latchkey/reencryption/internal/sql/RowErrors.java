package dev.latchkey.reencryption.internal.sql;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Distinguishes errors that one row causes from outages. Messages of drivers contain values. */
final class RowErrors {

  private static final int ORACLE_TOO_LARGE = 12899;
  private static final int SQL_SERVER_TRUNCATED = 2628;

  private RowErrors() {}

  /** Why the database refused a row; null if the error is not about the row. */
  static @Nullable String reason(SQLException error) {
    for (SQLException each = error; each != null; each = next(each)) {
      String state = String.valueOf(each.getSQLState());
      String reason = reason(state, each.getErrorCode());
      if (reason != null) {
        return "%s (SQL state %s)".formatted(reason, state);
      }
    }
    return null;
  }

  private static @Nullable SQLException next(SQLException error) {
    return error.getNextException() == null && error.getCause() instanceof SQLException cause
        ? cause
        : error.getNextException();
  }

  private static @Nullable String reason(String state, int code) {
    if (state.equals("22001")
        || state.equals("54000")
        || (state.equals("72000") && code == ORACLE_TOO_LARGE)
        || (state.startsWith("S0") && code == SQL_SERVER_TRUNCATED)) {
      return "value too long for the column or its index";
    }
    if (state.equals("23505") || (state.equals("23000") && code == 1062)) {
      return "a unique index already has the value";
    }
    if (state.startsWith("23") || state.startsWith("44")) {
      return "a constraint refuses the value";
    }
    if (state.startsWith("22") || state.equals("01000")) {
      return "the column cannot hold the value";
    }
    boolean isRaised =
        state.matches("(P0|45|09|27)...")
            || (state.equals("72000") && code >= 20_000 && code < 21_000)
            || (state.startsWith("S0") && code >= 50_000);
    return isRaised ? "a trigger refuses the change" : null;
  }
}
