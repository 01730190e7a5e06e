package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.reencryption.internal.RowIdText;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports a value that cannot be read as a problem, and adds to the error how to find its row. */
public final class UnreadableRow {

  /** The bytes of a key prefix and of a part of the random nonce, which reveal no plaintext. */
  private static final int HEAD = 12;

  private UnreadableRow() {}

  /**
   * Reads a value.
   *
   * @param id the ID of its row; if null, the error shows how its ciphertext begins
   */
  public static <T> T read(
      ValueCipher<?> column, Object stored, @Nullable Object id, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalStateException | IllegalArgumentException ex) {
      String row = id == null ? byCiphertext(stored) : "has the ID " + RowIdText.of(id);
      String message = ex.getMessage() + (row == null ? "" : ". Its row " + row);
      report(column, stored, message);
      if (row == null) {
        throw ex;
      }
      throw ex instanceof IllegalStateException
          ? new IllegalStateException(message, ex.getCause())
          : new IllegalArgumentException(message, ex.getCause());
    }
  }

  /**
   * Describes a row by its ciphertext; null for plaintext. Only the marker of text shows for
   * certain that a value is encrypted.
   */
  private static @Nullable String byCiphertext(Object stored) {
    int length = Math.toIntExact(StoredForm.TEXT.size(HEAD));
    return stored instanceof String text
            && text.length() > length
            && StoredForm.TEXT.keyId(text.getBytes(UTF_8)) != KeyIds.NONE
        ? "is the one whose column begins with '%s'"
            .formatted(Printable.name(text.substring(0, length)))
        : null;
  }

  private static void report(ValueCipher<?> column, Object stored, String message) {
    if (stored instanceof byte[] bytes) {
      column.reportFailedRead(bytes, StoredForm.of(bytes, StoredForm.TEXT), message);
    } else {
      column.reportFailedRead(stored.toString().getBytes(UTF_8), StoredForm.TEXT, message);
    }
  }
}
