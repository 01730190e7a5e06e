package dev.latchkey.hikari;

import dev.latchkey.LatchkeyException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The role that each session of a pool takes, so that what it creates does not belong to a user
 * that is dropped soon.
 *
 * @param property the property that names the role
 * @param name as the database writes it
 */
record SessionRole(String property, String name) {

  /** Failures of the connection itself, in the standard's classes of states. */
  private static final String CONNECTION_FAILED = "08";

  /** Whether it is how {@link #takeIn} reports that the database does not allow it. */
  static boolean isRefusal(Exception failure) {
    return failure instanceof LatchkeyException && failure.getCause() instanceof SQLException;
  }

  /**
   * @throws LatchkeyException if the database does not allow it
   */
  void takeIn(Connection connection) throws SQLException {
    String quote = connection.getMetaData().getIdentifierQuoteString().strip();
    String role = quote + name.replace(quote, quote + quote) + quote;
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET ROLE " + role);
    } catch (SQLException ex) {
      if (String.valueOf(ex.getSQLState()).startsWith(CONNECTION_FAILED)) {
        throw ex;
      }
      throw new LatchkeyException(
          "%s=%s: the database user '%s' is not a member of that role"
              .formatted(property, name, connection.getMetaData().getUserName()),
          "Make each user a member: for dynamic credentials, add IN ROLE %s to CREATE ROLE in the"
                  .formatted(role)
              + " creation_statements of the role in Vault. The database says: "
              + ex.getMessage(),
          ex);
    }
  }
}
