package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.ColumnShape.Kind;
import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import dev.latchkey.sql.internal.ddl.NewType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides which columns need another type or size. The size follows from the mapping alone. */
final class TypeRules {

  private final Examination table;
  private final Map<String, NewType> types = new LinkedHashMap<>();
  private final List<Finding> reasons = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private final List<ColumnNeeds> largeObjects = new ArrayList<>();
  private List<TableIndex> indexes;
  private Map<SqlName, String> dropDefaults = Map.of();

  TypeRules(Examination table) {
    this.table = table;
    this.indexes = table.indexes();
  }

  /** Returns the indexes of the table as they are once its columns are altered. */
  List<TableIndex> judge() throws SQLException {
    table.ask("its type", this::judgeValue);
    table
        .columns()
        .forEach(column -> column.indexColumns().forEach(index -> judgeIndex(column, index)));
    if (!types.isEmpty()) {
      table.ask(table.columns().get(0), "the other columns of its table", this::alter);
    }
    reasons.forEach(each -> table.add(each.correctedIn(Step.PREPARE, List.copyOf(changes))));
    table.ask("the database objects that use it", this::nameConsequences);
    return indexes;
  }

  /** Returns the type that a column needs; null if the column keeps its type. */
  @Nullable NewType newType(Column column) {
    return types.get(column.needs().name());
  }

  /** Returns the statement that drops a column's default after its type has changed. */
  String dropDefault(Column column) throws SQLException {
    SqlName name = SqlName.of(column.needs().name());
    String statement = dropDefaults.get(name);
    return statement != null
        ? statement
        : table.ddl().dropDefault(SqlName.of(column.needs().table()), name, column.value().shape());
  }

  List<ColumnNeeds> largeObjects() {
    return largeObjects;
  }

  private void alter(Column any) throws SQLException {
    Ddl.Alteration alteration =
        table.ddl().alter(SqlName.of(any.needs().table()), List.copyOf(types.values()), indexes);
    changes.addAll(0, alteration.changes());
    for (int i = 0; i < indexes.size(); i++) {
      judgeExpressions(indexes.get(i), alteration.indexes().get(i));
    }
    indexes = alteration.indexes();
    dropDefaults = alteration.dropDefaults();
  }

  /** A query uses the index of an expression only if it has exactly that expression. */
  private void judgeExpressions(TableIndex before, TableIndex after) {
    if (KeyMeaning.of(before).comparesLike(KeyMeaning.of(after))) {
      return;
    }
    table.columns().stream()
        .filter(column -> newType(column) != null && before.covers(column.name()))
        .forEach(
            column ->
                table.add(
                    column,
                    Weight.PROBLEM,
                    ("The index %s would be too wide for its expression, so step 1 changes it."
                            + " A query for the present expression then reads and locks all rows."
                            + " First let such queries compare %s itself, with an index on it, or"
                            + " declare a shorter length")
                        .formatted(before.name(), column.needs())));
  }

  private void judgeValue(Column column) throws SQLException {
    ColumnNeeds needs = column.needs();
    ColumnDefinition value = column.value();
    ColumnShape shape = value.shape();
    if (shape.kind() == Kind.LARGE_OBJECT) {
      largeObjects.add(needs);
    } else if (needs.mapping().wasLargeObject() && shape.isText()) {
      table.ask(column, "its values", this::findLargeObjects);
    }
    int before = reasons.size();
    judgeRoom(column);
    CheckRules checks = new CheckRules(table);
    table.ask(column, "its check constraints", checks::judge);
    reasons.addAll(checks.needingNewType());
    if (reasons.size() > before) {
      long present =
          value.stores(needs.form())
              ? shape.room()
              : ColumnDefinition.sizeFor(shape.plaintextBytes(), needs.form());
      long size =
          largeObjects.contains(needs) ? ColumnShape.UNLIMITED : Math.max(needs.size(), present);
      // such a database would replace bytes that are not text, without an error
      boolean keepsBytes = value.isBinary() && value.entry().syntax().takesTextAsBytes();
      types.put(
          needs.name(),
          new NewType(
              SqlName.of(needs.name()),
              shape,
              needs.form() == StoredForm.TEXT && !keepsBytes,
              size,
              checks.keptInType()));
    }
  }

  private void findLargeObjects(Column column) throws SQLException {
    String update = column.value().entry().largeObjectsAsText(StoredForm.MARKER);
    if (update != null) {
      largeObjects.add(column.needs());
      changes.add(Change.statement(Change.Phase.ALTER, update));
    }
  }

