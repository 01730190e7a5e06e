package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.fields.internal.value.PlaintextSpellings;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.Script;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The remaining work in one table and its history, as the catalog and the rows show it. */
final class TablePlan {

  private final Map<AttributeDescription, Position> columns = new LinkedHashMap<>();
  private final List<Verdict> verdicts = new ArrayList<>();
  private final Set<Step> heldBack = EnumSet.noneOf(Step.class);
  private final List<Change> rewrites = new ArrayList<>();
  private final boolean hasPause;
  private Script leftovers = Script.EMPTY;
  private boolean awaitsIndexes;
  private boolean hasPlainHistory;

  TablePlan(boolean hasPause) {
    this.hasPause = hasPause;
  }

  void put(Position column) {
    columns.put(column.attribute(), column);
  }

  Collection<Position> columns() {
    return columns.values();
  }

  Optional<Position> position(AttributeDescription attribute) {
    return Optional.ofNullable(columns.get(attribute));
  }

  void add(Verdict verdict) {
    verdicts.add(verdict);
  }

  Stream<Verdict> verdicts() {
    return verdicts.stream();
  }

  /** Notes that the statements of a step would fail or do harm now. */
  void holdBack(Step step) {
    heldBack.add(step);
  }

  boolean isHeldBack(Step step) {
    return heldBack.contains(step) || (step == Step.CONSTRAIN && awaitsIndexes);
  }

  /** Whether a step waits for anything but the blind indexes. */
  boolean hasObstacle() {
    return !heldBack.isEmpty();
  }

  /** Notes that blind indexes are missing or stale. */
  void awaitIndexes() {
    awaitsIndexes = true;
  }

  void notePlainHistory() {
    hasPlainHistory = true;
  }

  /** Adds the table or its history to the last step. */
  void rewrite(String table, Ddl ddl) {
    rewrites.addAll(ddl.rewrite(SqlName.of(table)));
  }

  List<Change> rewrites() {
    return rewrites;
  }

  void offerToDrop(Verdict unneeded) {
    leftovers =
        new Script(unneeded.texts().stream().map(each -> each + ".").toList(), List.of(), false)
            .then(unneeded.script());
  }

  /**
   * Drops the indexes that nothing needs. Empty until every row has its ciphertext and its index.
   */
  Script leftovers() {
    return awaitsIndexes || before(Stage.ENCRYPT).findAny().isPresent() ? Script.EMPTY : leftovers;
  }

  Script script(Step step, boolean isConcurrent) {
    return verdicts.stream()
        .map(
            each ->
                isConcurrent
                    ? each.ddl().concurrentScript(each.changes(step))
                    : each.ddl().script(each.changes(step)))
        .reduce(Script.EMPTY, Script::then);
  }

  /** Whether a deployment separates its statements. Otherwise, they can all run now. */
  boolean isInSteps() {
    return before(Stage.CONSTRAIN).findAny().isPresent() || gettingNext().findAny().isPresent();
  }

  /** The columns that have yet to complete a step. */
  Stream<Position> before(Stage stage) {
    return columns().stream().filter(each -> !due(each).isAfter(stage));
  }

  /** The encrypted columns whose rows get a blind index, which has no column yet. */
  Stream<ColumnNeeds> gettingIndex() {
    return verdicts.stream()
        .flatMap(each -> each.withoutIndex().stream())
        .filter(each -> columns().stream().anyMatch(it -> it.counts().total() > 0));
  }

  /** The blind indexes of the encrypted columns that have statements. */
  Stream<ColumnNeeds.Index> alteredIndexes() {
    return scripted()
        .map(Finding::column)
        .filter(ColumnNeeds::isEncrypting)
        .flatMap(each -> Stream.ofNullable(each.index()));
  }

  /** The columns whose old rows neither a unique key nor a write finds until they are encrypted. */
  Stream<Position> uniqueAfterRun() {
    boolean lacksIndexes = isInSteps() ? hasPause : awaitsIndexes;
    return before(Stage.ENCRYPT)
        .filter(each -> lacksIndexes && isUnique(each) && !isSearched(each));
  }

