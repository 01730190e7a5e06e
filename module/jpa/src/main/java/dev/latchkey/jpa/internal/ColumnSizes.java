package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses columns that were made for plaintext: ciphertexts are longer, and would fail when the
 * first one is written.
 */
public final class ColumnSizes {

  private static final Logger logger = LoggerFactory.getLogger(ColumnSizes.class);

  /** A ciphertext of 16 bytes with its key ID, nonce and tag. */
  private static final int BYTES = 16 + 5 + 12 + 16;

  /** The same as text: a marker and Base64. */
  private static final int CHARACTERS = 3 + (BYTES + 2) / 3 * 4;

  private ColumnSizes() {}

  /** Checks the encrypted columns of a session factory, if there are any. */
  public static void check(SessionFactoryImplementor factory) {
    EncryptedAttributes attributes = EncryptedAttributes.of(factory);
    if (attributes == null || attributes.columns().isEmpty()) {
      return;
    }
    attributes.rows().check(factory);
    JdbcConnectionAccess access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
    try {
      Connection connection = access.obtainConnection();
      try {
        attributes.mapped().forEach(column -> check(column, connection, factory));
      } finally {
        access.releaseConnection(connection);
      }
    } catch (SQLException ex) {
      logger.debug("The sizes of encrypted columns are unknown", ex);
    }
  }

  private static void check(
      MappedColumn column, Connection connection, SessionFactoryImplementor factory) {
    int size;
    try (Statement statement = connection.createStatement();
        ResultSet none =
            statement.executeQuery(
                "select %s from %s where 1 = 0".formatted(column.name(), column.table()))) {
      size = none.getMetaData().getPrecision(1);
    } catch (SQLException ex) {
      logger.debug("The size of {} is unknown", column, ex);
      return;
    }
    boolean isText = column.attribute().isText();
    if (size > 0 && size < (isText ? CHARACTERS : BYTES)) {
      String type = isText ? "varchar(255)" : "varbinary(255)";
      throw new LatchkeyException(
          "Column %s has room for %s %s, too few to encrypt %s"
              .formatted(column, size, isText ? "characters" : "bytes", column.attribute()),
          "A ciphertext is longer than its plaintext. Alter the column:%n%n    alter table %s %s"
              .formatted(
                  column.table(),
                  factory
                      .getJdbcServices()
                      .getDialect()
                      .getAlterColumnTypeString(column.name(), type, type)));
    }
  }
}
