package dev.latchkey.fields.internal.schema;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.ForeignKey;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.Trigger;
import dev.latchkey.sql.internal.catalog.Trigger.Effect;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.NewType;
import java.sql.SQLException;
import java.util.List;

/** Judges the triggers, foreign keys, default, generated columns and views of a column. */
record DependentRules(Examination table, TypeRules types) {

  void judge(Column column) throws SQLException {
    CatalogEntry entry = column.value().entry();
    BlindSpot unresolved = entry.unresolved();
    if (unresolved != null) {
      table.add(
          column,
          Weight.CAVEAT,
          "The keys and triggers of column %s are not checked: %s"
              .formatted(column.needs(), unresolved.cause()));
    }
    table.ask(column, "its triggers", this::judgeTriggers);
    table.ask(column, "its foreign keys", this::judgeForeignKeys);
    table.ask(column, "its default", this::judgeDefault);
    for (ColumnDefinition index : column.indexColumns()) {
      table.ask(column, "its index", it -> judgeIndex(it, index));
    }
    table.ask(column, "its generated columns", this::judgeGenerated);
    table.indexes().forEach(index -> judgeDatabaseIndex(column, index));
    if (!column.needs().isEncrypting()) { // searching the views is worth it only before a rollout
      entry.readers().forEach(name -> sees(column, Weight.NOTE, "the " + name, ""));
    }
  }

  private void judgeGenerated(Column column) throws SQLException {
    CatalogEntry entry = column.value().entry();
    for (String name : entry.derivedColumns()) {
      boolean isNarrow =
          entry.generatedColumns().stream()
                  .anyMatch(
                      it ->
                          it.name().equals(name)
                              && CatalogExpressions.reads(it.expression(), column.name()))
              && ColumnDefinition.find(
                      table.connection(), entry.storedTable().text(), table.ddl().quoted(name))
                  .filter(it -> it.shape().isText() && !it.fits(column.needs().requiredSize()))
                  .isPresent();
      sees(
          column,
          isNarrow ? Weight.PROBLEM : Weight.CAVEAT,
          "the generated column " + name,
          isNarrow
              ? ". A save fails if the result is longer than that column, so drop it after step 3"
              : "");
    }
  }

  private void judgeDatabaseIndex(Column column, TableIndex index) {
    ColumnNeeds needs = column.needs();
    boolean isWhole =
        index.options().method().isEmpty()
            && index.parts().stream()
                .anyMatch(part -> column.name().equalsIgnoreCase(part.column()));
    long widest = table.ddl().widestIndexed();
    if (isWhole && needs.size() > widest) {
      table.add(
          Finding.of(
                  needs,
                  Weight.CAVEAT,
                  ("Column %s no longer takes values of more than %s bytes while it has a database"
                          + " index such as %s. After step 5, drop only the indexes on this column:"
                          + " that name may then belong to its blind index")
                      .formatted(needs, needs.plaintextIn(widest), index.name()))
              .leaving(
                  "Its database index limits values to %s bytes"
                      .formatted(needs.plaintextIn(widest))));
    } else if (!isWhole
        && index.covers(column.name())
        && !index.isUnique()
        && !IndexNames.isOfPlaintext(index)
        && !IndexNames.isOfLowerCase(index)) {
      sees(
          column,
          Weight.CAVEAT,
          "the index " + index.name(),
          ". Drop that index before step 4 if it parses them, and otherwise after step 5");
    }
  }

  private void judgeTriggers(Column column) throws SQLException {
    CatalogEntry entry = column.value().entry();
    entry
        .triggers()
        .forEach(
            (trigger, effect) -> {
              if (effect == Effect.COMPUTES) {
                table.add(
                    unsuitable(column, column.needs().name(), column.failing(), what(trigger))
                        .droppedIn(Step.CONSTRAIN, trigger.drop()));
              } else if (effect != Effect.UNKNOWN) {
                sees(column, Weight.CAVEAT, "the trigger " + trigger.name(), "");
              }
            });
  }

