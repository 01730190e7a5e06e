package dev.latchkey.fields.table.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.fields.value.internal.ValueCipher;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reads rows that were just written, where the database may have changed their ciphertexts, or what
 * those are bound to. A trigger may clear a value or keep the previous one, as it does with
 * plaintext.
 *
 * @param key the columns that identify the rows
 * @param isUpdate whether the write may have left the column as it was
 */
public record ReadBack(TableColumn column, List<String> key, boolean isUpdate) {

  /** Sets a parameter for each column of the key. */
  @FunctionalInterface
  public interface KeyValues {
    void bind(PreparedStatement statement) throws SQLException;
  }

  /**
   * Checks the rows in the transaction that has written them.
   *
   * @throws LatchkeyException if a value does not decrypt; the caller must roll back
   */
  public void require(KeyValues values, Connection connection) throws SQLException {
    String sql =
        "select %s from %s where %s = ?"
            .formatted(
                column.columns().collect(Collectors.joining(", ")),
                column.table(),
                String.join(" = ? and ", key));
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      values.bind(query);
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          byte[] stored = column.stored(row);
          if (stored != null && !isIntact(stored, row)) {
            throw refusal();
          }
        }
      }
    }
  }

  private LatchkeyException refusal() {
    String bound = String.join(" or ", column.rows().keySet());
    return new LatchkeyException(
        "%s cannot be saved: the database has changed its ciphertext in column %s%s"
            .formatted(
                column.declared().attribute(),
                column,
                bound.isEmpty()
                    ? ""
                    : ", or the row does not have the %s to which it is bound".formatted(bound)),
        "SQL cannot compute with a ciphertext. Change the triggers of the table so that"
            + " they leave the column alone, and compute the value in the application."
            + (bound.isEmpty()
                ? ""
                : " Let no other mapping and no SQL change %s.".formatted(bound)));
  }

  private boolean isIntact(byte[] stored, ResultSet row) throws SQLException {
    ValueCipher<Object> cipher;
    try {
      cipher = column.cipher(row);
    } catch (IllegalArgumentException ex) {
      return false; // it is bound to a column that is null
    }
    if (cipher.opens(stored, column.form())) {
      return true;
    }
    String head = new String(stored, 0, Math.min(stored.length, StoredForm.MARKER.length()), UTF_8);
    return isUpdate
        && cipher.acceptsPlaintext()
        && !head.equalsIgnoreCase(StoredForm.MARKER)
        && !cipher.hasEnabledKey(stored, column.form());
  }
}
