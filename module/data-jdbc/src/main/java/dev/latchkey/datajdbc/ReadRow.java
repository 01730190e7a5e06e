package dev.latchkey.datajdbc;

import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.UnreadableRow;
import dev.latchkey.fields.internal.value.StoredForm;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;
import org.springframework.data.relational.domain.RowDocument;

/** A row that Spring Data JDBC has read, and is about to convert to an entity. */
record ReadRow(RowDocument row, RelationalPersistentEntity<?> entity) {

  /** Replaces the row's ciphertexts with their plaintext. */
  void decrypt(RelationalMappingContext context, EncryptedProperties properties) {
    properties
        .inRow(context.getAggregatePath(entity))
        .forEach((path, column) -> decrypt(path.getColumnInfo().alias().getReference(), column));
  }

  private void decrypt(String name, DeclaredEncryption column) {
    Object stored = row.get(name);
    if (stored != null) {
      RelationalPersistentProperty key = entity.getIdProperty();
      Object id =
          key == null || key.isEntity() ? null : row.get(key.getColumnName().getReference());
      row.put(name, UnreadableRow.read(column.cipher(), stored, id, () -> decrypt(stored, column)));
    }
  }

  private static Object decrypt(Object stored, DeclaredEncryption column) {
    return stored instanceof byte[] bytes
        ? column.cipher().read(bytes, StoredForm.of(bytes, column.form()))
        : column.cipher().fromText(stored.toString()); // a driver has its own classes for some text
  }

  /**
   * Decrypts this row and the rows of its collections, which it contains with single query loading.
   */
  void decryptWithChildren(RelationalMappingContext context, EncryptedProperties properties) {
    decrypt(context, properties);
    for (RelationalPersistentProperty property : entity) {
      if (property.isEntity() && !property.isEmbedded()) {
        for (Object each : elements(row.get(property.getColumnName().getReference()))) {
          if (each instanceof RowDocument child) {
            new ReadRow(child, context.getRequiredPersistentEntity(property))
                .decryptWithChildren(context, properties);
          }
        }
      }
    }
  }

  private static Collection<?> elements(@Nullable Object container) {
    if (container instanceof Map<?, ?> map) {
      return map.values();
    }
    return container instanceof Collection<?> all ? all : List.of();
  }
}