  /** Returns whether the application can search the plaintext rows for a duplicate. */
  private boolean isSearched(Position column) {
    return verdicts()
            .flatMap(each -> Stream.ofNullable(each.rules()).flatMap(List::stream))
            .filter(rule -> rule.values().contains(column.attribute().column()))
            .allMatch(
                rule ->
                    rule.isDecidable()
                        && columns.keySet().stream()
                            .filter(each -> rule.values().contains(each.column()))
                            .allMatch(TablePlan::hasCertainPlaintext))
        && hasCertainPlaintext(column.attribute());
  }

  private static boolean hasCertainPlaintext(AttributeDescription attribute) {
    return attribute.encryption().converter() == null
        && PlaintextSpellings.of(attribute.type(), attribute.form()) != null;
  }

  private boolean isUnique(Position column) {
    return verdicts()
        .flatMap(each -> each.unique().stream())
        .anyMatch(each -> each.name().equals(column.attribute().column()));
  }

  /** The columns that need a deployment only for their next column. */
  Stream<Position> deployingNext() {
    return gettingNext()
        .filter(each -> due(each).isAfter(Stage.WRITE))
        .filter(each -> needs(Step.PREPARE) || awaitsIndexes || each.counts().total() == 0);
  }

  private Stream<Position> gettingNext() {
    return columns().stream()
        .filter(
            column ->
                scripted()
                    .anyMatch(
                        each ->
                            each.isOfNextColumn()
                                && each.column().name().equals(column.attribute().column())));
  }

  /**
   * A column with ciphertexts never returns to WRITE: other instances may refuse what it would
   * store.
   */
  private Stage due(Position column) {
    if (column.isEncrypting()) {
      if (column.counts().plain() > 0 || hasPlainHistory || column.mode() == Plaintext.WRITE) {
        return Stage.ENCRYPT;
      }
      return column.mode() == Plaintext.ACCEPT ? Stage.REFUSE : Stage.CLEAN_UP;
    }
    if (needs(Step.PREPARE)) {
      return Stage.PREPARE;
    }
    if (!hasPause && !wasAlteredInPause(column) && needsWriteMode(column)) {
      return Stage.WRITE;
    }
    return needs(Step.CONSTRAIN) ? Stage.CONSTRAIN : Stage.ENCRYPT;
  }

  /** Whether step 2 is due in a table that would look the same after a pause. */
  boolean mayHaveHadPause() {
    return !needs(Step.PREPARE)
        && !needs(Step.CONSTRAIN)
        && before(Stage.WRITE).findAny().isPresent();
  }

  /** Whether a column goes to ACCEPT without WRITE, so that no older version may run. */
  boolean skipsWriteMode() {
    return columns().stream()
        .filter(each -> !each.isEncrypting())
        .anyMatch(each -> hasPause || (due(each) == Stage.ENCRYPT && needsWriteMode(each)));
  }

  /** Whether only the mode suggests a pause: the table would look the same after step 1. */
  boolean mayBeRolling() {
    return !hasPause && skipsWriteMode() && !hasMovedKey();
  }

  private boolean hasMovedKey() {
    return columns().stream().anyMatch(each -> !each.isEncrypting() && isUnique(each));
  }

  /** No statement is left, and the mode or a key that has moved shows that WRITE is skipped. */
  private boolean wasAlteredInPause(Position column) {
    return !needs(Step.CONSTRAIN)
        && switch (column.mode()) {
          case ACCEPT -> true;
          case REFUSE -> hasMovedKey();
          case WRITE -> false;
        };
  }

  private boolean needsWriteMode(Position column) {
    boolean hasIndexes =
        columns().stream()
            .anyMatch(
                each ->
                    !each.isEncrypting()
                        && each.attribute().index() != null
                        && each.counts().plain() > 0);
    return awaitsIndexes || (column.mode() == Plaintext.REFUSE && !hasIndexes);
  }

  /** Whether a column of this table has statements. */
  boolean alters(Position column) {
    return columns().contains(column)
        && scripted().anyMatch(each -> each.column().name().equals(column.attribute().column()));
  }

  boolean needs(Step step) {
    return scripted().anyMatch(each -> each.step() == step);
  }

  private Stream<Finding> scripted() {
    return verdicts.stream()
        .flatMap(each -> each.findings().stream())
        .filter(Finding::belongsToScript);
  }
}
