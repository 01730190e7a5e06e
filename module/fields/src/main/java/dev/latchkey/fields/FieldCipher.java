package dev.latchkey.fields;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.ColumnKeys;
import dev.latchkey.fields.internal.value.Context;
import dev.latchkey.fields.internal.value.Conventions;
import java.util.List;
import org.springframework.core.ParameterizedTypeReference;

/**
 * Encrypts the values of single columns with a keyset. Inject it for a keyset with an {@code Aead},
 * as {@code @RotatingKey("customers") FieldCipher cipher}.
 *
 * <pre class="code">
 * EncryptedColumn&lt;String&gt; iban = cipher.column("customer", "iban", String.class);
 * jdbc.update("update customer set iban = ? where id = ?", iban.toText("DE02…"), 42);
 * </pre>
 *
 * @since 0.1
 */
public final class FieldCipher {

  private final ColumnCiphers ciphers;
  private final ColumnKeys keys;

  FieldCipher(ColumnCiphers ciphers, ColumnKeys keys) {
    this.ciphers = ciphers;
    this.keys = keys;
  }

  /**
   * A column whose values are encrypted. They decrypt only as values of a column with these names,
   * in any case.
   *
   * @param type {@code String} and {@code byte[]} are encrypted as they are, everything else as
   *     JSON: numbers, dates and times, enums, records and other objects that Jackson supports
   */
  public <T> EncryptedColumn<T> column(String table, String column, Class<T> type) {
    return column(table, column, ParameterizedTypeReference.forType(type));
  }

  /** A column whose values have a type with parameters, such as {@code List<String>}. */
  public <T> EncryptedColumn<T> column(
      String table, String column, ParameterizedTypeReference<T> type) {
    ciphers.uses().use(keys.keyset(), table + "." + column);
    List<Context> contexts = List.of(Context.of(keys, table, column));
    return new EncryptedColumn<>(
        ciphers.cipher(
            table + "." + column, type.getType(), contexts, Conventions.JDBC, Plaintext.REFUSE),
        ciphers);
  }
}
