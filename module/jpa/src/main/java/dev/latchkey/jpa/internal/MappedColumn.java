package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.type.BasicType;
import org.hibernate.type.descriptor.WrapperOptions;
import org.jspecify.annotations.Nullable;

/**
 * A column with an encrypted attribute, as SQL names it.
 *
 * @param table with its schema and quotes, where it has them
 * @param id columns of the primary key
 * @param index column of the blind index, if there is one
 * @param row what identifies the row, if ciphertexts are bound to it
 */
record MappedColumn(
    EncryptedAttribute attribute,
    String table,
    String name,
    List<String> id,
    @Nullable String index,
    @Nullable Row row) {

  /** A column that identifies the row. Its values in the database may look different. */
  record Row(String name, BasicType<?> type, WrapperOptions options) {

    @Nullable Object read(ResultSet result) throws SQLException {
      return type.convertToDomainValue(
          type.getJdbcValueExtractor()
              .extract(result, result.getMetaData().getColumnCount(), options));
    }
  }

  /** What re-encrypts the column, and what follows rotations of the keys of its index. */
  Stream<Reencryption<?>> reencryptions(DataSource database) {
    EncryptedColumn<Object> column = attribute.column();
    JdbcColumn<?> stored = stored(name, database);
    if (row != null) {
      stored = stored.withAssociatedDataFrom(each -> in(each).associatedData(), row.name);
    }
    Reencryption<?> values =
        attribute.isText() ? column.reencryptText(stored) : column.reencryptBytes(stored);
    BlindIndex indexed = attribute.index();
    if (indexed == null || index == null) {
      return Stream.of(values);
    }
    Reencryption<?> indexes =
        indexed.reindex(
            stored(index, database).computedFrom(name),
            this::plaintext,
            row == null ? new String[] {name} : new String[] {name, row.name});
    return Stream.of(attribute.acceptsPlaintext() ? values.after(indexes) : values, indexes);
  }

  private JdbcColumn<?> stored(String column, DataSource database) {
    JdbcColumn<?> stored = JdbcColumn.of(database, table, id.get(0), Object.class, column);
    for (String more : id.subList(1, id.size())) {
      stored = stored.withIdColumn(more, Object.class);
    }
    return stored;
  }

  private @Nullable Object plaintext(ResultSet result) throws SQLException {
    int position = id.size() + 2;
    return attribute.isText()
        ? in(result).fromText(result.getString(position))
        : in(result).fromBytes(result.getBytes(position));
  }

  /** The column in the current row, whose last column identifies it. */
  private EncryptedColumn<Object> in(ResultSet result) throws SQLException {
    EncryptedColumn<Object> column = attribute.column().forReencryption();
    return row == null ? column : column.boundTo(requireNonNull(row.read(result)));
  }

  @Override
  public String toString() {
    return table + "." + name;
  }
}
