package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.encryptcolumn.internal.EncryptedAttributes.Attribute;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.check.internal.ColumnFindings;
import dev.latchkey.fields.check.internal.ColumnNeeds;
import dev.latchkey.fields.check.internal.Finding;
import dev.latchkey.fields.check.internal.Finding.Subject;
import dev.latchkey.fields.table.internal.ColumnDefinition;
import dev.latchkey.fields.table.internal.IndexColumn;
import dev.latchkey.fields.table.internal.MappedColumn;
import dev.latchkey.reencryption.internal.catalog.ColumnShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * What must be known about a column before its attribute is deployed: the findings of startup, and
 * what only the rows and the repositories show.
 */
final class ColumnReport {

  /** What a line of the report means for the rows. */
  enum Weight {
    /** Worth knowing, but not a reason to wait. */
    NOTE,
    /** Something will fail in the application, although the rows can be encrypted. */
    PROBLEM,
    /** The rows cannot be encrypted without a loss. */
    BLOCKS
  }

  private final List<String> lines = new ArrayList<>();
  private Weight weight = Weight.NOTE;
  private boolean isCountable = true;

  private ColumnReport() {}

  /**
   * Examines a column, and adds its statements to the steps.
   *
   * @param overhead the bytes by which a ciphertext is longer than its plaintext
   */
  static ColumnReport of(RowCounter stored, int overhead, Steps steps) throws SQLException {
    Attribute attribute = stored.attribute();
    ColumnNeeds column = needs(attribute, overhead);
    ColumnReport report = new ColumnReport();
    try (Connection connection = stored.database().getConnection()) {
      ColumnDefinition live = stored.find(connection);
      List<Finding> findings = ColumnFindings.of(column, connection);
      findings.forEach(each -> report.add(each, live, steps));
      connection.setAutoCommit(false);
      RowScan rows = new RowScan(column, connection);
      if (report.isCountable && live.stores(column.form())) {
        report.checkRoom(stored, rows, live, findings, steps);
      }
      if (report.isCountable) {
        IndexReport.add(attribute.declaration(), rows, live, report, steps);
      }
      report.nameTriggers(live);
      connection.rollback();
    }
    return report.withMethods(attribute);
  }

  /** What is known without the column. */
  static ColumnReport ofMethods(Attribute attribute) {
    return new ColumnReport().withMethods(attribute);
  }

  private ColumnReport withMethods(Attribute attribute) {
    attribute.declaration().refusedMethods().forEach(each -> add(Weight.PROBLEM, each));
    return this;
  }

  /** As they are once the application encrypts. */
  private static ColumnNeeds needs(Attribute attribute, int overhead) {
    Declaration declared = attribute.declaration();
    Declaration.Index index = declared.index();
    return new ColumnNeeds(
        declared.name(),
        attribute.qualifiedTable(),
        attribute.column(),
        attribute.form(),
        overhead,
        Plaintext.ACCEPT,
        new MappedColumn.Mapping(true, declared.plaintextBytes(), attribute.isLarge()),
        List.of(attribute.id()),
        List.of(),
        index == null ? null : index.column());
  }

  private void add(Finding finding, ColumnDefinition live, Steps steps) {
    boolean needsAction = !finding.statements().isEmpty() || finding.subject() == Subject.UNIQUE;
    add(
        finding.isFatal() ? Weight.BLOCKS : needsAction ? Weight.PROBLEM : Weight.NOTE,
        finding.text());
    isCountable &= finding.subject() != Subject.LARGE_OBJECTS;
    switch (finding.subject()) {
      // the version that runs now may depend on them
      case OBSTACLE, DEFAULT -> steps.constrain.add(finding.statements());
      case TYPE, LARGE_OBJECTS -> alter(finding.statements(), live, steps);
      default -> steps.prepare.add(finding.statements());
    }
  }

