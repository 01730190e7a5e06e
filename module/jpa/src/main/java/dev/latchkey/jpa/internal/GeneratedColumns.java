package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.jpa.column.internal.ColumnType;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.util.Collection;
import java.util.List;
import org.hibernate.Length;
import org.hibernate.dialect.Dialect;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.type.SqlTypes;

/**
 * Lets Hibernate create columns that can store ciphertexts, although their lengths and constraints
 * are those of the plaintext: {@code @Column}, and {@code @Size} and {@code @Min} set them.
 */
final class GeneratedColumns {

  private GeneratedColumns() {}

  static void makeRoom(Collection<Table> tables, Dialect dialect) {
    long share = Dialects.varcharsPerRow(dialect.getClass()) / 2; // other columns need the rest
    for (Table table : tables) {
      List<Column> encrypted =
          table.getColumns().stream()
              .filter(column -> EncryptedAttributes.find(column.getValue()) != null)
              .toList();
      boolean isCrowded =
          encrypted.stream()
                  .mapToLong(GeneratedColumns::size)
                  .filter(size -> size <= dialect.getMaxVarcharLength())
                  .sum()
              > share;
      for (Column column : encrypted) {
        long size = size(column);
        // beyond the longest varchar, Hibernate creates a text, which is stored outside of the row
        boolean isMoved =
            isCrowded
                && size > Length.DEFAULT
                && EncryptedAttributes.require(column).columnType().code() == SqlTypes.VARCHAR;
        column.setLength(isMoved ? Math.max(size, dialect.getMaxVarcharLength() + 1L) : size);
        column.getCheckConstraints().stream()
            .filter(check -> check.getConstraint().matches(".*[<>]=.*"))
            .forEach(check -> check.setConstraint("1 = 1")); // they cannot be removed
      }
    }
  }

  private static long size(Column column) {
    EncryptedAttribute attribute = EncryptedAttributes.require(column);
    ColumnType type = attribute.columnType();
    long plaintext = plaintextBytes(attribute);
    return type.isLarge() ? Length.LONG32 : ColumnDefinition.sizeFor(plaintext, type.form());
  }

  /** The bytes of plaintext for which the column of an attribute needs room. */
  static long plaintextBytes(EncryptedAttribute attribute) {
    return attribute.columnType().isPadded() && !attribute.declaresLength()
        ? 0
        : attribute.plaintextBytes();
  }
}
