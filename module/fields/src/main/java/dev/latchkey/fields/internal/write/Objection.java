package dev.latchkey.fields.internal.write;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Why a write would lose its value.
 *
 * @param action the sentences that precede the statements of the fix
 * @param unfitBytes the size of the plaintext if it does not fit, and otherwise 0
 */
record Objection(String reason, String action, Fix fix, long unfitBytes) {

  Objection(String reason, String action, Fix fix) {
    this(reason, action, fix, 0);
  }

  /** The statements after which the write succeeds. */
  @FunctionalInterface
  interface Fix {
    List<String> statements(Connection connection) throws SQLException;
  }
}
