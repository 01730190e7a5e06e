package dev.latchkey.proof.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.internal.Inspectable;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.proof.advice.Project.Report;
import dev.latchkey.proof.advice.schema.Attribute;
import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.schema.DataFiles;
import dev.latchkey.proof.advice.schema.Entities;
import dev.latchkey.proof.advice.schema.KeyForm;
import dev.latchkey.proof.advice.schema.Tables;
import dev.latchkey.proof.advice.schema.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Does what the guide, the command and startup say, and knows nothing else about Latchkey. */
final class Operator {

  /** How often advice may lead to further advice. */
  private static final int ROUNDS = 6;

  private final Rollout rollout;
  private final Project project;
  private final Blueprint blueprint;
  private final MigrationTool tool;
  private final Transcript transcript;
  private final List<String> afterPreparing = new ArrayList<>();
  private final Map<Attribute, List<String>> indexOptions = new HashMap<>();
  private boolean isExamined;
  private boolean hasNextColumns;
  private int migrations;

  Operator(Rollout rollout, MigrationTool tool, Transcript transcript) {
    this.rollout = rollout;
    this.project = rollout.project();
    this.blueprint = project.blueprint();
    this.tool = tool;
    this.hasNextColumns = blueprint.has(Trait.NEXT_COLUMN);
    this.transcript = transcript;
  }

  /** Annotates the attributes, and does what the first report says. */
  void readReport() throws IOException {
    changeIndexes(skimReport());
  }

  /** The same, but overlooks everything except obstacles. */
  Advice skimReport() throws IOException {
    compile();
    project.configure(Plaintext.REFUSE);
    Report report = encryptColumn();
    isExamined = !report.text().contains("column was not examined");
    rollout.announce(report.text());
    Advice advice = new Advice(report.text());
    removeObstacles(advice);
    return advice;
  }

  /** Sets the elements of {@code @BlindIndex} that are advised. False if there are none. */
  boolean changeIndexes(Advice advice) throws IOException {
    List<Attribute> changed =
        blueprint.attributes().stream()
            .filter(each -> !advice.indexOptions(each).isEmpty())
            .toList();
    if (changed.isEmpty()) {
      return false;
    }
    changed.forEach(each -> indexOptions.put(each, advice.indexOptions(each)));
    compile();
    return true;
  }

  /** Gives each {@code @BlindIndex} these elements. */
  void stateNormalizations(List<String> elements) throws IOException {
    blueprint.attributes().forEach(each -> indexOptions.put(each, elements));
    compile();
  }

  private void compile() throws IOException {
    Map<Attribute, List<String>> options = new HashMap<>();
    for (Attribute each : blueprint.attributes()) {
      List<String> elements = new ArrayList<>(indexOptions.getOrDefault(each, List.of()));
      if (hasNextColumns) {
        elements.add("nextColumn = \"%s\"".formatted(each.nextColumn()));
      }
      options.put(each, elements);
    }
    new Entities(blueprint).compileEncrypted(options, project.classes());
  }

  void declareNextColumns() throws IOException {
    hasNextColumns = true;
    compile();
    assertThat(encryptColumn().text())
        .contains("Deploy with nextColumn")
        .doesNotContain("Deploy with Plaintext");
  }

  void undeclareNextColumns() throws IOException {
    hasNextColumns = false;
    compile();
  }

  /** Runs the statements that are due for the removal of each next column. */
  void migrateWithoutNextColumns() throws IOException {
    for (Attribute each : blueprint.attributes()) {
      if (each.isIndexed()) {
        migrate("--remove-next-column", blueprint.table() + "." + each.nextColumn());
      }
    }
  }

  /** Requests a run for the keyset of each index. */
  void reindex() {
    project.indexKeysets().forEach(each -> rollout.newest().complete(each, KeyAction.REENCRYPT));
  }

