package dev.latchkey.fields.table.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.key.internal.KeyIds;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds to the error for a value that cannot be read how to find its row. */
public final class UnreadableRow {

  /** The bytes of a key prefix and of a part of the random nonce, which reveal no plaintext. */
  private static final int HEAD = 12;

  private UnreadableRow() {}

  /**
   * Reads a value.
   *
   * @param id the ID of its row; if null, the error shows how its ciphertext begins
   */
  public static <T> T read(Object stored, @Nullable Object id, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalStateException | IllegalArgumentException ex) {
      String row = id == null ? byCiphertext(stored) : "has the ID " + text(id);
      if (row == null) {
        throw ex;
      }
      String message = "%s. Its row %s".formatted(ex.getMessage(), row);
      throw ex instanceof IllegalStateException
          ? new IllegalStateException(message, ex.getCause())
          : new IllegalArgumentException(message, ex.getCause());
    }
  }

  /** Null for plaintext. Only the marker of text shows for certain that a value is encrypted. */
  private static @Nullable String byCiphertext(Object stored) {
    int length = Math.toIntExact(StoredForm.TEXT.size(HEAD));
    return stored instanceof String text
            && text.length() > length
            && StoredForm.TEXT.keyId(text.getBytes(UTF_8)) != KeyIds.NONE
        ? "is the one whose column begins with '%s'".formatted(text.substring(0, length))
        : null;
  }

  private static String text(Object id) {
    return id instanceof byte[] bytes ? "0x" + HexFormat.of().formatHex(bytes) : id.toString();
  }
}
