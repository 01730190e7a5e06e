package dev.latchkey.jpa.index.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.internal.value.StoredForm;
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
  private final boolean hasNext;

  private HiddenIndex(String attribute, Column indexed, @Nullable Join join, boolean hasNext) {
    this.attribute = attribute;
    this.indexed = indexed;
    this.join = join;
    this.hasNext = hasNext;
  }

  /**
   * Adds the index of a value to its entity and table.
   *
   * @param attribute the name of the encrypted attribute, for messages
   * @return the property of the index's column, followed by the property of its next column, if any
   */
  public static List<HiddenIndex> addAll(
      PersistentClass entity, BasicValue value, String attribute, BlindIndex declared) {
    Table table = value.getTable();
    Join join =
        entity.getJoinClosure().stream()
            .filter(each -> each.getTable().equals(table))
            .findFirst()
            .orElse(null);
    Column indexed = value.getColumns().get(0);
    boolean hasNext = !declared.nextColumn().isEmpty();
    HiddenIndex first = new HiddenIndex(attribute, indexed, join, hasNext);
    Column column = new Column(first.columnName(declared.column(), value.getBuildingContext()));
    if (!first.isFree(column, table, entity)) {
      throw first.refusal(
          "another attribute has the column " + column.getName(),
          hasNext
              ? "Remove that attribute, or name another column with @BlindIndex(column = ...)."
              : "Remove that attribute, name it with @BlindIndex(attribute = ...), or name another column"
                  + " with @BlindIndex(column = ...).");
    }
    first.addTo(entity, value, column);
    return hasNext
        ? List.of(first, first.addNext(entity, value, declared.nextColumn()))
        : List.of(first);
  }

  private HiddenIndex addNext(PersistentClass entity, BasicValue value, String name) {
    Column column = new Column(columnName(name, value.getBuildingContext()));
    if (column.equals(column()) || !isFree(column, value.getTable(), entity)) {
      throw refusal(
          "its nextColumn %s is already in use".formatted(column.getName()),
          "Name a column that no attribute and no other index uses. For an embeddable that a table"
              + " contains twice, declare a class for each use, each with its own nextColumn.");
    }
    HiddenIndex next = new HiddenIndex(attribute, indexed, join, hasNext);
    next.addTo(entity, value, column);
    return next;
  }

  private void addTo(PersistentClass entity, BasicValue value, Column column) {
    column.setLength((long) StoredForm.INDEX_SIZE);
    BasicValue stored = new BasicValue(value.getBuildingContext(), value.getTable());
    stored.setExplicitCustomType(HiddenIndexType.class);
    stored.addColumn(column, value.isColumnInsertable(0), value.isColumnUpdateable(0));
    value.getTable().addColumn(column);
    setName("_blindIndex" + entity.getRootClass().getSubclassPropertyClosure().size());
    setValue(stored);
    setPropertyAccessorName("noop");
    setOptional(true);
    setSelectable(false);
    if (join != null && entity.getJoins().contains(join)) {
      join.addProperty(this);
    } else {
      entity.addProperty(this);
    }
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

  /**
   * Whether a column is available for the index. Attributes that share a value's column also share
   * its index column.
   */
  private boolean isFree(Column column, Table table, PersistentClass entity) {
    Column existing = table.getColumn(column);
    if (existing == null) {
      return true;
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
    return isHidden && !isOfAnotherValue;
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
        "Add a byte[] attribute for the index, and name it with @BlindIndex(attribute = ...)."
            + (hasNext ? " Remove nextColumn, which such an index cannot have." : ""));
  }

  private LatchkeyException refusal(String reason, String action) {
    return new LatchkeyException("%s cannot be indexed: %s".formatted(attribute, reason), action);
  }
}
