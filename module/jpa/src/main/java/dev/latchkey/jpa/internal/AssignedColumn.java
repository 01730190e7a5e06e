package dev.latchkey.jpa.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.ReadBack;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An encrypted column to which the application's own SQL assigns a value.
 *
 * @param encrypts whether plaintext is replaced; false if other SQL relies on reading it
 * @param mayKeep whether the SQL can leave or store what the application has written
 */
record AssignedColumn(ColumnGuard guard, boolean encrypts, boolean mayKeep) {

  private static final String NO_TRANSACTION = "25P01";

  private static final Logger logger = LoggerFactory.getLogger(AssignedColumn.class);

  AttributeColumn column() {
    return guard.column();
  }

  /** Encrypts and indexes the value of a row, in the transaction that has just written it. */
  void complete(ReadBack.Key key, SharedSessionContractImplementor session) throws SQLException {
    Connection connection = Sessions.connection(session);

    String query =
        "select %s from %s%s%s"
            .formatted(
                column().columns().collect(joining(", ")),
                column().table(),
                where(key),
                Sessions.locksToRead(session) ? " for update" : "");
    Map<String, @Nullable Object> changes;
    try (PreparedStatement select = connection.prepareStatement(query)) {
      bind(key, select, 1);
      try (ResultSet row = select.executeQuery()) {
        changes = row.next() ? changes(row) : Collections.emptyMap();
      }
    }
    if (changes.isEmpty() || updateUnlessRejected(changes, key, session)) {
      return;
    }
    logger.warn(
        "{} keeps the plaintext that SQL has assigned, because a constraint of {} rejects its"
            + " ciphertext or index. In @SQLDelete, assign null or a short value that differs for each row",
        column().declared().attribute(),
        column().table());
    AttributeColumn.Index index = column().index();
    if (index != null) { // the erased value must not find the row
      var _ = updateUnlessRejected(new LinkedHashMap<>(index.toStore(null)), key, session);
    }
  }

  /**
   * Updates a row, unless the database rejects the update. The application's statement has
   * succeeded, and a duplicate or long constant does not undo it.
   */
  private boolean updateUnlessRejected(
      Map<String, @Nullable Object> changes,
      ReadBack.Key key,
      SharedSessionContractImplementor session)
      throws SQLException {
    Connection connection = Sessions.connection(session);
    // only PostgreSQL aborts the transaction of a statement that fails
    boolean hasSavepoint =
        session.getDialect() instanceof PostgreSQLDialect && setSavepoint(connection);
    boolean isAccepted = true;
    try {
      update(changes, key, connection);
    } catch (SQLException ex) {
      String state = String.valueOf(ex.getSQLState());
      if (!state.startsWith("23") && !state.startsWith("22")) {
        throw ex;
      }
      if (hasSavepoint) {
        savepoint("rollback to savepoint", connection);
      }
      isAccepted = false;
    }
    if (hasSavepoint) {
      savepoint("release savepoint", connection);
    }
    return isAccepted;
  }

  /**
   * Sets a savepoint, and returns false outside of a transaction. Only the server knows: under XA,
   * the driver can report auto-commit.
   */
  private static boolean setSavepoint(Connection connection) throws SQLException {
    try {
      savepoint("savepoint", connection);
      return true;
    } catch (SQLException ex) {
      if (NO_TRANSACTION.equals(ex.getSQLState())) {
        return false;
      }
      throw ex;
    }
  }

  /** Uses SQL, because a connection in a JTA transaction refuses JDBC's methods for savepoints. */
  private static void savepoint(String command, Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(command + " latchkey_assigned");
    }
  }

  private static String where(ReadBack.Key key) {
    return " where " + String.join(" = ? and ", key.columns()) + " = ?";
  }

  private void update(
      Map<String, @Nullable Object> changes, ReadBack.Key key, Connection connection)
      throws SQLException {
    String statement =
        "update %s set %s = ?%s"
            .formatted(column().table(), String.join(" = ?, ", changes.keySet()), where(key));
    try (PreparedStatement update = connection.prepareStatement(statement)) {
      int position = 1;
      for (Object value : changes.values()) {
        update.setObject(
            position++, value, value instanceof String ? Types.VARCHAR : Types.VARBINARY);
      }
      bind(key, update, position);
      update.executeUpdate();
    }
  }

  /** The new values of the column and of its index, by their names. */
  private Map<String, @Nullable Object> changes(ResultSet row) throws SQLException {
    Map<String, @Nullable Object> changes = new LinkedHashMap<>();
    byte[] stored = column().stored(row);
    Object value = null;
    if (stored != null && !column().declared().cipher().standsForNull(stored)) {
      ValueCipher<Object> cipher = column().cipher(row);
      // a former converter reads only its own text, and never what SQL has assigned
      if (!mayKeep || cipher.former() == null || read(stored, cipher) == null) {
        cipher = cipher.acceptingPlaintext();
      }
      value = read(stored, cipher);
      if (value != null
          && encrypts
          && !cipher.writesPlaintext()
          && cipher.isPlaintext(stored, column().form())) {
        changes.put(
            column().name(),
            column().form() == StoredForm.TEXT ? cipher.toText(value) : cipher.toBytes(value));
      }
    }
    AttributeColumn.Index index = column().index();
    if (index != null) {
      changes.putAll(index.toStore(value));
    }
    return changes;
  }

  /**
   * Reads a stored value; null for text that is not of the attribute's type, which no search should
   * find.
   */
  private @Nullable Object read(byte[] stored, ValueCipher<Object> cipher) {
    try {
      return cipher.read(stored, column().form());
    } catch (IllegalStateException | IllegalArgumentException ex) {
      return null;
    }
  }

  private static void bind(ReadBack.Key key, PreparedStatement statement, int first)
      throws SQLException {
    for (int part = 0; part < key.values().size(); part++) {
      key.binder().bind(statement, first + part, part, key.values().get(part));
    }
  }
}
