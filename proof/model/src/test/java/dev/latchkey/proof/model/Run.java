package dev.latchkey.proof.model;

import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.rotation.KeyAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Takes the steps of one seed, and checks the data after each. */
final class Run {

  private static final List<Duration> WAITS =
      List.of(Duration.ofDays(8), Duration.ofDays(2), Duration.ofMinutes(2));

  private final long seed;
  private final Database database;
  private final Path keyFile;
  private final Fleet fleet;
  private final Ledger ledger = new Ledger();
  private final Excuses excuses;
  private final Checks checks;
  private final Rule rule;
  private final Traffic traffic;
  private final Requests requests;
  private final Jobs jobs;
  private final Recovery recovery;
  private final BackupFiles files;

  private final Set<Enum<?>> reached = new LinkedHashSet<>();
  private final List<String> history = new ArrayList<>();
  private String current = "the first startup";

  /** With an even seed, the application also rotates, re-encrypts and destroys automatically. */
  Run(long seed, Database database, Path key) throws IOException {
    this.seed = seed;
    this.database = database;
    this.files =
        new BackupFiles(
            Files.createTempDirectory(key.getParent(), "backups"), database, reached::add);
    this.fleet =
        new Fleet(new Application(database, key, seed % 2 == 0, List.of(files.generateKeys())));
    this.excuses = new Excuses(fleet);
    this.checks = new Checks(database, fleet, ledger, excuses);
    this.keyFile = key;
    this.rule = new Rule(fleet, checks, reached::add);
    this.traffic = new Traffic(ledger, checks, reached::add);
    this.requests = new Requests(fleet, checks, excuses, reached::add);
    this.jobs = new Jobs(fleet, reached::add);
    this.recovery = new Recovery(fleet, database, checks, reached::add);
  }

  /** Returns the operations that have happened, and their outcomes. */
  Set<Enum<?>> toEnd() {
    database.reset();
    try (fleet) {
      begin();
      Sequence.of(seed).forEach(this::take);
      end();
      return reached;
    } catch (AssertionError | RuntimeException ex) {
      throw new AssertionError(
          "Seed %s fails after %s: %s%nTo replay it, add -Dmodel.seed=%s. The sequence:%n%s"
              .formatted(seed, current, ex.getMessage(), seed, String.join("\n", history)),
          ex);
    }
  }

  private void begin() {
    fleet.start();
    backUp(fleet.get(0));
    ledger.save(fleet.get(0), Table.CUSTOMER, 3);
    ledger.save(fleet.get(1), Table.INVOICE, 2);
    checks.run();
  }

  private void backUp(Instance instance) {
    database.backUp();
    files.backUp(instance);
  }

  private void take(Step step) {
    Instance instance = fleet.get(step.instance());
    current =
        "%s on %s (%s%s)"
            .formatted(step.operation(), instance, step.keyset(), step.force() ? ", force" : "");
    Result result = perform(step, instance);
    history.add("%3s %s: %s".formatted(history.size() + 1, current, result.text()));
    if (result.happened()) {
      reached.add(step.operation());
    }
    excuses.noteEndedKeys();
    jobs.settle(fleet.get(step.instance()));
    checks.run();
    rule.check();
    files.check(fleet, checks);
  }

