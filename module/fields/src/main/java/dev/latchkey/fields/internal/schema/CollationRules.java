package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.Questions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names the texts that are equal for the database, but have different blind indexes. */
record CollationRules(Examination table, TableJudge.EmptyIndexes empty) {

  void judge(Column column) throws SQLException {
    ColumnNeeds needs = column.needs();
    ColumnNeeds.Index index = needs.index();
    if (index == null || !index.isOfText() || !column.value().shape().isText()) {
      return;
    }
    List<String> ignored = new ArrayList<>();
    // the question fails if the character set has no accents
    if (new Questions(table.connection())
        .ask("accents", () -> isEqual(needs, "e", "é"))
        .orElse(false)) {
      ignored.add("accents");
    }
    if (isEqual(needs, "a", "a ")) {
      ignored.add("trailing spaces");
    }
    boolean differsInCase = !index.foldsCase() && judgeCase(column, index);
    if (!ignored.isEmpty()) {
      table.add(
          column,
          differsInCase ? Weight.CAVEAT : Weight.NOTE,
          "Column %s ignores %s, but searches and unique constraints on its blind index do not. To keep ignoring them, normalize the values in the application"
              .formatted(needs, String.join(" and ", ignored)));
    }
  }

  /**
   * Returns whether the database ignores case against the team's intention. Until the index exists,
   * its normalization is free to choose. A key that ignores case on purpose weighs more.
   */
  private boolean judgeCase(Column column, ColumnNeeds.Index index) throws SQLException {
    ColumnNeeds needs = column.needs();
    boolean isUndecided = !index.statesNormalization() && isEqual(needs, "a", "A");
    if (isUndecided && isNew(column)) {
      table.add(
          Finding.obstacle(
              needs,
              Weight.BLOCKS,
              Step.PREPARE,
              difference("collation", column, index)
                  + ". To distinguish case instead, state the normalization UNICODE"));
      return true;
    }
    KeyTranslation translation = KeyTranslation.of(table);
    Optional<TableIndex> key =
        table.indexes().stream()
            .filter(each -> each.isUnique() || IndexNames.isOfPlaintext(each))
            .filter(
                each ->
                    translation.applies(
                        each, column, "lower", "upper", "lcase", "ucase", "casefold", "citext"))
            .findFirst();
    if (key.isPresent()) {
      String text = difference("key " + key.get().name(), column, index);
      table.add(
          key.get().isUnique()
              ? Finding.obstacle(needs, Weight.PROBLEM, Step.CONSTRAIN, text)
              : Finding.of(needs, Weight.PROBLEM, text));
      return true;
    }
    if (isUndecided) {
      table.add(column, Weight.CAVEAT, difference("collation", column, index));
    }
    return isUndecided;
  }

  /** Returns whether no stored index depends on the normalization yet. */
  private boolean isNew(Column column) throws SQLException {
    return column.index() == null || empty.includes(column.needs());
  }

  private String difference(String cause, Column column, ColumnNeeds.Index index)
      throws SQLException {
    return ("The %s of column %s ignores case, but the index of %s does not: a search for A@x"
            + " no longer finds a@x, and a unique constraint admits both. %s")
        .formatted(cause, column.needs(), column.needs().attribute(), toFoldCase(column, index));
  }

  /**
   * Returns the advice for making an index ignore case. All attributes of an index keyset have the
   * same normalization.
   */
  private String toFoldCase(Column column, ColumnNeeds.Index index) throws SQLException {
    return isNew(column)
        ? ("To keep ignoring case, set normalization = CASE_FOLD in @BlindIndex before you deploy."
                + " If other attributes use keyset %s without it, give this index a keyset of its own")
            .formatted(index.keyset())
        : """
          To ignore case, set normalization = CASE_FOLD and formerly = %1$s in each @BlindIndex of \
          keyset %2$s. Once all instances have that, run reencrypt for keyset %2$s, and remove \
          formerly when the run is complete. If a column is unique, pause its writes from the \
          deployment until then"""
            .formatted(index.normalization(), index.keyset());
  }

  private boolean isEqual(ColumnNeeds column, String one, String other) throws SQLException {
    return Dialects.of(table.connection())
        .comparesAsEqual(SqlName.of(column.table()), SqlName.of(column.name()), one, other);
  }
}
