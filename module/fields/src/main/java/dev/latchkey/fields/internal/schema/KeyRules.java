package dev.latchkey.fields.internal.schema;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.sql.internal.catalog.ForeignKey;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Kind;
import dev.latchkey.sql.internal.catalog.TableIndex.State;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * Decides which unique keys the blind indexes of a table need.
 *
 * <p>A blind index must be unique wherever its value is, in the schema or in the mapping. A key of
 * the schema moves to the blind indexes with its name and options. Its former parts remain as an
 * index that is not unique, which serves searches for plaintext and records the way back.
 */
final class KeyRules {

  /** Ends the finding of a key that moves without a further consequence. */
  private static final String NO_DIFFERENCE = ". The key keeps its name";

  /** A shorter prefix has too little of the random part of a ciphertext to keep rows apart. */
  private static final int SHORTEST_PREFIX = 32;

  /** A generated schema may have several keys merged into one, under this name. */
  private static final String MERGED = "uk_4m8ew8qnw0dba3qkvcgi2et0";

  private static final String DEADLOCK =
      "Each save changes the ciphertext, so requests that insert a child row and save this row"
          + " deadlock";

  private final Examination table;
  private final Ddl ddl;
  private final List<TableIndex> altered;
  private final IndexNames names;
  private final List<TableIndex> existing;
  private final List<TableIndex> created = new ArrayList<>();
  private final List<TableIndex> superseded = new ArrayList<>();
  private final List<UniqueRule> rules = new ArrayList<>();
  private final Set<Column> searched = new HashSet<>();

  /** Takes the indexes of the table as they are after step 1, in the order of the catalog. */
  KeyRules(Examination table, List<TableIndex> altered, IndexNames names) {
    this.table = table;
    this.ddl = table.ddl();
    this.altered = altered;
    this.names = names;
    this.existing =
        table.indexes().stream()
            .filter(
                each ->
                    each.isUnique()
                        && each.state() != State.INVALID
                        && !IndexNames.isTemporary(each))
            .toList();
  }

  void judge() throws SQLException {
    table.ask("its index", new SearchRules(table, names)::judge);
    if (table.knowsIndexes()) {
      table.ask(table.columns().get(0), "its unique keys", any -> judgeSchema());
      table.ask("its unique keys", this::judgeMapping);
    }
  }

  List<TableIndex> created() {
    return created;
  }

  /** Returns what the unique keys of the schema demand of the blind indexes. */
  List<UniqueRule> rules() {
    return List.copyOf(rules);
  }

  /** The unique keys that guard the rows once the statements have run. */
  List<TableIndex> resulting() {
    return Stream.concat(
            existing.stream().filter(each -> !superseded.contains(each)), created.stream())
        .toList();
  }

  /** The columns whose blind index is in one of the resulting keys. */
  List<ColumnNeeds> unique() {
    return table.columns().stream()
        .filter(Column::isIndexed)
        .filter(each -> resulting().stream().anyMatch(key -> key.covers(each.indexName().name())))
        .map(Column::needs)
        .toList();
  }

  private void judgeSchema() throws SQLException {
    KeyTranslation translation = KeyTranslation.of(table);
    // an original comes before its half-moved copies, so that its name is the one that stays
    for (TableIndex key :
        existing.stream().sorted(Comparator.comparing(this::coversAnIndex)).toList()) {
      List<Column> values = translation.valuesIn(key);
      if (values.isEmpty()) {
        UniqueRule.of(key, translation, /* hasMoved= */ true).ifPresent(rules::add);
        continue;
      }
      Optional<TableIndex> moved = translation.onIndexes(key);
      if (moved.isEmpty()) {
        cannotMove(key, values);
        continue;
      }
      superseded.add(key);
      Optional<TableIndex> twin =
          Stream.concat(existing.stream(), coversAnIndex(key) ? created.stream() : Stream.empty())
              .filter(
                  each ->
                      each.table().equals(key.table())
                          && KeyMeaning.of(each).equals(KeyMeaning.of(moved.get())))
              .findFirst();
      if (twin.isPresent()) {
        judgeOriginal(key, twin.get(), values);
      } else {
        UniqueRule.of(moved.get(), translation, /* hasMoved= */ false).ifPresent(rules::add);
        TableIndex successor = forRotation(moved.get());
        move(
            key,
            successor,
            values,
            translation.differences(key) + IndexRotationRules.ifPartial(moved.get(), successor));
      }
    }
  }