  /** Sends an action to the keyset of the address's index, and returns the key to be replaced. */
  long replaceIndexKey(KeyAction action) {
    Rotator keyset = rollout.newest().keyset(project.indexKeysets().get(0));
    long active = keyset.status().metadata().active().id();
    assertThat(rowsWith(active, "{index}")).as("the rows with the active key").isPositive();
    keyset.perform(action, null, false, "operator");
    return active;
  }

  void awaitIndexesWithout(long key) {
    rollout
        .newest()
        .follow(
            project.indexKeysets().get(0),
            () -> rowsWith(key, "{index}") + rowsWith(key, blueprint.email().nextColumn()) == 0);
    transcript.note("The index has a new key", "");
  }

  private long rowsWith(long key, String column) {
    String prefix =
        blueprint.engine().either("decode('01%08x', 'hex')", "x'01%08x'").formatted(key);
    return project
        .database()
        .number(
            blueprint.sql(
                "select count(*) from {table} where substring(%s from 1 for 5) = %s"
                    .formatted(column, prefix)));
  }

  void forgetNextColumn() {
    rollout
        .newest()
        .keyset(project.indexKeysets().get(0))
        .forget(
            "rows of %s.%s".formatted(blueprint.table(), blueprint.email().nextColumn()),
            "operator");
  }

  /** Startup replaces a report that has not examined the table. */
  private void execute(Advice advice) {
    if (!isExamined) {
      rollout.announce(advice.text());
    }
    advice.statements().forEach(project.database()::execute);
  }

  private void removeObstacles(Advice advice) {
    if (advice.namesObstacle(Blueprint.VIEW)) {
      project.database().execute("drop view " + Blueprint.VIEW);
      afterPreparing.addAll(new Tables(blueprint).statementsFor(Trait.VIEW));
    }
    if (advice.namesObstacle(Blueprint.FOREIGN_KEY)) {
      project
          .database()
          .execute("alter table subscription drop constraint " + Blueprint.FOREIGN_KEY);
    }
  }

  /** Saves the statements that are due, if any, and runs the file. */
  void migrate(String... options) throws IOException {
    Optional<Path> file = save(options);
    if (file.isPresent()) {
      run(file.get());
    }
  }

  /** Runs the one file, after which the command asks for no other, and for no earlier mode. */
  void migrateInPause() throws IOException {
    project.configure(Plaintext.ACCEPT);
    migrate("--with-pause");
    assertThat(encryptColumn().text())
        .contains("-- 4.")
        .doesNotContain("-- 1.", "-- 2.", "-- 3.", "=write", "Before step");
  }

  /** The status asks for the run, and for paused writes only if the unique key is deferred. */
  void expectRunToBeDue() {
    rollout.newest().context().getBeanProvider(Inspectable.class).forEach(Inspectable::inspect);
    List<Problem> attention = rollout.newest().attention();
    transcript.note("The status", attention.stream().map(Problem::asText).toList().toString());
    assertThat(attention)
        .map(Problem::asText)
        .filteredOn(each -> each.contains("plaintext is left"))
        .allMatch(each -> each.contains("reencrypt"))
        .noneMatch(each -> each.contains(".note") && each.contains("paused"))
        .filteredOn(each -> each.contains(blueprint.table() + "." + blueprint.email().column()))
        .singleElement()
        .matches(each -> each.contains("paused") == (blueprint.key() == KeyForm.DEFERRED));
  }

  /** The file with the statements that are due; empty if there are none. */
  private Optional<Path> save(String... options) throws IOException {
    Path file = project.migration(++migrations);
    encryptColumn(
        Stream.concat(Stream.of(options), Stream.of("--migration", file.toString()))
            .toArray(String[]::new));
    if (Files.notExists(file)) {
      assertThat(migrations).as("the first migration must have a file").isGreaterThan(1);
      return Optional.empty();
    }
    transcript.note(file.getFileName().toString(), Files.readString(file));
    return Optional.of(file);
  }