  private void alter(List<String> statements, ColumnDefinition live, Steps steps) {
    steps.prepare.add(statements);
    live.effectsOfAltering().forEach(steps.prepare::note);
    if (!isCountable || !(live.shape().isText() || live.shape().isBinary())) {
      steps.prepare.note(
          "The running version may fail on a column whose type has changed. Pause it, or use a"
              + " second column.");
    }
  }

  private void checkRoom(
      RowCounter stored, RowScan rows, ColumnDefinition live, List<Finding> findings, Steps steps)
      throws SQLException {
    ColumnNeeds column = rows.column();
    if (live.shape().room() == ColumnShape.UNLIMITED) {
      return;
    }
    boolean isAltered = findings.stream().anyMatch(each -> each.subject() == Subject.TYPE);
    RowScan.TooLong tooLong = rows.tooLong(live::fits);
    if (tooLong.count() > 0) {
      add(
          Weight.BLOCKS,
          "%s will not fit into the column as it is: %s"
              .formatted(rows(tooLong.count()), named(tooLong.ids(), tooLong.count())));
      if (!isAltered) {
        alter(live.statementsToStore(column.form(), tooLong.size()), live, steps);
      }
    } else if (!isAltered && column.mapping().plaintextBytes() == 0) {
      keepCapacity(stored, rows, live, steps);
    }
  }

  /** Without a declared length, the plain column alone shows how long a text may be. */
  private void keepCapacity(RowCounter stored, RowScan rows, ColumnDefinition live, Steps steps)
      throws SQLException {
    ColumnNeeds column = rows.column();
    long room = live.shape().room();
    String capacity =
        "As it is, the column has room for the ciphertext of %s bytes"
            .formatted(column.form().longest(room) - column.overhead());
    add(Weight.NOTE, capacity);
    if (stored.attribute().type() != String.class
        || !live.shape().isText()
        || stored.count().encrypted() > 0) {
      return;
    }
    List<String> widening =
        live.statementsToStore(
            column.form(), ColumnDefinition.sizeFor(live.shape().plaintextBytes(), column.form()));
    String index = column.index();
    // the first migration adds the index, and leaves a size that a ciphertext fills exactly
    boolean isOriginal =
        index == null
            ? column.form().size(column.form().longest(room)) != room
            : new IndexColumn(column.table(), column.name(), index).isMissing(rows.connection());
    if (isOriginal) {
      add(
          Weight.PROBLEM,
          "Step 1 widens it, so that any %s characters still fit. For a smaller column, declare @Size(max = ...)"
              .formatted(room));
      alter(widening, live, steps);
    } else if (index == null && room == ColumnDefinition.sizeFor(0, column.form())) {
      add(
          Weight.NOTE,
          "Unless you have just widened it, keep its capacity of %s characters with: %s"
              .formatted(room, String.join("; ", widening)));
    }
  }

  private void nameTriggers(ColumnDefinition live) throws SQLException {
    for (String trigger : live.entry().updateTriggers()) {
      add(
          Weight.NOTE,
          ("The trigger %s fires for each row that a run updates. If it copies rows, the copies keep"
                  + " the plaintext, and later ciphertexts that Latchkey does not count")
              .formatted(trigger));
    }
  }

  static String rows(long count) {
    return count == 1 ? "1 row" : count + " rows";
  }

  /** The first few of many IDs. */
  static String named(List<String> ids, long count) {
    List<String> first = ids.subList(0, Math.min(ids.size(), RowScan.NAMED));
    return "id " + String.join(", ", first) + (count > first.size() ? ", and more" : "");
  }

  void add(Weight added, String text) {
    text.lines().forEach(line -> lines.add(line + "."));
    weight = added.compareTo(weight) > 0 ? added : weight;
  }

  List<String> lines() {
    return lines;
  }

  Weight weight() {
    return weight;
  }

  /** False if the column has only the numbers of its values. */
  boolean isCountable() {
    return isCountable;
  }
}
