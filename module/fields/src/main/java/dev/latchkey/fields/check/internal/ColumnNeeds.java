package dev.latchkey.fields.check.internal;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.table.internal.MappedColumn;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.fields.value.internal.ValueCipher;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an encrypted attribute needs of its column. It contains no keys, so that a column can be
 * examined before its keyset exists.
 *
 * @param attribute for messages, such as {@code Customer.iban}
 * @param overhead how many bytes a ciphertext is longer than its plaintext
 * @param id the columns that identify a row
 * @param boundTo the columns to which ciphertexts are bound
 * @param index the column of the blind index, if there is one
 */
public record ColumnNeeds(
    String attribute,
    String table,
    String name,
    StoredForm form,
    int overhead,
    Plaintext plaintext,
    MappedColumn.Mapping mapping,
    List<String> id,
    List<String> boundTo,
    @Nullable String index) {

  static ColumnNeeds of(MappedColumn column) {
    ValueCipher<Object> cipher = column.declared().cipher();
    Plaintext reading = cipher.acceptsPlaintext() ? Plaintext.ACCEPT : Plaintext.REFUSE;
    MappedColumn.Index index = column.index();
    return new ColumnNeeds(
        column.declared().attribute(),
        column.table(),
        column.name(),
        column.form(),
        cipher.overhead(),
        cipher.writesPlaintext() ? Plaintext.WRITE : reading,
        column.mapping(),
        column.id(),
        column.rows().values().stream().map(MappedColumn.Row::name).distinct().toList(),
        index == null ? null : index.name());
  }

  /** The needs of the column that stores the blind index. */
  ColumnNeeds ofIndex(String column) {
    return new ColumnNeeds(
        attribute, table, column, StoredForm.BYTES, 0, plaintext, mapping, id, List.of(), null);
  }

  /** The room that the ciphertext of so many bytes takes. */
  public long sizeOf(long plaintextBytes) {
    return form.size(plaintextBytes + overhead);
  }

  @Override
  public String toString() {
    return table + "." + name;
  }
}
