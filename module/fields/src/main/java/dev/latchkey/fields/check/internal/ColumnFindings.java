package dev.latchkey.fields.check.internal;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.check.internal.Finding.Subject;
import dev.latchkey.fields.table.internal.ColumnDefinition;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.BlindSpot;
import dev.latchkey.reencryption.internal.catalog.ColumnShape;
import dev.latchkey.reencryption.internal.catalog.ColumnShape.Kind;
import dev.latchkey.reencryption.internal.catalog.ForeignKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the definition of a column with what its attribute needs, for startup and commands. */
public final class ColumnFindings {

  private interface Check {
    void run() throws SQLException;
  }

  private final ColumnFacts facts;
  private final ColumnNeeds column;
  private final Connection connection;
  private final Questions questions;
  private final List<Finding> findings = new ArrayList<>();

  private ColumnFindings(ColumnFacts facts, Connection connection) throws SQLException {
    this.facts = facts;
    this.column = facts.column();
    this.connection = connection;
    this.questions = new Questions(connection);
  }

  /** Examines a column. A check that fails is a finding, and the other checks still run. */
  public static List<Finding> of(ColumnNeeds column, Connection connection) throws SQLException {
    return of(new ColumnSurvey(column, connection).read(), connection);
  }

  static List<Finding> of(ColumnFacts facts, Connection connection) throws SQLException {
    return new ColumnFindings(facts, connection).all();
  }

  private List<Finding> all() throws SQLException {
    facts.destroying().forEach(each -> add(column.name(), each));
    ColumnDefinition live = find(column.name()).orElse(null);
    if (live != null) { // else the sample warns
      check("its foreign keys", () -> checkForeignKeys(column.name(), live));
      check("its unique keys", () -> checkUniqueness(live));
      check("the database objects that use it", () -> checkUsers(live));
      check("its values", () -> checkType(live));
      checkDefault(live);
    }
    String index = column.index();
    ColumnDefinition indexes = index == null ? null : find(index).orElse(null);
    if (index != null && indexes != null) {
      check("its index", () -> checkIndex(index, indexes));
    }
    if (!questions.failures().isEmpty()) {
      warn(
          Subject.UNKNOWN,
          "Column %s is not fully checked. Latchkey cannot read %s"
              .formatted(column, questions.failures()));
    }
    return List.copyOf(findings);
  }

  private Optional<ColumnDefinition> find(String name) throws SQLException {
    return questions.ask(
        "its definition",
        () -> ColumnDefinition.find(connection, column.table(), name).orElse(null));
  }

  private void check(String subject, Check check) throws SQLException {
    Optional<Boolean> unused =
        questions.ask(
            subject,
            () -> {
              check.run();
              return true;
            });
  }

  private void checkForeignKeys(String name, ColumnDefinition live) throws SQLException {
    for (ForeignKey key : live.entry().foreignKeys()) {
      if (!key.cascades()) {
        add(name, new Obstacle("a foreign key that refers to it", key.drop()));
      }
    }
  }

  private void add(String name, Obstacle obstacle) {
    findings.add(
        new Finding(
            Subject.OBSTACLE,
            isEncrypting() || !name.equals(column.name()),
            "Column %s.%s has %s, which does not work with the ciphertexts of %s"
                .formatted(column.table(), name, obstacle.what(), column.attribute()),
            List.of(obstacle.drop())));
  }

  /** The constraint is needed while rows are plaintext, and harmless once the index has one. */
  private void checkUniqueness(ColumnDefinition live) throws SQLException {
    BlindSpot unresolved = live.entry().unresolved();
    if (unresolved != null) {
      warn(
          Subject.UNKNOWN,
          "The keys and triggers of column %s are not checked: %s"
              .formatted(column, unresolved.cause()));
    } else if (live.entry().isUnique() && !isUniqueByIndex()) {
      warn(
          Subject.UNIQUE,
          ("Column %s has a unique constraint, which does not notice equal values once they are"
                  + " encrypted. Move it to the column of a blind index for %s")
              .formatted(column, column.attribute()));
    }
  }

  private boolean isUniqueByIndex() throws SQLException {
    String index = column.index();
    if (index == null || column.plaintext() != Plaintext.REFUSE) {
      return index != null;
    }
    Optional<ColumnDefinition> indexes = ColumnDefinition.find(connection, column.table(), index);
    return indexes.isPresent() && indexes.get().entry().isUnique();
  }