  private Result perform(Step step, Instance instance) {
    return switch (step.operation()) {
      case SAVE -> traffic.save(instance, step);
      case IMPORT -> traffic.saveMany(instance);
      case UPDATE -> update(instance, step);
      case DELETE -> traffic.change(instance, step);
      case REFRESH -> done(() -> fleet.refresh(instance));
      case WAIT -> advance(WAITS.get(step.choice() % WAITS.size()));
      case ROTATE -> requests.promote(KeyAction.ROTATE, instance, step);
      case COMPROMISE -> requests.promote(KeyAction.COMPROMISE, instance, step);
      case REENCRYPT -> requests.reencrypt(instance, step);
      case HOLD_JOB -> jobs.hold(instance, step);
      case RELEASE_JOB -> jobs.release(instance);
      case KILL_JOB -> jobs.kill(instance);
      case DISABLE -> requests.end(KeyAction.DISABLE, instance, step);
      case SCHEDULE_DESTROY -> requests.end(KeyAction.SCHEDULE_DESTROY, instance, step);
      case UNDO_END -> requests.undoEnd(instance, step);
      case DESTROY -> requests.destroy(instance, step);
      case RESTART -> restart(instance, Fleet.ALL_TABLES);
      case START_WITHOUT_ENTITY ->
          restart(instance, List.of(Fleet.ALL_TABLES.get(step.choice() % 2)));
      case BACK_UP -> done(() -> backUp(instance));
      case ROLL_BACK -> rollBack(step.choice());
      case RESTORE ->
          fleet.isRolledBack() || fleet.all().stream().anyMatch(Instance::saysDoNotRestart)
              ? done(() -> recovery.restore(instance))
              : Result.NOT_APPLICABLE;
      case CUT_OFF -> done(() -> fleet.cutOff(instance));
      case RECONNECT -> done(() -> fleet.reconnect(instance));
      case REMOVE_KEY_FILE -> rule.removeKeyFile(instance, step.keyset(), keyFile);
    };
  }

  private static Result done(Runnable task) {
    task.run();
    return Result.DONE;
  }

  private Result update(Instance instance, Step step) {
    Result result = traffic.change(instance, step);
    if (result.happened()) {
      jobs.updated(Traffic.table(instance, step));
    }
    return result;
  }

  private Result advance(Duration by) {
    fleet.advance(by);
    for (String keyset : Column.KEYSETS) {
      if (fleet.get(0).status(keyset).metadata().keys().stream().anyMatch(Run::endedByPolicy)) {
        reached.add(Outcome.KEY_DESTROYED_AUTOMATICALLY);
      }
    }
    return Result.done(by);
  }

  private static boolean endedByPolicy(KeyMetadata key) {
    KeyDestruction destruction = key.destruction();
    return key.erased() && destruction != null && destruction.by().equals("rotation.destroy-after");
  }

  /** A job notices a rollback at its next report. What it writes until then is not modeled. */
  private Result rollBack(int age) {
    if (fleet.isRolledBack()) {
      return Result.NOT_APPLICABLE;
    }
    fleet.finishJobs();
    checks.run();
    fleet.rollBack(age);
    return Result.DONE;
  }

  private Result restart(Instance instance, List<Table> tables) {
    if (!fleet.mayStop(instance)) {
      return new Result(false, "not done: it says DO NOT RESTART");
    }
    instance.stop();
    fleet.replace(instance, tables);
    return Result.done("with " + tables);
  }

  /** No excuse is left: a new process has to read and find everything. */
  private void end() {
    current = "the last restore";
    recovery.restore(fleet.get(0));
    fleet.refreshAll();
    excuses.noteEndedKeys();
    checks.run();
    current = "the last restart";
    fleet.get(0).stop();
    fleet.replace(fleet.get(0), Fleet.ALL_TABLES);
    if (Column.KEYSETS.stream().anyMatch(keyset -> !fleet.get(0).keptKeys(keyset).isEmpty())) {
      fleet.get(1).stop();
      fleet.replace(fleet.get(1), Fleet.ALL_TABLES);
    }
    recovery.undoEnds(fleet.get(0));
    fleet.refreshAll();
    fleet.finishJobs();
    excuses.clear();
    checks.run();
    current = "the last re-encryption";
    recovery.eraseKeptKeys();
    excuses.noteEndedKeys();
    checks.run();
    current = "the recovery from the last backup file";
    files.recover(fleet);
    recovery.undoEnds(fleet.get(0));
    fleet.refreshAll();
    fleet.finishJobs();
    excuses.clear();
    checks.run();
    current = "a restore of the rows alone";
    RestoredRows rows = new RestoredRows(fleet, database, checks, reached::add);
    Column.KEYSETS.forEach(keyset -> rows.check(keyset, seed % 2 == 0));

    current = "a paused run";
    new PausedRun(fleet, ledger, checks).check(seed % 3 == 1 ? Column.INDEXES : Column.VALUES);
    reached.add(Outcome.PAUSED_ROWS_KEPT_THEIR_KEYS);
  }
}
