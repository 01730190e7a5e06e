package dev.latchkey.jpa.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.check.internal.ReadBack;
import dev.latchkey.fields.table.internal.MappedColumn;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.fields.value.internal.ValueCipher;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted column to which the application's own SQL assigns a value.
 *
 * @param encrypts whether plaintext is replaced; false if other SQL relies on reading it
 */
record AssignedColumn(MappedColumn column, boolean encrypts) {

  /** Encrypts and indexes the value of a row, in the transaction that has just written it. */
  void complete(ReadBack.Key key, SharedSessionContractImplementor session) throws SQLException {
    Connection connection = Sessions.connection(session);
    String where = " where " + String.join(" = ? and ", key.columns()) + " = ?";
    String query =
        "select %s from %s%s%s"
            .formatted(
                column.columns().collect(joining(", ")),
                column.table(),
                where,
                Sessions.locksToRead(session) ? " for update" : "");
    Map<String, @Nullable Object> changes;
    try (PreparedStatement select = connection.prepareStatement(query)) {
      bind(key, select, 1);
      try (ResultSet row = select.executeQuery()) {
        changes = row.next() ? changes(row) : Collections.emptyMap();
      }
    }
    if (changes.isEmpty()) {
      return;
    }
    String statement =
        "update %s set %s = ?%s"
            .formatted(column.table(), String.join(" = ?, ", changes.keySet()), where);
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
    byte[] stored = column.stored(row);
    Object value = null;
    if (stored != null) {
      ValueCipher<Object> cipher = column.cipher(row).acceptingPlaintext();
      value = read(stored, cipher);
      if (value != null
          && encrypts
          && !cipher.writesPlaintext()
          && cipher.isPlaintext(stored, column.form())) {
        changes.put(
            column.name(),
            column.form() == StoredForm.TEXT ? cipher.toText(value) : cipher.toBytes(value));
      }
    }
    MappedColumn.Index index = column.index();
    if (index != null) {
      changes.put(index.name(), value == null ? null : index.index().toStore(value));
    }
    return changes;
  }

  /** Null for text that is not of the attribute's type, which no search should find. */
  private @Nullable Object read(byte[] stored, ValueCipher<Object> cipher) {
    try {
      return cipher.read(stored, column.form());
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