  /** The same at the right time. Only a table without a unique key may need no statement. */
  Optional<Path> saveWhatIsDue() throws IOException {
    Optional<Path> file = save();
    assertThat(file.isPresent() || blueprint.key() == KeyForm.NOT_UNIQUE)
        .as("a file is saved")
        .isTrue();
    return file;
  }

  void run(Path file) throws IOException {
    tool.run(file, project.database());
    afterPreparing.forEach(each -> project.database().execute(blueprint.sql(each)));
    afterPreparing.clear();
  }

  /**
   * Requests queue behind a statement that waits for a lock, so the file must give up, and work
   * later.
   */
  void migrateDuringALongTransaction() throws IOException {
    Optional<Path> file = saveWhatIsDue();
    if (file.isPresent()) {
      project.database().execute("start transaction");
      try {
        project.database().execute(blueprint.sql("select count(*) from {table}"));
        assertTimeoutPreemptively(
            Duration.ofMinutes(2),
            () ->
                assertThatThrownBy(() -> run(file.get()))
                    .rootCause()
                    .hasMessageContaining("timeout"));
      } finally {
        project.database().execute("rollback");
      }
      rollout.compare("After a migration has given up");
      run(file.get());
    }
  }

  void request(KeyAction action) {
    rollout.newest().complete("customers", action);
    transcript.note("The run has ended", action.toString());
  }

  void requestRuns(Advice advice) {
    advice
        .keysetsToRun(project.indexKeysets())
        .forEach(each -> rollout.newest().complete(each, KeyAction.REENCRYPT));
  }

  /** Deploys beside the version before, which stops after both have served requests. */
  void deploy(Plaintext mode) throws IOException {
    rollout.start(mode);
    rollout.compare("Deploying " + mode);
    rollout.stopOlder();
  }

  /** Deploys, does what an error or the warnings say, and restarts until nothing is left to do. */
  void deployAndObey(Plaintext mode) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      Advice advice;
      try {
        rollout.start(mode);
      } catch (RuntimeException ex) {
        advice = Advice.of(ex);
        transcript.note("Startup fails in " + mode, advice.text());
        if (advice.statements().isEmpty() && advice.text().contains("with the mode write")) {
          deploy(Plaintext.WRITE);
          request(KeyAction.REENCRYPT);
          continue;
        }
        assertThat(advice.statements()).as("the statements of: %s", advice.text()).isNotEmpty();
        removeObstacles(advice);
        execute(advice);
        continue;
      }
      rollout.stopOlder();
      advice = rollout.newest().advice();
      if (changeIndexes(advice)) {
        continue;
      }
      if (!advice.statements().isEmpty()) {
        assertThat(rollout.newest().attention())
            .as("attention for: %s", advice.text())
            .anyMatch(each -> !each.remedy().commands().isEmpty());
      }
      requestRuns(advice);
      execute(advice);
      if (advice.statements().isEmpty()) {
        return;
      }
    }
    throw new AssertionError(
        "Startup still has advice after it was followed %s times".formatted(ROUNDS));
  }

  /** Runs the last step, after which nothing may ask for more, and no plaintext is left. */
  void finish() throws IOException {
    Report report = encryptColumn();
    report.lastStep().forEach(project.database()::execute);
    List<String> faults = new ArrayList<>();
    rollout.newest().attention().forEach(each -> faults.add(each.asText()));
    faults.addAll(rollout.newest().advice().statements());
    if (report.code() != 0) {
      faults.add("encrypt-column exits with " + report.code());
    }
    new DataFiles(blueprint, project.database())
        .containing("@example.org")
        .forEach(each -> faults.add("plaintext is left in the file of " + each));
    transcript.faults("At the end of the guide", faults);
  }

  private Report encryptColumn(String... options) {
    Report report = project.encryptColumn(List.of(options));
    transcript.note(
        "encrypt-column " + String.join(" ", options),
        report.text() + "Exit code " + report.code());
    return report;
  }
}
