package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.syntax.Filter;
import java.util.List;

/** What {@link StoredForm#isCiphertext} decides, as a condition in SQL. */
public final class CiphertextCondition {

  private CiphertextCondition() {}

  /**
   * Selects the rows whose value has the shape of a ciphertext, of any key. A database that cannot
   * compare bytes only approximates it.
   */
  public static Filter of(String column, StoredForm form, Syntax syntax) {
    byte[] marker = StoredForm.MARKER.getBytes(UTF_8);
    if (form == StoredForm.TEXT) {
      return syntax.comparesBytes()
          ? Filter.of(syntax.head(column, marker.length) + " = ?", List.of(marker))
          : Filter.of(column + " like ?", List.of(StoredForm.MARKER + "%"));
    }
    return syntax.comparesBytes()
        ? Filter.of(
            "(substring(%1$s, 1, 1) = ? and octet_length(%1$s) >= %2$s or substring(%1$s, 1, %3$s) = ?)"
                .formatted(column, StoredForm.LEAST_OVERHEAD, marker.length),
            List.of(new byte[] {1}, marker))
        : Filter.of(
            "(%1$s >= ? and %1$s < ?)".formatted(column), List.of(new byte[] {1}, new byte[] {2}));
  }
}
