package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.StoredValues;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import java.util.List;

/**
 * Encrypts and decrypts the values of one column. A ciphertext that was copied from another table
 * or column does not decrypt, and with {@link #boundTo} neither does one of another row.
 *
 * @param <T> type of the values
 * @since 0.1
 */
public final class EncryptedColumn<T> {

  private final ValueCipher<T> cipher;
  private final ColumnCiphers ciphers;

  EncryptedColumn(ValueCipher<T> cipher, ColumnCiphers ciphers) {
    this.cipher = cipher;
    this.ciphers = ciphers;
  }

  /**
   * The same column in one row. Nothing can be encrypted for null, or for an object without a
   * {@code toString} of its own: the value could not be read again.
   *
   * @param id identifies the row and never changes; its text is part of the associated data,
   *     without trailing spaces, which a column of type {@code char} adds. Bytes are written in
   *     hexadecimal.
   */
  public EncryptedColumn<T> boundTo(Object id) {
    return new EncryptedColumn<>(cipher.in(List.of(cipher.contexts().get(0).boundTo(id))), ciphers);
  }

  /**
   * The same column while it still contains values that are not encrypted: with {@link
   * Plaintext#ACCEPT}, what does not have the shape of a ciphertext is read as it is. With {@link
   * Plaintext#WRITE}, {@link #toText} and {@link #toBytes} also return plaintext. The property
   * {@code latchkey.fields.plaintext.<table>.<column>} overrides the argument.
   */
  public EncryptedColumn<T> with(Plaintext accepted) {
    return new EncryptedColumn<>(ciphers.with(cipher, accepted), ciphers);
  }

  /**
   * The same column for a job that rewrites its rows, such as {@link BlindIndex#reindex}. What it
   * decrypts does not count as a use that prevents disabling a key.
   */
  public EncryptedColumn<T> forReencryption() {
    return new EncryptedColumn<>(cipher.uncounted(), ciphers);
  }

  /**
   * Encrypts a value for a column of bytes. There is no ciphertext of null: store null itself.
   *
   * @throws IllegalArgumentException if the value would lose a part of its meaning
   */
  public byte[] toBytes(T value) {
    return cipher.toBytes(value);
  }

  /**
   * Decrypts a value from a column of bytes.
   *
   * @throws IllegalStateException if it was not encrypted for this column, and for this row if it
   *     is bound
   */
  public T fromBytes(byte[] stored) {
    return read(stored, StoredForm.BYTES);
  }

  /**
   * Encrypts a value for a column of text.
   *
   * @throws IllegalArgumentException as {@link #toBytes}
   */
  public String toText(T value) {
    return cipher.toText(value);
  }

  /**
   * Decrypts a value from a column of text.
   *
   * @throws IllegalArgumentException if the text does not have the format of a ciphertext
   * @throws IllegalStateException as {@link #fromBytes}
   */
  public T fromText(String stored) {
    return read(stored.getBytes(UTF_8), StoredForm.TEXT);
  }

  private T read(byte[] stored, StoredForm form) {
    try {
      return cipher.read(stored, form);
    } catch (IllegalStateException | IllegalArgumentException ex) {
      cipher.reportFailedRead(stored, form, String.valueOf(ex.getMessage()));
      throw ex;
    }
  }

  /** What ciphertexts are bound to, for their re-encryption. */
  public byte[] associatedData() {
    return cipher.associatedData();
  }

  /**
   * Re-encrypts what the column stores, and encrypts plaintext if that is {@linkplain #with
   * accepted}. As a bean, it also keeps keys in use with which rows are encrypted.
   *
   * @param stored the column, with associated data if its rows are {@linkplain #boundTo bound}
   */
  public <I> Reencryption<I> reencryptBytes(JdbcColumn<I> stored) {
    return reencrypt(stored, StoredForm.BYTES);
  }

  /** The same for a column of text. */
  public <I> Reencryption<I> reencryptText(JdbcColumn<I> stored) {
    return reencrypt(stored, StoredForm.TEXT);
  }

  private <I> Reencryption<I> reencrypt(JdbcColumn<I> stored, StoredForm form) {
    ciphers.uses().reencrypt(cipher.name());
    return StoredValues.of(cipher, form).in(stored);
  }

  /** The names of the table and column. */
  @Override
  public String toString() {
    return cipher.name();
  }
}
