package dev.latchkey.datajdbc;

import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.write.Writer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;

/**
 * The row that Spring Data JDBC is writing. Embedded objects of the same class share their
 * attributes, but not their columns: which one is next follows from the order of the attributes.
 */
final class WrittenRow {

  /** A column of the row. */
  record Column(
      AggregatePath attribute,
      DeclaredEncryption declared,
      EncryptedTables tables,
      Writer.Schema schema) {}

  private final Class<?> entity;
  private final Supplier<EncryptedTables> tables;
  private final boolean isUpdate;
  private final Writer.Schema schema = new Writer.Schema();
  private final Map<RelationalPersistentProperty, Queue<Column>> columns = new HashMap<>();

  WrittenRow(Class<?> entity, boolean isUpdate, Supplier<EncryptedTables> tables) {
    this.tables = tables;
    this.entity = entity;
    this.isUpdate = isUpdate;
  }

  /** The column for the next value of an attribute. After the last one, the next row begins. */
  Column next(
      RelationalPersistentProperty attribute,
      RelationalMappingContext context,
      EncryptedProperties properties) {
    Queue<Column> queue = columns.computeIfAbsent(attribute, it -> new ArrayDeque<>());
    if (queue.isEmpty()) {
      tables.get().use(entity, context);
      AggregatePath row = context.getAggregatePath(context.getRequiredPersistentEntity(entity));
      properties
          .inRow(row)
          .forEach(
              (path, column) -> {
                if (path.getRequiredLeafProperty().equals(attribute)
                    && EncryptedProperties.row(path).equals(row)
                    && isWritten(path)) {
                  queue.add(new Column(path, column, tables.get(), schema));
                }
              });
    }
    return queue.remove();
  }

  private boolean isWritten(AggregatePath path) {
    return path.stream()
        .filter(part -> !part.isRoot())
        .map(AggregatePath::getRequiredLeafProperty)
        .allMatch(each -> each.isWritable() && !(isUpdate && each.isInsertOnly()));
  }
}