  /** A key that is created now need not be replaced for the sake of a next column. */
  private TableIndex forRotation(TableIndex key) throws SQLException {
    return IndexPairs.of(table).in(key).isEmpty() ? key : ddl.unblocking(key);
  }

  private boolean coversAnIndex(TableIndex key) {
    return table.columns().stream()
        .anyMatch(column -> column.isIndexed() && key.covers(column.indexName().name()));
  }

  private void cannotMove(TableIndex key, List<Column> values) throws SQLException {
    Column column =
        values.stream().filter(each -> !each.isIndexed()).findFirst().orElse(values.get(0));
    if (!column.isIndexed()) {
      Finding finding =
          Finding.of(
              column.needs(),
              Weight.PROBLEM,
              ("Column %s has a unique constraint, %s, which no longer notices equal values once"
                      + " they are encrypted. Give %s a blind index, or drop the constraint")
                  .formatted(column.needs(), key.name(), column.needs().attribute()));
      table.add(hasOwnIndex(column) ? finding : stranded(finding, fixedIfNeeded(key, values)));
      return;
    }
    boolean isReplaced = existing.stream().anyMatch(each -> each.covers(column.indexName().name()));
    Finding finding =
        Finding.obstacle(
            column.needs(),
            isReplaced ? Weight.PROBLEM : Weight.BLOCKS,
            Step.CONSTRAIN,
            ("the unique key %s computes with %s, which no longer works once it is encrypted."
                    + " Replace it with a key over the whole column, or over a column that the"
                    + " application computes. If it leaves out values such as '', first store null"
                    + " for them, in the rows and in the application")
                .formatted(key.name(), column.needs()));
    table.add(isReplaced ? finding : stranded(finding, key));
  }

  /**
   * Returns whether a unique key covers a column that looks like a blind index of the application's
   * own, such as {@code email_index}. Spring Data JDBC has no other blind indexes.
   */
  private boolean hasOwnIndex(Column column) throws SQLException {
    for (TableIndex key : existing) {
      for (TableIndex.Part part : key.parts()) {
        if (StringUtils.startsWithIgnoreCase(part.column(), column.name() + "_")
            && Column.storesIndexes(
                ColumnDefinition.find(table.connection(), key.table().text(), part.expression())
                    .orElse(null))) {
          return true;
        }
      }
    }
    return false;
  }

  private static TableIndex fixedIfNeeded(TableIndex key, List<Column> values) throws SQLException {
    return mustStay(key, values) ? key.in(State.FIXED) : key;
  }

  /** A key that includes the row's ID has never rejected a duplicate. */
  private static Finding stranded(Finding finding, TableIndex key) {
    ColumnNeeds column = finding.column();
    boolean includesId =
        !column.id().contains(column.name())
            && column.id().stream().allMatch(each -> key.covers(SqlName.of(each).name()));
    return includesId ? finding : finding.stranding(key);
  }

