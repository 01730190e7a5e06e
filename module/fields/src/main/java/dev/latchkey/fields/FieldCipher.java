package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.FieldCodec;
import dev.latchkey.key.live.Reencryptor;
import java.util.Locale;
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

  private final Aead aead;
  private final Aead reencrypting;
  private final Reencryptor keys;

  FieldCipher(Aead aead, Aead reencrypting, Reencryptor keys) {
    this.aead = aead;
    this.reencrypting = reencrypting;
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
    return new EncryptedColumn<>(
        aead,
        reencrypting,
        keys,
        FieldCodec.of(type.getType()),
        Plaintext.REFUSE,
        table + "." + column,
        (table + '\0' + column).toLowerCase(Locale.ROOT).getBytes(UTF_8));
  }
}
