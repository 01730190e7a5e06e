package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.Dialect.Check;
import dev.latchkey.sql.internal.dialect.Questions;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Judges the check constraints of one column, by letting the database test ciphertexts. */
final class CheckRules {

  private static final int LONGEST_EXAMPLE = 10_000;

  private enum Answer {
    ACCEPTS,
    REJECTS_SOME,
    REJECTS_ALL,
    UNKNOWN
  }

  private final Examination table;
  private final List<Finding> needingNewType = new ArrayList<>();
  private final List<String> keptInType = new ArrayList<>();

  CheckRules(Examination table) {
    this.table = table;
  }

  /** The findings for checks that are a part of the column's type, and go only with that type. */
  List<Finding> needingNewType() {
    return needingNewType;
  }

  /** The conditions of the other checks in its type. */
  List<String> keptInType() {
    return keptInType;
  }

  void judge(Column column) throws SQLException {
    for (Check check : column.value().entry().checks()) {
      Answer answer = answer(column, check);
      if (answer == Answer.REJECTS_ALL || answer == Answer.REJECTS_SOME) {
        drop(column, check, answer);
      } else {
        keep(column, check, answer);
      }
    }
  }

  private void drop(Column column, Check check, Answer answer) {
    ColumnNeeds needs = column.needs();
    boolean keepsType = column.value().stores(needs.form());
    Weight weight = answer == Answer.REJECTS_ALL ? column.failing() : Weight.PROBLEM;
    Finding finding =
        Finding.of(
            needs,
            keepsType ? weight : Weight.FATAL,
            ("Column %s has a check constraint that rejects ciphertexts of %s: %s. Without"
                    + " it, the database no longer checks the values, so validate them in the"
                    + " application")
                .formatted(needs, needs.attribute(), check.name()));
    if (check.drop().isEmpty()) {
      needingNewType.add(finding);
    } else {
      table.add(finding.droppedIn(keepsType ? Step.CONSTRAIN : Step.PREPARE, check.drop()));
    }
  }

  private void keep(Column column, Check check, Answer answer) throws SQLException {
    if (check.drop().isEmpty()) {
      keptInType.add(check.condition());
    }
    boolean knowsCiphertexts =
        Sql.read(check.condition()).stream().flatMap(Sql::all).anyMatch(Token::isMarker);
    if (knowsCiphertexts || !CatalogExpressions.reads(check.condition(), column.name())) {
      return;
    }
    if (column.needs().isEncrypting() && column.value().stores(column.needs().form())) {
      boolean rejectsShortValues =
          answer == Answer.ACCEPTS
              && column.needs().mapping().certainBytes() == 0
              && test(column, check, ColumnDefinition.sizeFor(0, column.needs().form()))
                  == Answer.REJECTS_ALL;
      table.add(
          column,
          rejectsShortValues ? Weight.CAVEAT : Weight.NOTE,
          "The check constraint %s of %s sees ciphertexts, which are longer than the values, so it may reject a valid value. Validate the values in the application instead"
              .formatted(check.name(), column.needs().table()));
    } else if (answer == Answer.UNKNOWN) {
      Step step = column.value().stores(column.needs().form()) ? Step.CONSTRAIN : Step.PREPARE;
      table.add(
          Finding.obstacle(
              column.needs(),
              Weight.PROBLEM,
              step,
              ("it is unknown whether the check constraint %s accepts the ciphertexts of %s,"
                      + " whose values it can no longer check. Drop it, or let it test that column"
                      + " only for null")
                  .formatted(check.name(), column.needs())));
    } else {
      table.add(
          column,
          Weight.NOTE,
          ("The check constraint %s accepts ciphertexts, so it no longer checks the values."
                  + " Validate them in the application")
              .formatted(check.name()));
    }
  }

  private Answer answer(Column column, Check check) throws SQLException {
    ColumnNeeds needs = column.needs();
    if (!CatalogExpressions.reads(check.condition(), column.name())) {
      return Answer.ACCEPTS;
    }
    if (check.hasOtherColumns()) {
      return Answer.UNKNOWN;
    }
    if (!column.value().stores(needs.form())) {
      return Answer.REJECTS_ALL;
    }
    if (needs.form() == StoredForm.BYTES) {
      return Answer.UNKNOWN;
    }
    Set<Answer> answers = new HashSet<>();
    for (long size :
        List.of(
            needs.sizeOf(0),
            Math.min(ColumnDefinition.sizeFor(0, needs.form()), needs.requiredSize()),
            needs.requiredSize())) {
      answers.add(test(column, check, size));
    }
    if (answers.size() == 1) {
      return answers.iterator().next();
    }
    return answers.contains(Answer.REJECTS_ALL) ? Answer.REJECTS_SOME : Answer.UNKNOWN;
  }

  /** The example is a literal, since the type of a parameter depends on the driver's settings. */
  private Answer test(Column column, Check check, long size) throws SQLException {
    int characters = (int) Math.min(size, LONGEST_EXAMPLE) - StoredForm.MARKER.length();
    String sql =
        "select case when not (%s) then 1 else 0 end from (select concat('%s', '%s') as %s) ciphertext"
            .formatted(
                check.condition(),
                StoredForm.MARKER,
                "AZ9+k/".repeat(characters).substring(0, characters),
                column.needs().name());
    Questions questions = new Questions(table.connection());
    return questions
        .ask(
            "the check",
            () -> {
              try (Statement query = table.connection().createStatement();
                  ResultSet row = query.executeQuery(sql)) {
                return (row.next() && row.getInt(1) == 1) || query.getWarnings() != null
                    ? Answer.REJECTS_ALL
                    : Answer.ACCEPTS;
              }
            })
        // a data exception: it compares the text with a number, for example
        .orElseGet(() -> questions.hasFailedWith("22") ? Answer.REJECTS_ALL : Answer.UNKNOWN);
  }
}