  /** The database sees only ciphertexts, which differ for equal values. No data is lost by that. */
  private void checkUsers(ColumnDefinition live) throws SQLException {
    List<String> users = new ArrayList<>();
    live.entry().derivedColumns().forEach(name -> users.add("the generated column " + name));
    users.addAll(facts.assigning());
    if (live.entry().foreignKeys().stream().anyMatch(ForeignKey::cascades)) {
      users.add("a foreign key that copies it");
    }
    if (!users.isEmpty()) {
      warn(
          Subject.MEANING,
          "Column %s is used by %s. The database sees the ciphertexts of %s, not its values"
              .formatted(column, String.join(" and ", users), column.attribute()));
    }
  }

  private void checkType(ColumnDefinition live) throws SQLException {
    StoredForm form = column.form();
    ColumnShape shape = live.shape();
    long shortest = column.sizeOf(0);
    long needed = ColumnDefinition.sizeFor(column.mapping().plaintextBytes(), form);
    List<String> largeObjects =
        column.mapping().wasLargeObject() ? live.largeObjectsAsText() : List.of();
    if (!live.stores(form)) {
      refuse("is a %s, which cannot store".formatted(shape.type()), true, live, needed);
    } else if (shape.room() < shortest) {
      String reason = "has room for %s %s, too few for".formatted(shape.room(), form.unit());
      refuse(reason, isEncrypting(), live, needed);
    } else if (!largeObjects.isEmpty()) {
      findings.add(
          new Finding(
              Subject.LARGE_OBJECTS,
              true,
              "Column %s contains the numbers of large objects instead of the text of %s"
                  .formatted(column, column.attribute()),
              largeObjects));
    } else if (form == StoredForm.TEXT && live.rejects(shortest) && live.rejects(needed)) {
      refuse("has a check constraint that rejects", isEncrypting(), live, needed);
    } else if (shape.room() < needed || shape.kind() == Kind.PADDED_BYTES) {
      findings.add(
          new Finding(
              Subject.TYPE,
              false,
              ("Column %s is a %s, with room for %s bytes of the plaintext of %s. Other values are"
                      + " refused")
                  .formatted(
                      column,
                      shape.type(),
                      form.longest(shape.room()) - column.overhead(),
                      column.attribute()),
              live.statementsToStore(form, needed)));
    }
  }

  private void refuse(String reason, boolean isFatal, ColumnDefinition live, long needed)
      throws SQLException {
    String text =
        "Column %s %s the ciphertexts of %s".formatted(column, reason, column.attribute());
    if (live.isBinary() && column.form() == StoredForm.TEXT) {
      text +=
          "%nIf %s is stored as bytes, also annotate it with @JdbcTypeCode(SqlTypes.VARBINARY)"
              .formatted(column.attribute());
    }
    findings.add(
        new Finding(
            live.shape().kind() == Kind.LARGE_OBJECT ? Subject.LARGE_OBJECTS : Subject.TYPE,
            isFatal,
            text,
            live.statementsToStore(column.form(), needed)));
  }

  private void checkDefault(ColumnDefinition live) {
    if (!facts.dropDefault().isEmpty() && live.stores(column.form())) {
      findings.add(
          new Finding(
              Subject.DEFAULT,
              false,
              "Column %s has a default, which is not encrypted. Initialize %s in its class instead"
                  .formatted(column, column.attribute()),
              facts.dropDefault()));
    }
  }

  private void checkIndex(String name, ColumnDefinition index) throws SQLException {
    if (!index.stores(StoredForm.BYTES) || !index.shape().fits(StoredForm.INDEX_SIZE)) {
      findings.add(
          new Finding(
              Subject.INDEX,
              true,
              "Column %s.%s is a %s, which cannot store the %s bytes of the index of %s"
                  .formatted(
                      column.table(),
                      name,
                      index.type(),
                      StoredForm.INDEX_SIZE,
                      column.attribute()),
              index.statementsToStore(StoredForm.BYTES, StoredForm.INDEX_SIZE)));
    }
    checkForeignKeys(name, index);
    new ColumnSurvey(column.ofIndex(name), connection)
        .read()
        .destroying()
        .forEach(each -> add(name, each));
  }

  /** While the application writes plaintext, it has time to alter the column. */
  private boolean isEncrypting() {
    return column.plaintext() != Plaintext.WRITE;
  }

  private void warn(Subject subject, String text) {
    findings.add(new Finding(subject, false, text, List.of()));
  }
}