  private void move(TableIndex key, TableIndex moved, List<Column> values, String differences)
      throws SQLException {
    Column column = leading(values);
    // the indexes are empty, so the original must guard the rows until a run has filled them
    boolean isEarly = isEarly(values);
    if (isEarly && key.options().nullsAreEqual()) {
      return;
    }
    String text =
        ("Column %s admits duplicates once it is encrypted, unless its unique key %s moves"
                + " to the blind index")
            .formatted(column.needs(), key.name());
    TableIndex successor = moved;
    List<Change> changes = new ArrayList<>();
    if (isEarly || mustStay(key, values)) {
      successor = names.named(moved);
      changes.addAll(create(successor));
      text += ". The original stays, but a violation then has the name " + successor.name();
      text += ddl.blocksChildRows(key) ? ". " + DEADLOCK + " until you drop the original" : "";
    } else {
      changes.addAll(ddl.replace(key, moved, names.temporary(moved)));
      changes.addAll(retire(key, values));
      text += NO_DIFFERENCE;
      for (TableIndex copy : existing) {
        if (copy.state() == State.REPLACEABLE
            && KeyMeaning.of(copy).comparesLike(KeyMeaning.of(moved))) {
          changes.add(ddl.drop(copy));
          superseded.add(copy);
          text += ", and replaces %s, which lacks its options".formatted(copy.name());
        }
      }
    }
    require(successor, values, text + differences, changes)
        .forEach(each -> table.add(stranded(each, key)));
  }

  /** Judges a key over values whose twin over the blind indexes exists. */
  private void judgeOriginal(TableIndex key, TableIndex twin, List<Column> values)
      throws SQLException {
    boolean isTooShort =
        key.parts().stream()
            .anyMatch(
                part ->
                    part.prefix() > 0
                        && part.prefix() < SHORTEST_PREFIX
                        && values.stream()
                            .anyMatch(each -> each.name().equalsIgnoreCase(part.column())));
    KeyTranslation translation = KeyTranslation.of(table);
    isTooShort |= values.stream().anyMatch(each -> translation.cuts(key, each));
    Column column = leading(values);
    boolean deadlocks =
        ddl.blocksChildRows(key) && (!column.needs().isEncrypting() || hasChildTables());
    if (!isTooShort && !deadlocks) {
      return;
    }
    String text =
        "Column %s still has the unique key %s. %s"
            .formatted(
                column.needs(),
                key.name(),
                isTooShort
                    ? "Its prefix can be equal for the ciphertexts of different values"
                    : DEADLOCK);
    if (mustStay(key, values)) {
      table.add(column, Weight.CAVEAT, text + ". Drop the key once nothing depends on it");
      return;
    }
    List<Change> changes = new ArrayList<>(retire(key, values));
    changes.add(ddl.drop(key));
    table.add(
        Finding.of(
                column.needs(),
                isTooShort || !column.needs().isEncrypting() ? Weight.PROBLEM : Weight.HAZARD,
                "%s. Without it, %s rejects duplicates under its own name%s"
                    .formatted(text, twin.name(), fillFirst(values)))
            .correctedIn(Step.CONSTRAIN, changes));
  }

  /**
   * Returns the changes that must precede dropping a key over values: filled indexes, and an index
   * for searches.
   */
  private List<Change> retire(TableIndex key, List<Column> values) throws SQLException {
    TableIndex index = names.plaintext(altered.get(table.indexes().indexOf(key)));
    if (!index.options().method().isEmpty()) { // only a unique index can be a hash of any width
      index = ddl.fitted(index, values.stream().map(Column::name).toList());
    }
    List<Change> changes = new ArrayList<>(names.exists(index) ? List.of() : ddl.create(index));
    for (Column each : values) {
      changes.addAll(
          ddl.requireIndexes(key.table(), each.value().entry().storedName(), each.indexName()));
    }
    return changes;
  }

  private boolean hasChildTables() throws SQLException {
    for (TableIndex key : existing.stream().filter(TableIndex::isReferable).toList()) {
      Optional<ColumnDefinition> first =
          ColumnDefinition.find(
              table.connection(), key.table().text(), key.parts().get(0).expression());
      if (first.isPresent()
          && first.get().entry().foreignKeys().stream().anyMatch(ForeignKey::isIncoming)) {
        return true;
      }
    }
    return false;
  }

  private static boolean mustStay(TableIndex key, List<Column> values) throws SQLException {
    for (Column column : key.isReferable() ? values : List.<Column>of()) {
      if (column.value().entry().foreignKeys().stream()
          .anyMatch(it -> it.isIncoming() && it.cascades())) {
        return true;
      }
    }
    return key.state() == State.FIXED;
  }

