package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.internal.Shell;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.Script;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins the plans of all tables into the steps of the manual, from the step that is due. */
final class RolloutPlan {

  private final Map<String, TablePlan> tables = new LinkedHashMap<>();
  private final Instructions steps = new Instructions();
  private final boolean isConcurrent;
  private final boolean hasPause;
  private final List<String> profiles;
  private H2Script h2 = H2Script.encrypting();
  private boolean hasNamedOtherCode;

  RolloutPlan(boolean isConcurrent, boolean hasPause, List<String> profiles) {
    this.profiles = profiles;
    this.isConcurrent = isConcurrent;
    this.hasPause = hasPause;
  }

  boolean hasPause() {
    return hasPause;
  }

  TablePlan table(String name) {
    return tables.computeIfAbsent(name, it -> new TablePlan(hasPause));
  }

  /** The command with which the application rewrites all data of a keyset. */
  String request(String keyset, boolean decrypts) {
    return "%s --latchkey.keyset=%s%s"
        .formatted(
            action(decrypts ? "decrypt" : "reencrypt"),
            keyset,
            decrypts ? " --latchkey.force=true" : "");
  }

  String action(String name) {
    return "java -jar app.jar%s --latchkey.action=%s"
        .formatted(
            profiles.isEmpty()
                ? ""
                : Shell.command(" --spring.profiles.active=%s", String.join(",", profiles)),
            name);
  }

  /** Takes null for the steps without a pause. */
  Instructions encrypting(@Nullable Pause pause) {
    if (pause != null && pause.isMigrationDue()) {
      alterInPause(pause);
    } else {
      alterWhileRunning();
    }
    if (isLeft(Stage.ENCRYPT)) {
      steps.step(Stage.ENCRYPT.heading(), toEncrypt(pause));
    } else if (steps.hasMigration()) {
      return steps; // every row is encrypted, so the last steps can wait for the next report
    }
    if (isLeft(Stage.REFUSE)) {
      steps.step(Stage.REFUSE.heading(), before(Stage.REFUSE).map(RolloutPlan::toRefuse));
    }
    cleanUp();
    return steps;
  }

  private void alterInPause(Pause pause) {
    steps.migration("1 to 3. ", pause.migration(), pause.isHeldBack());
    List<String> runs =
        all()
            .flatMap(TablePlan::alteredIndexes)
            .map(each -> afterwards("fill the index", each.keyset()))
            .toList();
    if (!runs.isEmpty()) {
      steps.step(
          "Columns that are already encrypted keep their mode. After you deploy, keep their writes paused until these runs are complete.",
          runs.stream());
    }
  }

  private Stream<String> toEncrypt(@Nullable Pause pause) {
    return Stream.of(
            ifAny(
                TablePlan::skipsWriteMode,
                "Scale to zero first, and turn off automatic rollbacks."),
            ifAny(
                TablePlan::mayBeRolling,
                "If you cannot pause, first complete step 2 of Latchkey's docs/fields/existing-rows.md instead."),
            ofOtherCode(Stage.ENCRYPT),
            before(Stage.ENCRYPT).map(each -> toAccept(each, pause)),
            Stream.ofNullable(pause).flatMap(each -> each.space().stream()),
            before(Stage.ENCRYPT)
                .map(each -> afterwards("encrypt the rows", each.attribute().keyset())),
            all()
                .flatMap(TablePlan::uniqueAfterRun)
                .map(
                    each ->
                        "Keep writes to %s paused until that run is complete: before that, its unique key does not compare new rows with old ones."
                            .formatted(each.attribute())))
        .flatMap(each -> each);
  }

  static String toAccept(Position column, @Nullable Pause pause) {
    return pause == null || column.mode() != Plaintext.REFUSE || pause.prepares(column)
        ? "Set %s=accept".formatted(column.property())
        : "%s may already be encrypted, so it keeps its mode. If it has genuine plaintext, set %s to accept."
            .formatted(column.attribute(), column.property());
  }

  /** One deployment can encrypt some columns, and give others a next column. */
  private void alterWhileRunning() {
    List<TablePlan> inSteps = all().filter(TablePlan::isInSteps).toList();
    if (inSteps.stream().anyMatch(each -> each.needs(Step.PREPARE))) {
      migration(
          "1",
          heading(Stage.PREPARE, "1. Run these before you deploy with nextColumn."),
          inSteps,
          Step.PREPARE);
    }
    if (isLeft(Stage.WRITE) || all().flatMap(TablePlan::deployingNext).findAny().isPresent()) {
      steps.step(heading(Stage.WRITE, "2. Deploy with nextColumn."), toWriteIndexes());
    }
    if (!inSteps.isEmpty()) {
      migration(
          "3",
          heading(
              Stage.CONSTRAIN, "3. Run these after step 2 is complete. The index then rotates."),
          inSteps,
          Step.CONSTRAIN);
    }
    List<TablePlan> faulty =
        all()
            .filter(each -> !each.isInSteps() && !script(List.of(each), Step.values()).isEmpty())
            .toList();
    if (!faulty.isEmpty()) {
      correct(faulty);
    }
  }

  /** The one script for tables with ciphertexts. A key can move only to an index that is filled. */
  private void correct(List<TablePlan> faulty) {
    List<String> runs =
        faulty.stream()
            .flatMap(TablePlan::gettingIndex)
            .map(each -> afterwards("fill the index", requireNonNull(each.index()).keyset()))
            .toList();
    Step[] due = runs.isEmpty() ? Step.values() : new Step[] {Step.PREPARE};
    migration(
        "now",
        "Run these %s, and leave the mode as it is. Their columns are already in use with ciphertexts."
            .formatted(isHeldBack(faulty, due) ? "once you have done what the report asks" : "now"),
        faulty,
        due);
    if (!runs.isEmpty()) {
      steps.step(
          "Then deploy with the blind index, fill it, and run the command again.", runs.stream());
    }
  }

