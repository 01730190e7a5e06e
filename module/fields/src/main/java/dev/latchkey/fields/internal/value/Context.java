package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The keyset and the associated data with which a value is encrypted. */
public final class Context {

  private final ColumnKeys keys;
  private final byte[] associatedData;
  private final @Nullable String flaw;

  private Context(ColumnKeys keys, byte[] associatedData, @Nullable String flaw) {
    this.keys = keys;
    this.associatedData = associatedData;
    this.flaw = flaw;
  }

  /** Creates the context that all rows of a column share. */
  public static Context of(ColumnKeys keys, String table, String column) {
    return new Context(
        keys, (table + '\0' + column).toLowerCase(Locale.ROOT).getBytes(UTF_8), null);
  }

  /**
   * Returns the context of one row. If the ID does not identify a row, the result only decrypts.
   */
  public Context boundTo(@Nullable Object id) {
    String text = RowIds.text(id);
    byte[] row = ('\0' + text).stripTrailing().getBytes(UTF_8);
    byte[] bound = Arrays.copyOf(associatedData, associatedData.length + row.length);
    System.arraycopy(row, 0, bound, associatedData.length, row.length);
    return new Context(keys, bound, flaw != null ? flaw : RowIds.flaw(id, text));
  }

  Context with(byte[] data) {
    return new Context(keys, data, null);
  }

  public ColumnKeys keys() {
    return keys;
  }

  byte[] associatedData() {
    return associatedData;
  }

  /** Why a value that is encrypted in this context could not be read again; null if it could. */
  @Nullable String flaw() {
    return flaw;
  }
}
