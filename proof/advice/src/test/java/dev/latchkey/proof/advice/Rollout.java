package dev.latchkey.proof.advice;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.schema.Database;
import dev.latchkey.proof.advice.schema.Entities;
import dev.latchkey.proof.advice.schema.Tables;
import dev.latchkey.proof.advice.twin.Difference;
import dev.latchkey.proof.advice.twin.Shop;
import dev.latchkey.proof.advice.twin.Twin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One generated application beside its plain twin. A difference between the two is a fault, unless
 * the first report has announced it.
 */
final class Rollout implements AutoCloseable {

  /** From this size on, the rows that requests read and lock are compared too. */
  private static final int NEVER_SCANNED = 2_000;

  private final Project project;
  private final Instance plain;
  private final Twin twin;
  private final Transcript transcript;
  private final List<Instance> running = new ArrayList<>();
  private String announced = "";
  private boolean needsDefaults = true;

  private Rollout(Project project, Instance plain, Transcript transcript) {
    this.project = project;
    this.plain = plain;
    this.twin = new Twin(plain.shop());
    this.transcript = transcript;
  }

  /** Creates the application and its twin, and starts both without Latchkey. */
  static Rollout begin(Blueprint blueprint, int rows, Path directory, Transcript transcript)
      throws IOException {
    transcript.note("The schema", String.join(";\n", new Tables(blueprint).create()));
    Project project = new Project(blueprint, Database.create(blueprint, rows), directory);
    new Entities(blueprint).compilePlain(project.plainClasses());
    Rollout rollout =
        new Rollout(
            project,
            Instance.withoutLatchkey(project, Database.create(blueprint, rows)),
            transcript);
    rollout.startWithoutLatchkey();
    return rollout;
  }

  Project project() {
    return project;
  }

  Instance newest() {
    return running.get(running.size() - 1);
  }

  /** Adds to what the operator was told before altering the table. */
  void announce(String report) {
    announced += report + "\n";
  }

  void startWithoutLatchkey() throws IOException {
    running.add(Instance.withoutLatchkey(project, project.database()));
  }

  /** Starts an instance beside those that run. */
  void start(Plaintext mode) throws IOException {
    running.add(Instance.in(mode, project));
    transcript.note("Startup in " + mode, newest().advice().text());
  }

  /** Ends a rolling deployment. */
  void stopOlder() {
    while (running.size() > 1) {
      running.remove(0).close();
    }
    needsDefaults = false;
  }

  /** Begins a pause. */
  void stopAll() {
    stopOlder();
    running.remove(0).close();
  }

  void compareReads(String step) {
    report(step, twin.compareReads(newest().shop()));
  }

  void compare(String step) {
    report(step, differences());
  }

  /** For a state in which a request may fail, as long as Latchkey explains why. */
  void compareUnlessRefused(String step) {
    report(step, differences().stream().filter(each -> !each.isRefusal()).toList());
  }

  void compareRows(String step) {
    report(step, twin.compareRows(newest().shop()));
  }

  private List<Difference> differences() {
    List<Shop> shops = running.stream().map(Instance::shop).toList();
    List<Difference> all = new ArrayList<>();
    if (project.database().number(project.blueprint().sql("select count(*) from {table}"))
        >= NEVER_SCANNED) {
      all.addAll(twin.compareFootprint(shops));
    }
    all.addAll(twin.compareCatalog(newest().shop(), needsDefaults));
    all.addAll(twin.compareRequests(shops));
    return all;
  }

  private void report(String step, List<Difference> differences) {
    transcript.faults(
        step,
        differences.stream()
            .filter(each -> !each.isAnnouncedIn(announced, project.blueprint()))
            .map(Difference::toString)
            .toList());
  }

  @Override
  public void close() {
    running.forEach(Instance::close);
    plain.close();
    project.database().close();
    plain.shop().database().close();
  }
}