  private Stream<String> toWriteIndexes() {
    return Stream.of(
            ifAny(
                TablePlan::mayHaveHadPause,
                "If you have chosen --with-pause, skip this step, and run the command with that option."),
            ofOtherCode(Stage.WRITE),
            before(Stage.WRITE).map(each -> "Set %s=write".formatted(each.property())),
            before(Stage.WRITE)
                .map(Position::attribute)
                .filter(each -> each.index() != null)
                .map(each -> afterwards("fill the indexes", each.keyset())),
            all()
                .flatMap(TablePlan::deployingNext)
                .map(Position::attribute)
                .map(
                    each ->
                        "%s only gets its nextColumn, and keeps its mode. %s"
                            .formatted(
                                each,
                                afterwards(
                                    "fill that column", requireNonNull(each.index()).keyset()))))
        .flatMap(each -> each);
  }

  /** The warning for the first step that lets the application take stored text for values. */
  private Stream<String> ofOtherCode(Stage stage) {
    boolean isDue = !hasNamedOtherCode && takesTextForValues(stage);
    hasNamedOtherCode |= isDue;
    return isDue
        ? Stream.of(
            "If other code has encrypted these rows, first name it in @Formerly(converter = ...). Otherwise its ciphertexts become the values.")
        : Stream.empty();
  }

  boolean takesTextForValues(Stage stage) {
    return before(stage)
        .filter(each -> !each.isEncrypting() && each.counts().plain() > 0)
        .anyMatch(each -> each.attribute().encryption().converter() == null);
  }

  private Stream<String> ifAny(Predicate<TablePlan> condition, String line) {
    return all().anyMatch(condition) ? Stream.of(line) : Stream.empty();
  }

  private String afterwards(String task, String keyset) {
    return "Once no older instance runs, %s: %s".formatted(task, request(keyset, false));
  }

  static String toRefuse(Position column) {
    return column.attribute().encryption().plaintext() == Plaintext.REFUSE
        ? "Remove the property " + column.property()
        : "Remove the property %s, and remove 'plaintext' from the annotation of %s"
            .formatted(column.property(), column.attribute().name());
  }

  /**
   * The catalog does not show whether a table was rewritten. While others are on their way, a
   * finished table is left alone.
   */
  List<Change> rewrites() {
    Stage last = isLeft(Stage.REFUSE) ? Stage.REFUSE : Stage.CLEAN_UP;
    return all()
        .filter(each -> each.before(last).findAny().isPresent())
        .flatMap(each -> each.rewrites().stream())
        .toList();
  }

  private void cleanUp() {
    List<Change> rewrites = rewrites();
    if (!rewrites.isEmpty()) {
      steps.script(
          Stage.CLEAN_UP.heading(),
          Script.of(
              rewrites,
              List.of(
                  isLeft(Stage.ENCRYPT)
                      ? "Run the command again first, to learn whether indexes are left over."
                      : "Skip them if they have run, or if the tables never held plaintext."),
              Ddl.statements(rewrites)));
    }
    Script leftovers = all().map(TablePlan::leftovers).reduce(Script.EMPTY, Script::then);
    if (!leftovers.isEmpty()) {
      steps.script(
          "Optional: these make saves cheaper. Run them once every environment refuses plaintext, and you no longer need the way back.",
          leftovers);
    }
  }

  Instructions decrypting() {
    h2 = H2Script.decrypting();
    if (!script(tables.values(), Step.CONSTRAIN).isEmpty()) {
      migration(
          "back",
          "Run these once all rows are decrypted, and before you deploy the version without Latchkey.",
          tables.values(),
          Step.CONSTRAIN);
    }
    return steps;
  }

  Instructions removingNextColumn(String name) {
    h2 = H2Script.withoutNextColumn(name);
    if (!script(tables.values(), Step.PREPARE).isEmpty()) {
      migration(
          "1",
          "1. Run these while no rotation is in progress or due, and before you deploy without nextColumn.",
          tables.values(),
          Step.PREPARE);
    }
    if (!script(tables.values(), Step.values()).isEmpty()) {
      steps.step("2. Deploy without nextColumn.", Stream.empty());
      migration(
          "3",
          "3. Run these once no instance with nextColumn runs. Do not ship them with step 2.",
          tables.values(),
          Step.CONSTRAIN);
      steps.step(
          "4. Let the keyset of the index forget the column, with the command that its status shows.",
          Stream.empty());
    }
    return steps;
  }

  private void migration(String id, String heading, Collection<TablePlan> some, Step... parts) {
    steps.migration(
        new MigrationFile(id, heading, script(some, parts), h2.of(some, parts)),
        isHeldBack(some, parts));
  }

  private boolean isHeldBack(Collection<TablePlan> some, Step... parts) {
    return Stream.of(parts)
        .anyMatch(
            step ->
                !script(some, step).isEmpty()
                    && some.stream().anyMatch(each -> each.isHeldBack(step)));
  }

  private Script script(Collection<TablePlan> some, Step... parts) {
    return Stream.of(parts)
        .flatMap(step -> some.stream().map(each -> each.script(step, isConcurrent)))
        .reduce(Script.EMPTY, Script::then);
  }

  private String heading(Stage stage, String ofNextColumns) {
    return isLeft(stage) ? stage.heading() : ofNextColumns;
  }

  private boolean isLeft(Stage stage) {
    return before(stage).findAny().isPresent();
  }

  Stream<Position> before(Stage stage) {
    return all().flatMap(each -> each.before(stage));
  }

  Stream<TablePlan> all() {
    return tables.values().stream();
  }
}
