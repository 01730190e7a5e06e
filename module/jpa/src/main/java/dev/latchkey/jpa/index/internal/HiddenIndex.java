package dev.latchkey.jpa.index.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.value.internal.StoredForm;
import java.util.List;
import org.hibernate.boot.model.relational.Database;
import org.hibernate.boot.spi.MetadataBuildingContext;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Join;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.SyntheticProperty;
import org.hibernate.mapping.Table;
import org.hibernate.type.CustomType;
import org.jspecify.annotations.Nullable;

/**
 * The property of a blind index that has no attribute. Hibernate writes its column, but does not
 * select it or show it in the metamodel. It belongs to the entity even if the value is in an
 * embeddable, so that a record needs no component for it.
 */
@SuppressWarnings("serial") // the boot model is not serialized
public final class HiddenIndex extends SyntheticProperty {

  private final String attribute;
  private final Column indexed;
  private final @Nullable Join join;

  private HiddenIndex(String attribute, Column indexed, @Nullable Join join) {
    this.attribute = attribute;
    this.indexed = indexed;
    this.join = join;
  }

  /**
   * Adds the index of a value to its entity and table.
   *
   * @param attribute the name of the encrypted attribute, for messages
   * @param columnName what the annotation names; empty for the default
   */
  public static HiddenIndex add(
      PersistentClass entity, BasicValue value, String attribute, String columnName) {
    Table table = value.getTable();
    Join join =
        entity.getJoinClosure().stream()
            .filter(each -> each.getTable().equals(table))
            .findFirst()
            .orElse(null);
    HiddenIndex index = new HiddenIndex(attribute, value.getColumns().get(0), join);
    Column column = new Column(index.columnName(columnName, value.getBuildingContext()));
    column.setLength((long) StoredForm.INDEX_SIZE);
    index.requireFree(column, table, entity);

    BasicValue stored = new BasicValue(value.getBuildingContext(), table);
    stored.setExplicitCustomType(HiddenIndexType.class);
    stored.addColumn(column, value.isColumnInsertable(0), value.isColumnUpdateable(0));
    table.addColumn(column);

    index.setName("_blindIndex" + entity.getRootClass().getSubclassPropertyClosure().size());
    index.setValue(stored);
    index.setPropertyAccessorName("noop");
    index.setOptional(true);
    index.setSelectable(false);
    if (join != null && entity.getJoins().contains(join)) {
      join.addProperty(index);
    } else {
      entity.addProperty(index);
    }
    return index;
  }

  private String columnName(String declared, MetadataBuildingContext context) {
    if (declared.isEmpty()) {
      String name = indexed.getName() + "_index";
      return indexed.isQuoted() ? "`" + name + "`" : name;
    }
    Database database = context.getMetadataCollector().getDatabase();
    return database
        .getPhysicalNamingStrategy()
        .toPhysicalColumnName(database.toIdentifier(declared), database.getJdbcEnvironment())
        .render(database.getDialect());
  }

  /** Attributes that share the column of the value also share that of the index. */
  private void requireFree(Column column, Table table, PersistentClass entity) {
    Column existing = table.getColumn(column);
    if (existing == null) {
      return;
    }
    boolean isHidden =
        existing.getValue() instanceof BasicValue value
            && value.getResolution() != null
            && value.getType() instanceof CustomType<?> type
            && type.getUserType() instanceof HiddenIndexType;
    boolean isOfAnotherValue =
        entity.getPropertyClosure().stream()
            .anyMatch(
                each ->
                    each instanceof HiddenIndex other
                        && other.getValue().getTable().equals(table)
                        && other.column().equals(column)
                        && !other.indexed.equals(indexed));
    if (!isHidden || isOfAnotherValue) {
      throw refusal(
          "another attribute has the column " + column.getName(),
          "Remove that attribute, name it with @BlindIndex(attribute = ...), or name another column"
              + " with @BlindIndex(column = ...).");
    }
  }

  public Column column() {
    return getColumns().get(0);
  }

  /**
   * Maps the index like its value, so that statements have both or neither.
   *
   * @param path the embeddables that contain the value, followed by the value
   */
  public void follow(List<Property> path) {
    requireGeneratedStatements();
    Property outermost = path.get(0);
    setInsertable(path.stream().allMatch(Property::isInsertable));
    setUpdatable(path.stream().allMatch(Property::isUpdatable));
    setLazy(outermost.isLazy());
    setLazyGroup(outermost.getLazyGroup());
    setOptimisticLocked(outermost.isOptimisticLocked());
  }

  /** The application's own SQL has no placeholder for the column. */
  private void requireGeneratedStatements() {
    PersistentClass entity = getPersistentClass();
    boolean isCustom =
        join != null
            ? join.getCustomSQLInsert() != null || join.getCustomSQLUpdate() != null
            : writesByItself(entity)
                || entity.getSubclasses().stream().anyMatch(this::writesByItself);
    if (isCustom) {
      throw needsAttribute("@SQLInsert or @SQLUpdate does not write the column of its index");
    }
    if (entity.getRootClass().getAuxiliaryTable() != null) {
      throw needsAttribute("Hibernate's own history does not write the column of its index");
    }
  }

  private boolean writesByItself(PersistentClass entity) {
    return entity.getTable().containsColumn(column())
        && (entity.getCustomSQLInsert() != null || entity.getCustomSQLUpdate() != null);
  }

  private LatchkeyException needsAttribute(String reason) {
    return refusal(
        reason,
        "Add a byte[] attribute for the index, and name it with @BlindIndex(attribute = ...).");
  }

  private LatchkeyException refusal(String reason, String action) {
    return new LatchkeyException("%s cannot be indexed: %s".formatted(attribute, reason), action);
  }
}
