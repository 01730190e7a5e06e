package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.PlainColumn;
import dev.latchkey.fields.internal.watch.EncryptedColumns;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;
import org.springframework.data.relational.core.sql.SqlIdentifier;
import org.springframework.jdbc.datasource.DataSourceUtils;

/**
 * The encrypted columns in one database. Spring Data knows an aggregate without a repository and
 * without {@code @Table} only once it is used, so columns are added until the application stops.
 */
final class EncryptedTables {

  private final DataSource database;
  private final Dialect dialect;
  private final EncryptedProperties properties;
  private final EncryptedColumns.InDatabase columns;
  private final Map<String, ColumnGuard> watched = new ConcurrentHashMap<>();
  private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();

  EncryptedTables(
      DataSource database,
      Dialect dialect,
      EncryptedProperties properties,
      EncryptedColumns.InDatabase columns) {
    this.database = database;
    this.dialect = dialect;
    this.properties = properties;
    this.columns = columns;
  }

  /**
   * Adds the columns of all aggregates that Spring Data knows.
   *
   * @param withRepository these are roots even if another aggregate contains them
   * @return the columns of their writable attributes that are not encrypted
   */
  synchronized List<PlainColumn> addAll(
      RelationalMappingContext context, Set<Class<?>> withRepository) {
    List<AggregatePath> roots =
        context.getPersistentEntities().stream()
            .filter(RelationalPersistentEntity::hasIdProperty)
            .sorted(Comparator.comparing(RelationalPersistentEntity::getName))
            .map(context::getAggregatePath)
            .collect(Collectors.toCollection(ArrayList::new));
    Set<Class<?>> contained =
        roots.stream()
            .flatMap(root -> types(root).filter(type -> type != type(root)))
            .collect(Collectors.toSet());
    roots.removeIf(root -> contained.contains(type(root)) && !withRepository.contains(type(root)));
    add(roots);
    return roots.stream()
        .flatMap(root -> EncryptedProperties.entities(root).stream())
        .flatMap(entity -> plain(entity).stream())
        .toList();
  }

  private List<PlainColumn> plain(AggregatePath entity) {
    List<PlainColumn> found = new ArrayList<>();
    try {
      for (RelationalPersistentProperty each : entity.getRequiredLeafEntity()) {
        AggregatePath path = entity.append(each);
        if (!each.isEntity() && !each.isAnnotationPresent(Encrypted.class) && path.isWritable()) {
          RelationalPersistentProperty id =
              EncryptedProperties.row(path).getRequiredLeafEntity().getIdProperty();
          found.add(
              new PlainColumn(
                  EncryptedProperties.name(each),
                  table(path),
                  sql(path.getColumnInfo().name()),
                  id == null || id.isEntity() ? List.of() : List.of(sql(id.getColumnName()))));
        }
      }
    } catch (RuntimeException ex) { // an expression in a name calls the application's own code
      return found; // a name that only a request knows is never recorded
    }
    return found;
  }

  /** Adds the columns of an entity that is about to be written, unless they are known. */
  void use(Class<?> type, RelationalMappingContext context) {
    if (!used.contains(type)) {
      synchronized (this) {
        add(List.of(context.getAggregatePath(context.getRequiredPersistentEntity(type))));
      }
    }
  }

  private void add(List<AggregatePath> roots) {
    Map<AggregatePath, DeclaredEncryption> declared = new LinkedHashMap<>();
    roots.stream()
        .filter(root -> !used.contains(type(root)))
        .forEach(root -> declared.putAll(properties.inAggregate(root)));
    Map<String, List<AggregatePath>> attributes =
        declared.keySet().stream()
            .collect(Collectors.groupingBy(this::name, LinkedHashMap::new, Collectors.toList()));
    attributes.forEach(
        (name, paths) -> {
          if (!watched.containsKey(name)) {
            AttributeColumn column = column(paths, requireNonNull(declared.get(paths.get(0))));
            watched.put(name, columns.add(column));
          }
        });
    columns.checkAbsentKeysets();
    columns.register();
    roots.stream().flatMap(EncryptedTables::types).forEach(used::add);
  }

  private static Stream<Class<?>> types(AggregatePath root) {
    return EncryptedProperties.entities(root).stream()
        .filter(path -> !path.isEmbedded())
        .map(EncryptedTables::type);
  }

  private static Class<?> type(AggregatePath entity) {
    return entity.getRequiredLeafEntity().getType();
  }

  private String name(AggregatePath attribute) {
    return table(attribute) + "." + sql(attribute.getColumnInfo().name());
  }

  private String table(AggregatePath attribute) {
    return sql(EncryptedProperties.row(attribute).getRequiredLeafEntity().getQualifiedTableName());
  }

  private AttributeColumn column(List<AggregatePath> attributes, DeclaredEncryption declared) {
    AggregatePath path = attributes.get(0);
    return new AttributeColumn(
        declared,
        table(path),
        sql(path.getColumnInfo().name()),
        RowIdentity.of(attributes).stream().map(this::sql).distinct().toList(),
        Map.of(),
        null,
        AttributeColumn.Mapping.PLAIN,
        /* decimal= */ null);
  }

  private String sql(SqlIdentifier name) {
    return name.toSql(dialect.getIdentifierProcessing());
  }

  /** The columns of a table whose written rows must be read back. */
  List<AttributeColumn> toReadBack(SqlIdentifier table) {
    String name = sql(table);
    List<ColumnGuard> candidates =
        watched.values().stream().filter(each -> each.column().table().equals(name)).toList();
    List<AttributeColumn> doubted = new ArrayList<>();
    if (!candidates.isEmpty()) {
      check(
          new Writer.Schema(),
          writer -> {
            for (ColumnGuard each : candidates) {
              if (each.needsReadBack(writer, false)) {
                doubted.add(each.column());
              }
            }
          });
    }
    return doubted;
  }

  DataSource database() {
    return database;
  }

  /** Fails if the column of an attribute would not store the ciphertext of a value. */
  void require(AggregatePath attribute, Object value, Writer.Schema schema) {
    ColumnGuard column = watched.get(name(attribute));
    if (column != null) {
      check(schema, writer -> column.require(value, writer));
    }
  }

  private interface Check {
    void run(Writer writer) throws SQLException;
  }

  private void check(Writer.Schema schema, Check check) {
    Connection connection = DataSourceUtils.getConnection(database);
    try {
      check.run(new Writer(connection, null, () -> schema));
    } catch (SQLException ex) {
      throw new DataAccessResourceFailureException("Cannot check encrypted columns", ex);
    } finally {
      DataSourceUtils.releaseConnection(connection, database);
    }
  }
}
