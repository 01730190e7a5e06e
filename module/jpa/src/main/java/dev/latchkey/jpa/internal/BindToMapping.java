package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Value;
import org.springframework.util.ClassUtils;

/**
 * Resolves {@code @Encrypted(bindTo = "id")}, which ties a ciphertext to its row. Finds the column
 * of the named attribute, and all other attributes that write that column.
 */
record BindToMapping(Metadata metadata, PersistentClass entity) {

  /** Types whose values the application and the database write alike. */
  private static final Set<Class<?>> TYPES =
      Set.of(String.class, UUID.class, Long.class, Integer.class, Short.class);

  void map(EncryptedAttribute attribute, Property property, boolean isEmbedded) {
    for (String bindTo : attribute.declared().boundTo()) {
      if (isEmbedded) {
        throw attribute.unbindable(bindTo, "only attributes of the entity itself can be bound");
      }
      Property row = find(attribute, bindTo, property);
      List<Property> others =
          entity.getSubclassPropertyClosure().stream()
              .filter(each -> !each.equals(row) && shares(each.getValue(), row))
              .toList();
      attribute.rowColumns().put(bindTo, row.getColumns().get(0));
      attribute.rowWriters().add(bindTo);
      others.forEach(each -> attribute.rowWriters().add(each.getName()));
      if (bindTo.equals(attribute.declared().bindings().get(0))) {
        requireNoCollection(attribute, bindTo, row);
        if (mayDiffer(row, others)) {
          attribute.readBack();
        }
      }
    }
  }

  private Property find(EncryptedAttribute attribute, String bindTo, Property property) {
    Property id = entity.getIdentifierProperty();
    boolean isId = id != null && id.getName().equals(bindTo);
    if (!isId && !entity.hasProperty(bindTo)) {
      throw attribute.unbindable(bindTo, "the entity has no such attribute");
    }
    Property row = entity.getProperty(bindTo);
    if (!isId && row.isUpdatable()) {
      throw attribute.unbindable(bindTo, "it can change; add @Column(updatable = false)");
    }
    if (!isId && row.getValueGeneratorCreator() != null) {
      throw attribute.unbindable(bindTo, "its value is generated after the ciphertext");
    }
    if (!isId && !row.getValue().getTable().equals(property.getValue().getTable())) {
      throw attribute.unbindable(bindTo, "it is a column of another table");
    }
    Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(row.getType().getReturnedClass());
    if (!TYPES.contains(type)) {
      throw attribute.unbindable(
          bindTo, "its type is %s, not text, UUID or an integer".formatted(type.getSimpleName()));
    }
    return row;
  }

  private static boolean shares(Value value, Property row) {
    return !(value instanceof Collection)
        && row.getValue().getTable().equals(value.getTable())
        && value.getSelectables().contains(row.getColumns().get(0));
  }

  /**
   * Fails if a collection writes the column that identifies the row. A collection updates the rows
   * of its elements without loading them.
   */
  private void requireNoCollection(EncryptedAttribute attribute, String bindTo, Property row) {
    for (Collection each : metadata.getCollectionBindings()) {
      if (each.isOneToMany()
          && !each.isInverse()
          && each.getKey().isUpdateable()
          && shares(each.getKey(), row)) {
        throw new LatchkeyException(
            "%s cannot be bound to %s: %s can change its column"
                .formatted(attribute, bindTo, each.getRole()),
            "Add nullable = false and updatable = false to the @JoinColumn of the collection.");
      }
    }
  }

  /** Whether the column can get another value than the attribute has. */
  private boolean mayDiffer(Property row, List<Property> others) {
    Column column = row.getColumns().get(0);
    boolean isId = row.equals(entity.getIdentifierProperty());
    return column.getCustomWrite() != null
        || (row.getValue() instanceof BasicValue value
            && value.getJpaAttributeConverterDescriptor() != null)
        || (!isId
            && (!row.isInsertable()
                || entity.getCustomSQLInsert() != null
                || others.stream().anyMatch(Property::isUpdatable)));
  }
}
