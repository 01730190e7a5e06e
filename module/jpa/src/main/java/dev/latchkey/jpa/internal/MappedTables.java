package dev.latchkey.jpa.internal;

import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.PlainColumn;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.jpa.column.internal.Leaves;
import dev.latchkey.jpa.index.internal.IndexConstraints;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Join;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UnionSubclass;
import org.hibernate.type.BasicType;

/** The encrypted columns in the tables of a session factory, as SQL names them. */
final class MappedTables {

  private final SessionFactoryImplementor factory;
  private final Map<Table, List<AttributeColumn>> stored = new LinkedHashMap<>();

  private final List<AttributeColumn> selected = new ArrayList<>();

  MappedTables(Metadata metadata, SessionFactoryImplementor factory) {
    this.factory = factory;
    List<Table> readOnly = readOnly(metadata);
    for (Table table : metadata.collectTableMappings()) {
      if (table.isPhysicalTable()) { // else its columns are in the tables of subclasses
        stored.put(
            table, columns(table, name(table), !table.isView() && !readOnly.contains(table)));
      }
    }
    metadata.getEntityBindings().stream()
        .map(PersistentClass::getTable)
        .filter(Table::isSubselect)
        .distinct()
        .forEach(
            query ->
                selected.addAll(
                    columns(query, "(%s) selected".formatted(query.getSubselect()), false)));
  }

  /**
   * Returns the tables that are only read. An immutable entity often maps a view. If it is
   * inserted, each insert is checked.
   */
  private static List<Table> readOnly(Metadata metadata) {
    List<Table> tables = new ArrayList<>();
    metadata.getEntityBindings().forEach(entity -> tables.add(entity.getTable()));
    metadata.getEntityBindings().stream()
        .filter(PersistentClass::isMutable)
        .forEach(entity -> tables.removeIf(entity.getTable()::equals));
    return tables;
  }

  /** Returns the columns to which an entity writes attributes that are not encrypted. */
  List<PlainColumn> plain(PersistentClass entity) {
    boolean hasOwnTable = entity instanceof UnionSubclass;
    List<PlainColumn> columns = new ArrayList<>();
    for (Property each :
        Leaves.of(hasOwnTable ? entity.getPropertyClosure() : entity.getProperties()).toList()) {
      if (entity.isMutable()
          && (each.isInsertable() || each.isUpdatable())
          && each.getValue() instanceof BasicValue value
          && value.getColumn() instanceof Column column
          && EncryptedAttributes.find(value) == null) {
        Table table = hasOwnTable ? entity.getTable() : value.getTable();
        if (table.isPhysicalTable()) {
          List<Column> id = table.hasPrimaryKey() ? table.getPrimaryKey().getColumns() : List.of();
          columns.add(
              new PlainColumn(
                  entity.getJpaEntityName() + "." + each.getName(),
                  name(table),
                  name(column),
                  id.stream().map(this::name).toList()));
        }
      }
    }
    return columns;
  }

  /** The columns of tables and views. */
  List<AttributeColumn> stored() {
    return stored.values().stream().flatMap(List::stream).toList();
  }

  /** The stored columns, and the columns of queries that are mapped with {@code @Subselect}. */
  List<AttributeColumn> readable() {
    return Stream.concat(stored().stream(), selected.stream()).toList();
  }

  /** The columns to which an entity is written, with those of its history. */
  List<AttributeColumn> writtenBy(PersistentClass entity) {
    List<Table> tables = new ArrayList<>();
    for (PersistentClass each = entity; each != null; each = each.getSuperclass()) {
      tables.add(each.getTable());
      tables.add(each.getAuxiliaryTable());
      for (Join join : each.getJoins()) {
        tables.add(join.getTable());
        tables.add(join.getAuxiliaryTable());
      }
      if (each instanceof UnionSubclass) {
        break;
      }
    }
    return tables.stream()
        .filter(Objects::nonNull)
        .distinct()
        .flatMap(table -> stored.getOrDefault(table, List.of()).stream())
        .toList();
  }

  private List<AttributeColumn> columns(Table table, String name, boolean isWritten) {
    List<AttributeColumn> columns = new ArrayList<>();
    for (Column column : table.getColumns()) {
      EncryptedAttribute attribute = EncryptedAttributes.find(column.getValue());
      if (attribute != null) {
        columns.add(column(attribute, table, name, column, isWritten));
      }
    }
    return columns;
  }

  private AttributeColumn column(
      EncryptedAttribute attribute, Table table, String name, Column column, boolean isWritten) {
    List<Column> id = table.hasPrimaryKey() ? table.getPrimaryKey().getColumns() : List.of(column);
    Map<String, AttributeColumn.Row> rows = new LinkedHashMap<>();
    attribute
        .rowColumns()
        .forEach(
            (bindTo, row) ->
                rows.put(bindTo, row(table.getColumn(row) == null ? id.get(0) : row, row)));
    Column indexes = attribute.indexColumn();
    Column next = attribute.nextIndexColumn();
    BlindIndex index = attribute.index();
    return new AttributeColumn(
        attribute.declared(),
        name,
        name(column),
        id.stream().map(this::name).toList(),
        rows,
        index != null && indexes != null && table.getColumn(indexes) != null
            ? new AttributeColumn.Index(
                name(indexes),
                next == null || table.getColumn(next) == null ? null : name(next),
                index,
                attribute.annotation().index().normalization(),
                attribute.statesNormalization(),
                attribute.annotation().index().formerly().length > 0,
                String.class.equals(attribute.returnedClass())
                    && attribute.declared().form() == StoredForm.TEXT
                    && attribute.declared().cipher().former() == null,
                uniqueKeys(table, indexes))
            : null,
        new AttributeColumn.Mapping(
            isWritten,
            GeneratedColumns.plaintextBytes(attribute),
            attribute.limits().hasLength() ? GeneratedColumns.plaintextBytes(attribute) : 0,
            attribute.columnType().wasLargeObject()),
        attribute.limits().digits(attribute.returnedClass()));
  }

  private AttributeColumn.Row row(Column column, Column ofAttribute) {
    BasicType<?> type = (BasicType<?>) ofAttribute.getValue().getType();
    return new AttributeColumn.Row(
        name(column),
        (row, position) ->
            type.convertToDomainValue(
                type.getJdbcValueExtractor().extract(row, position, factory.getWrapperOptions())));
  }

  private String name(Table table) {
    return factory.getSqlStringGenerationContext().format(table.getQualifiedTableName());
  }

  private String name(Column column) {
    return column.getQuotedName(factory.getJdbcServices().getDialect());
  }

  private List<List<String>> uniqueKeys(Table table, Column index) {
    return IndexConstraints.uniqueKeys(table, table.getColumn(index)).stream()
        .map(key -> key.stream().map(this::name).toList())
        .toList();
  }
}