  private void judgeRoom(Column column) {
    ColumnNeeds needs = column.needs();
    ColumnShape shape = column.value().shape();
    if (!column.value().stores(needs.form())) {
      refuse(column, Weight.FATAL, "is a %s, which cannot store".formatted(shape.type()));
    } else if (largeObjects.contains(needs)) {
      reasons.add(
          Finding.of(
              needs,
              Weight.FATAL,
              "Column %s contains the numbers of large objects instead of the text of %s"
                  .formatted(needs, needs.attribute())));
    } else if (shape.room() < needs.sizeOf(0)) {
      refuse(
          column,
          column.failing(),
          "has room for %s %s, too few for".formatted(shape.room(), needs.form().unit()));
    } else if (shape.room() < needs.requiredSize() || shape.kind() == Kind.PADDED_BYTES) {
      reasons.add(
          Finding.of(needs, Weight.PROBLEM, roomOf(column) + ". Other values are refused")
              .settledByPause());
    }
  }

  private static String roomOf(Column column) {
    ColumnNeeds needs = column.needs();
    ColumnShape shape = column.value().shape();
    return "Column %s is a %s, with room for %s bytes of the plaintext of %s"
        .formatted(needs, shape.type(), needs.plaintextIn(shape.room()), needs.attribute());
  }

  private void refuse(Column column, Weight weight, String reason) {
    ColumnNeeds needs = column.needs();
    String text = "Column %s %s the ciphertexts of %s".formatted(needs, reason, needs.attribute());
    if (column.value().isBinary() && needs.form() == StoredForm.TEXT) {
      text +=
          ". If %s is stored as bytes, also annotate it with @JdbcTypeCode(SqlTypes.VARBINARY)"
              .formatted(needs.attribute());
    }
    Finding finding = Finding.of(needs, weight, text);
    reasons.add(finding.details().isEmpty() ? finding.settledByPause() : finding);
  }

  private void judgeIndex(Column column, ColumnDefinition index) {
    if (!Column.storesIndexes(index)) {
      ColumnNeeds needs = column.needs();
      SqlName name = index.entry().storedName();
      reasons.add(
          Finding.of(
              needs,
              Weight.FATAL,
              "Column %s.%s is a %s, which cannot store the %s bytes of the index of %s"
                  .formatted(
                      needs.table(),
                      name,
                      index.type(),
                      StoredForm.INDEX_SIZE,
                      needs.attribute())));
      long size =
          Math.max(
              StoredForm.INDEX_SIZE,
              ColumnDefinition.sizeFor(index.shape().plaintextBytes(), StoredForm.BYTES));
      types.put(name.text(), new NewType(name, index.shape(), false, size, List.of()));
    }
  }

  private void nameConsequences(Column column) throws SQLException {
    ColumnNeeds needs = column.needs();
    NewType type = newType(column);
    long room = column.value().shape().room();
    if (type == null) {
      if (room < ColumnDefinition.sizeFor(0, needs.form()) && needs.mapping().certainBytes() == 0) {
        table.add(
            column,
            Weight.CAVEAT,
            roomOf(column)
                + ". Other values are refused. For longer values, declare @Size(max = ...)");
      } else if (room < ColumnShape.UNLIMITED
          && needs.mapping().plaintextBytes() > needs.mapping().certainBytes()) {
        table.add(
            column,
            Weight.NOTE,
            ("As it is, the column has room for the ciphertext of %s bytes. For longer"
                    + " values, declare @Size(max = ...)")
                .formatted(needs.plaintextIn(room)));
      }
      return;
    }
    if (!type.isWidening() || largeObjects.contains(needs)) {
      table.add(
          Finding.of(
                  needs,
                  Weight.NOTE,
                  "The running version may fail on a column whose type has changed. Pause it, or"
                      + " use a second column")
              .settledByPause());
    } else if (type.size() > room && !needs.isEncrypting()) {
      table.add(
          Finding.of(
                  needs,
                  Weight.NOTE,
                  ("After step 1, the column no longer rejects values longer than %s, and has room"
                          + " for at least %s bytes of plaintext")
                      .formatted(room, needs.plaintextIn(type.size())))
              .leaving(
                  "The migration widens the column, so it will accept values longer than " + room));
    }
    table.ask(column, "its digits after the point", new FractionRules(table)::judge);
    Location stored = column.value().entry().stored();
    for (String each :
        stored == null ? List.<String>of() : table.ddl().obstaclesToAltering(stored)) {
      table.add(
          Finding.obstacle(
              needs,
              Weight.PROBLEM,
              Step.PREPARE,
              ("the database cannot alter column %s while the %s uses it. Drop that first,"
                      + " and create it again afterwards")
                  .formatted(needs, each)));
    }
  }
}
