package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.encryptcolumn.internal.ColumnReport.Weight;
import dev.latchkey.fields.table.internal.ColumnDefinition;
import dev.latchkey.fields.table.internal.IndexColumn;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.Queries;
import dev.latchkey.reencryption.internal.catalog.Relation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Adds to a report what the blind index of a column needs, so that it is unique as the value is.
 */
record IndexReport(
    Declaration.Index declared, IndexColumn index, RowScan rows, ColumnReport report, Steps steps) {

  private static final String BUILDS =
      "Creating an index may block writes to the table until it is built.";

  static void add(
      Declaration attribute, RowScan rows, ColumnDefinition live, ColumnReport report, Steps steps)
      throws SQLException {
    Declaration.Index declared = attribute.index();
    if (declared != null) {
      IndexColumn index =
          new IndexColumn(rows.column().table(), rows.column().name(), declared.column());
      new IndexReport(declared, index, rows, report, steps).check(attribute.isUnique(), live);
    }
  }

  private void check(boolean isDeclaredUnique, ColumnDefinition live) throws SQLException {
    Connection connection = rows.connection();
    boolean isMissing = index.isMissing(connection);
    if (isMissing) {
      report.add(Weight.BLOCKS, "Column %s for the blind index is missing".formatted(index));
      steps.prepare.note(BUILDS);
      steps.prepare.add(index.statementsToAdd(connection));
    }
    Relation table = live.entry().origin();
    List<TableKey> all = table == null ? List.of() : TableKey.of(table, connection);
    List<TableKey> keys = all.stream().filter(key -> key.covers(index.value())).toList();
    boolean isText = live.shape().isText() && rows.column().form() == StoredForm.TEXT;
    if (isText
        && !declared.foldsCase()
        && (index.valueIgnoresCase(connection)
            || keys.stream().anyMatch(key -> key.computesWith(index.value())))) {
      report.add(
          Weight.NOTE,
          "The database ignores the case of the values, and the blind index does not. To"
              + " keep ignoring case, set normalization = CASE_FOLD");
    }
    boolean isCovered = all.stream().anyMatch(key -> key.covers(index.name()));
    if (keys.isEmpty() && !isCovered && isDeclaredUnique) {
      keys = List.of(new TableKey(List.of(index.value()), null));
    } else if (keys.isEmpty()
        && !isCovered
        && live.entry().unresolved() == null
        && live.entry().isUnique()) {
      report.add(
          Weight.BLOCKS,
          "A unique index covers an expression of the column. Create a matching unique index on %s in step 3"
              .formatted(index.name()));
    }
    for (TableKey key : keys) {
      TableKey moved = key.replacing(index.value(), index.name());
      if (all.stream().noneMatch(moved::hasPartsOf)) {
        constrain(key, moved);
      }
    }
    if (isMissing || lacksIndexes(connection)) {
      steps.awaitIndexes();
      if (!isMissing) {
        report.add(
            Weight.BLOCKS,
            "Some rows have no blind index, without which searches fail once they are encrypted."
                + " Request reencrypt at the application's rotation endpoint");
      }
    }
  }

  private void constrain(TableKey key, TableKey moved) throws SQLException {
    report.add(
        Weight.BLOCKS,
        "Column %s needs a unique index, since ciphertexts of equal values differ"
            .formatted(index));
    steps.constrain.note(BUILDS);
    steps.constrain.note(
        "The unique constraint on the value stays. To return to a version without Latchkey, drop"
            + " the new index.");
    steps.constrain.add(List.of(index.statementToMakeUnique(moved.parts(), moved.filter())));
    List<List<String>> groups =
        rows.column().form() == StoredForm.TEXT
            ? rows.duplicates(key, declared.normalization())
            : List.of();
    if (!groups.isEmpty()) {
      report.add(
          Weight.BLOCKS,
          "%s become duplicates with the normalization %s. Change them before step 3: %s"
              .formatted(
                  ColumnReport.rows(groups.stream().mapToLong(List::size).sum()),
                  declared.normalization(),
                  ColumnReport.named(
                      groups.stream().limit(RowScan.NAMED).map(IndexReport::equal).toList(),
                      groups.size())));
    }
  }

  private static String equal(List<String> ids) {
    return String.join(" = ", ids.subList(0, Math.min(ids.size(), RowScan.NAMED)));
  }

  private boolean lacksIndexes(Connection connection) throws SQLException {
    return !"0"
        .equals(
            new Queries(connection)
                .text(
                    "select count(%s) from %s where %s is null"
                        .formatted(index.value(), index.table(), index.name())));
  }
}