  private void judgeForeignKeys(Column column) throws SQLException {
    NewType type = types.newType(column);
    boolean preventsAltering = type != null && !table.ddl().keepsForeignKeys(type);
    for (ForeignKey key : column.value().entry().foreignKeys()) {
      if (!key.isIncoming() || !key.cascades()) {
        // the column may be a copy of ciphertexts that the application does not write
        Weight weight = key.isIncoming() ? column.failing() : Weight.BLOCKS;
        table.add(
            dropping(
                key,
                unsuitable(column, column.needs().name(), weight, what(key)),
                preventsAltering ? Step.PREPARE : Step.CONSTRAIN));
        continue;
      }
      sees(
          column,
          Weight.CAVEAT,
          "a foreign key that copies it, " + key.name(),
          ". The column of %s needs room for them too".formatted(key.table()));
      if (preventsAltering) {
        table.add(
            Finding.obstacle(
                column.needs(),
                Weight.PROBLEM,
                Step.PREPARE,
                ("the database cannot alter column %s while the foreign key %s uses it. Let"
                        + " %s refer to the primary key instead. The foreign key has %s")
                    .formatted(column.needs(), key.name(), key.table(), actions(key))));
      }
    }
  }

  /** The migration names the actions too, since its reviewer may not see the report. */
  private Finding dropping(ForeignKey key, Finding cause, Step step) {
    String sql = table.ddl().dropForeignKey(key);
    if (key.actions().isEmpty()) {
      return cause.droppedIn(step, sql);
    }
    String text =
        "%s, or its %s: the rows of %s stay as they are. Let the application delete or change them, or let them refer to the primary key"
            .formatted(cause.text(), actions(key), key.table());
    String effect =
        "Without the foreign key %s, its %s no longer applies to the rows of %s."
            .formatted(key.name(), actions(key), key.table());
    return Finding.of(cause.column(), cause.weight(), text)
        .correctedIn(
            step, List.of(Change.statement(Change.Phase.CLEAR, sql).withEffects(List.of(effect))));
  }

  private static String actions(ForeignKey key) {
    return String.join(" and ", key.actions());
  }

  private void judgeDefault(Column column) throws SQLException {
    ColumnNeeds needs = column.needs();
    if (column.value().shape().hasDefault()) {
      Finding finding =
          Finding.of(
              needs,
              Weight.PROBLEM,
              ("Column %s has a default, which is not encrypted and will no longer apply."
                      + " Initialize %s in its class instead")
                  .formatted(needs, needs.attribute()));
      table.add(
          column.value().stores(needs.form())
              ? finding.droppedIn(Step.CONSTRAIN, types.dropDefault(column))
              : Finding.of(
                  needs,
                  Weight.PROBLEM,
                  finding.text()
                      + ". Do that in the running version, since the default goes with the type, in step 1"));
    }
  }

  /** Indexes are written in every mode, so these findings cannot wait. */
  private void judgeIndex(Column column, ColumnDefinition index) throws SQLException {
    String name = index.entry().storedName().text();
    for (ForeignKey key : index.entry().foreignKeys()) {
      if (key.isIncoming() && !key.cascades()) {
        table.add(dropping(key, unsuitable(column, name, Weight.FATAL, what(key)), Step.PREPARE));
      }
    }
    index
        .entry()
        .triggers()
        .forEach(
            (trigger, effect) -> {
              if (effect == Effect.COMPUTES) {
                table.add(
                    unsuitable(column, name, Weight.FATAL, what(trigger))
                        .droppedIn(Step.PREPARE, trigger.drop()));
              }
            });
  }

  private static String what(Trigger trigger) {
    return "a trigger %s that changes it".formatted(trigger.name());
  }

  private static String what(ForeignKey key) {
    return "a foreign key that refers to %s, %s"
        .formatted(key.isIncoming() ? "it" : "another column", key.name());
  }

  private static Finding unsuitable(Column column, String name, Weight weight, String what) {
    ColumnNeeds needs = column.needs();
    return Finding.of(
        needs,
        weight,
        ("Column %s.%s has %s, which does not work with the ciphertexts of %s. Once it is"
                + " dropped, the database no longer applies that rule")
            .formatted(needs.table(), name, what, needs.attribute()));
  }

  private void sees(Column column, Weight weight, String user, String advice) {
    table.add(
        column,
        weight,
        "Column %s is used by %s. The database sees the ciphertexts of %s, not its values%s"
            .formatted(column.needs(), user, column.needs().attribute(), advice));
  }
}
