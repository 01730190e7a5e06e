package dev.latchkey.jpa.index.internal;

import dev.latchkey.jpa.hibernate.internal.UniqueKeys;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Index;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UniqueKey;
import org.springframework.util.StringUtils;

/**
 * Repeats the unique keys of blind indexes on their next columns, in generated schemas.
 *
 * <p>On PostgreSQL, these keys become partial indexes. An update of a column with an ordinary
 * unique index blocks the checks of foreign keys, and during a rotation any save can be such an
 * update.
 */
public final class TwinConstraints {

  private final Table table;
  private final Dialect dialect;

  /** The next column of each index column, by keyset. */
  private final Map<String, Map<Column, Column>> nextColumns = new TreeMap<>();

  private final List<Column> uniqueColumns;

  private TwinConstraints(Table table, List<IndexColumns> indexes, Dialect dialect) {
    this.table = table;
    this.dialect = dialect;
    for (IndexColumns each : indexes) {
      if (each.next() != null) {
        nextColumns
            .computeIfAbsent(each.keyset(), keyset -> new HashMap<>())
            .put(each.first(), each.next());
      }
    }
    this.uniqueColumns =
        table.getColumns().stream().filter(each -> each.isUnique() && rotates(each)).toList();
  }

  /**
   * Reads all tables before it changes one, because the tables of subclasses share their columns.
   */
  public static void addTo(Map<Table, List<IndexColumns>> tables, Dialect dialect) {
    List<TwinConstraints> all = new ArrayList<>();
    tables.forEach((table, indexes) -> all.add(new TwinConstraints(table, indexes, dialect)));
    all.forEach(TwinConstraints::add);
  }

  private void add() {
    boolean needsPartial = dialect instanceof PostgreSQLDialect;
    uniqueColumns.forEach(needsPartial ? this::declareAsKey : this::makeNextUnique);
    keys().forEach(this::addTwins);
    uniqueIndexes().forEach(this::addTwins);
    if (needsPartial) {
      keys().stream()
          .filter(key -> !StringUtils.hasText(key.getOptions())) // an index cannot be deferrable
          .forEach(this::makePartial);
    }
  }

  private boolean rotates(Selectable part) {
    return part instanceof Column column
        && nextColumns.values().stream()
            .anyMatch(each -> each.containsKey(column) || each.containsValue(column));
  }

  private List<UniqueKey> keys() {
    return table.getUniqueKeys().values().stream()
        .filter(key -> key.getColumns().stream().anyMatch(this::rotates))
        .toList();
  }

  /** The unique keys with an expression, which no foreign key can refer to. */
  private List<Index> uniqueIndexes() {
    return table.getIndexes().values().stream().filter(Index::isUnique).toList();
  }

  private void makeNextUnique(Column index) {
    nextColumns.values().stream()
        .flatMap(each -> Stream.ofNullable(each.get(index)))
        .forEach(next -> IndexConstraints.makeUnique(table, table.getColumn(next)));
  }

  private void declareAsKey(Column column) {
    column.setUnique(false);
    if (!hasKey(List.of(column))) {
      table.getOrCreateUniqueKey(IndexConstraints.name("UK", table, column)).addColumn(column);
    }
  }

  private boolean hasKey(List<? extends Selectable> parts) {
    return keys().stream().anyMatch(key -> key.getColumns().equals(parts));
  }

  private void addTwins(UniqueKey key) {
    for (List<Selectable> parts : twinsOf(key.getColumns())) {
      if (!hasKey(parts)) {
        UniqueKey twin = table.getOrCreateUniqueKey(twinName(key.getName()));
        twin.setExplicit(true);
        twin.setNameExplicit(true);
        twin.setOptions(key.getOptions());
        parts.forEach(
            each -> twin.addColumn((Column) each, key.getColumnOrderMap().get((Column) each)));
      }
    }
  }

  private void addTwins(Index key) {
    for (List<Selectable> parts : twinsOf(key.getSelectables())) {
      Index twin = addUniqueIndex(twinName(key.getName()), key.getOptions());
      parts.forEach(each -> twin.addColumn(each, key.getSelectableOrderMap().get(each)));
    }
  }

  /**
   * The parts of each twin of a key. The columns of one keyset change their key together. Keysets
   * rotate independently, so each combination of them needs a twin.
   */
  private List<List<Selectable>> twinsOf(List<? extends Selectable> parts) {
    Stream<List<Selectable>> combinations = Stream.of(List.copyOf(parts));
    for (Map<Column, Column> next : nextColumns.values()) {
      combinations = combinations.flatMap(each -> Stream.of(each, replaced(each, next)).distinct());
    }
    return combinations.skip(1).toList();
  }

  private static List<Selectable> replaced(List<Selectable> parts, Map<Column, Column> next) {
    return parts.stream()
        .map(each -> each instanceof Column column ? next.getOrDefault(column, column) : each)
        .toList();
  }

  private String twinName(String original) {
    Identifier stem = Identifier.toIdentifier(original);
    for (int number = 1; ; number++) {
      String text = Ddl.name(stem.getText(), number == 1 ? "_next" : "_next" + number);
      String name = Identifier.toIdentifier(text, stem.isQuoted()).render(dialect);
      if (table.getUniqueKey(name) == null && table.getIndex(name) == null) {
        return name;
      }
    }
  }

  /** Filters by the first part, so that the index serves every query that the key has served. */
  private void makePartial(UniqueKey key) {
    UniqueKeys.remove(key);
    Index index =
        addUniqueIndex(
            key.getName(),
            "where %s is not null".formatted(key.getColumn(0).getQuotedName(dialect)));
    key.getColumns().forEach(each -> index.addColumn(each, key.getColumnOrderMap().get(each)));
  }

  private Index addUniqueIndex(String name, String options) {
    Index index = new NamedIndex(name);
    index.setName(name);
    index.setTable(table);
    index.setUnique(true);
    index.setOptions(options);
    return table.addIndex(index);
  }

  /** An index whose name keeps its quotes, as the name of a constraint does. */
  @SuppressWarnings("serial") // the boot model is not serialized
  private static final class NamedIndex extends Index {

    private final String inSql;

    NamedIndex(String inSql) {
      this.inSql = inSql;
    }

    @Override
    public String getName() {
      return inSql;
    }
  }
}