  /** A mapping cannot express every key, so a wider or a narrower key in the schema prevails. */
  private void judgeMapping(Column column) throws SQLException {
    ColumnNeeds.Index index = column.needs().index();
    for (List<String> declared : index == null ? List.<List<String>>of() : index.uniqueKeys()) {
      TableIndex mapped =
          TableIndex.of("", column.value().entry().storedTable(), Kind.UNIQUE_INDEX, declared);
      TableIndex key = KeyTranslation.of(table).onIndexes(mapped).orElse(null);
      if (key != null
          && Stream.concat(existing.stream(), created.stream())
              .noneMatch(each -> standsFor(each, key))
          && hasColumns(column, mapped)) {
        TableIndex named = names.named(forRotation(key));
        require(
                named,
                table.columns().stream()
                    .filter(each -> each.isIndexed() && key.covers(each.indexName().name()))
                    .toList(),
                ("%s is unique in the mapping, but column %s.%s admits duplicates. The new key"
                        + " has the name %s")
                    .formatted(
                        column.needs().attribute(),
                        column.needs().table(),
                        column.indexName(),
                        named.name()),
                create(named))
            .forEach(table::add);
      }
    }
  }

  /** The command only imitates how Hibernate names the column of an association or embeddable. */
  private boolean hasColumns(Column column, TableIndex key) throws SQLException {
    for (TableIndex.Part part : key.parts()) {
      if (!coversAnIndex(key.withParts(List.of(part)))
          && ColumnDefinition.find(table.connection(), key.table().text(), part.expression())
              .isEmpty()) {
        table.add(
            column,
            Weight.CAVEAT,
            "A unique key in the mapping of %s was not examined: there is no column %s"
                .formatted(column.needs().attribute(), part.expression()));
        return false;
      }
    }
    return true;
  }

  private static boolean standsFor(TableIndex key, TableIndex declared) {
    return KeyMeaning.of(declared).parts().containsAll(KeyMeaning.of(key).parts())
        || (!key.name().toLowerCase(Locale.ROOT).startsWith(MERGED)
            && declared.parts().stream()
                .allMatch(part -> key.covers(SqlName.of(part.expression()).name())));
  }

  private List<Change> create(TableIndex key) throws SQLException {
    List<SqlName> indexes =
        table.columns().stream()
            .filter(Column::isIndexed)
            .map(Column::indexName)
            .filter(each -> key.covers(each.name()))
            .toList();
    return ddl.create(ddl.allowingNulls(key, indexes));
  }

  /** Notes a key that the statements create, and returns the finding for each of its columns. */
  private List<Finding> require(
      TableIndex key, List<Column> values, String text, List<Change> ofKey) throws SQLException {
    created.add(key);
    List<Change> changes = new ArrayList<>(ofKey);
    for (Column column : values) {
      if (searched.add(column)) {
        changes.addAll(new SearchRules(table, names).forDuplicates(column));
      }
    }
    List<Finding> findings = new ArrayList<>();
    for (Column column : values) {
      Finding finding =
          Finding.of(
                  column.needs(),
                  isEarly(values) ? Weight.FATAL : Weight.BLOCKS,
                  text + (isEarly(values) ? "" : fillFirst(values)))
              .correctedIn(Step.CONSTRAIN, changes);
      findings.add(text.endsWith(NO_DIFFERENCE) ? finding.settledByPause() : finding);
    }
    return findings;
  }

  private static boolean isEarly(List<Column> values) {
    return values.stream().anyMatch(Column::isEarly);
  }

  private static Column leading(List<Column> values) {
    return values.stream()
        .filter(each -> each.needs().isEncrypting())
        .findFirst()
        .orElse(values.get(0));
  }

  /**
   * Returns the advice to fill the indexes first. In WRITE, the order of the steps already says so.
   */
  private static String fillFirst(List<Column> values) {
    return leading(values).needs().isEncrypting()
        ? ". Unless every row has its index, first run reencrypt for keyset "
            + values.stream()
                .map(each -> requireNonNull(each.needs().index()).keyset())
                .distinct()
                .collect(joining(" and "))
        : "";
  }
}
