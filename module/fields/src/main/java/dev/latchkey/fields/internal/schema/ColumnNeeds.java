package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.mapping.PlaintextSize;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an encrypted attribute needs of its column. It contains no keys, so that a column can be
 * examined before its keyset exists.
 *
 * @param attribute for messages, such as {@code Customer.iban}
 * @param overhead how many bytes a ciphertext is longer than its plaintext
 * @param isEncrypting false while plaintext is written, or before the attribute is deployed
 * @param id the columns that identify a row
 * @param boundTo the columns to which ciphertexts are bound
 * @param decimal null unless the attribute is known to be a decimal number or a time
 */
public record ColumnNeeds(
    String attribute,
    String table,
    String name,
    StoredForm form,
    int overhead,
    boolean isEncrypting,
    AttributeColumn.Mapping mapping,
    List<String> id,
    List<String> boundTo,
    @Nullable Index index,
    AttributeDescription.@Nullable Decimal decimal) {

  /**
   * What a blind index needs.
   *
   * @param name its column
   * @param next its next column; null if it has none
   * @param statesNormalization whether the annotation names it, instead of leaving the default
   * @param isOfText whether the attribute is a text, which a collation has compared so far
   * @param uniqueKeys the columns of each unique key that the mapping has for the value or the
   *     index
   */
  public record Index(
      String name,
      @Nullable String next,
      String keyset,
      Normalization normalization,
      boolean statesNormalization,
      boolean isOfText,
      List<List<String>> uniqueKeys) {

    public boolean foldsCase() {
      return normalization.apply("A").equals(normalization.apply("a"));
    }
  }

  public static ColumnNeeds of(AttributeColumn column) {
    ValueCipher<Object> cipher = column.declared().cipher();
    AttributeColumn.Index index = column.index();
    return new ColumnNeeds(
        column.declared().attribute(),
        column.table(),
        column.name(),
        column.form(),
        cipher.overhead(),
        !cipher.writesPlaintext(),
        column.mapping(),
        column.id(),
        column.rows().values().stream().map(AttributeColumn.Row::name).distinct().toList(),
        index == null
            ? null
            : new Index(
                index.name(),
                index.next(),
                index.index().keyset(),
                index.normalization(),
                index.statesNormalization(),
                index.isOfText(),
                index.uniqueKeys()),
        column.decimal());
  }

  /** The next column of its blind index; null if there is none. */
  public @Nullable String nextColumn() {
    return index == null ? null : index.next;
  }

  /**
   * Returns these needs with room for a plaintext of the given size, even if the mapping has less.
   */
  public ColumnNeeds withRoomFor(long plaintextBytes) {
    AttributeColumn.Mapping wider =
        new AttributeColumn.Mapping(
            mapping.isWritten(),
            Math.max(mapping.plaintextBytes(), plaintextBytes),
            Math.max(mapping.certainBytes(), plaintextBytes),
            mapping.wasLargeObject());
    return new ColumnNeeds(
        attribute, table, name, form, overhead, isEncrypting, wider, id, boundTo, index, decimal);
  }

  /** These needs while the column still has only plaintext. */
  public ColumnNeeds beforeRollout() {
    return new ColumnNeeds(
        attribute, table, name, form, overhead, false, mapping, id, boundTo, index, decimal);
  }

  /** The needs of the same column in the table of an entity's history, which has no unique keys. */
  public ColumnNeeds inHistory(String history, boolean hasIndex) {
    Index copy =
        index == null || !hasIndex
            ? null
            : new Index(
                index.name,
                /* next= */ null,
                index.keyset,
                index.normalization,
                index.statesNormalization,
                /* isOfText= */ false,
                List.of());
    return new ColumnNeeds(
        attribute, history, name, form, overhead, isEncrypting, mapping, id, boundTo, copy, null);
  }

  /** The size of a column for every value that the mapping allows. */
  public long size() {
    return ColumnDefinition.sizeFor(mapping.plaintextBytes(), form);
  }

  /**
   * The size below which a column is at fault. A rollout makes room for the default length, but a
   * column that is in use needs only what is certain.
   */
  long requiredSize() {
    return isEncrypting ? Math.min(size(), sizeOf(mapping.certainBytes())) : size();
  }

  /** How many characters or bytes the mapping allows. */
  public long length() {
    return mapping.plaintextBytes()
        / (form == StoredForm.TEXT ? PlaintextSize.BYTES_PER_CHARACTER : 1);
  }

  /** The room that the ciphertext of so many bytes takes. */
  public long sizeOf(long plaintextBytes) {
    return form.size(plaintextBytes + overhead);
  }

  /** The bytes of the longest plaintext whose ciphertext fits into so much room. */
  public long plaintextIn(long room) {
    return form.longest(room) - overhead;
  }

  @Override
  public String toString() {
    return table + "." + name;
  }
}
