package dev.latchkey.proof.model;

import dev.latchkey.key.rotation.KeysetStatus;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Interrupts re-encryptions, and observes what becomes of them. */
final class Jobs {

  private final Fleet fleet;
  private final Consumer<Outcome> reached;

  private final Set<Thread> overtaken = new HashSet<>();
  private final Set<String> killedKeysets = new HashSet<>();

  Jobs(Fleet fleet, Consumer<Outcome> reached) {
    this.fleet = fleet;
    this.reached = reached;
  }

  Result hold(Instance instance, Step step) {
    if (instance.wire().held() != null) {
      return Result.NOT_APPLICABLE;
    }
    int batch = step.choice() % 4 == 0 ? 2 : 1;
    instance.wire().holdBefore(batch);
    return Result.done("before batch " + batch);
  }

  Result release(Instance instance) {
    boolean wasHeld = instance.wire().held() != null;
    instance.wire().release();
    return wasHeld ? Result.DONE : Result.NOT_APPLICABLE;
  }

  Result kill(Instance instance) {
    Wire.Held held = instance.wire().held();
    if (held == null || !fleet.mayStop(instance)) {
      return Result.NOT_APPLICABLE;
    }
    overtaken.remove(held.worker());
    killedKeysets.add(held.update().contains("email_index") ? Column.INDEXES : Column.VALUES);
    instance.kill();
    fleet.replace(instance, instance.tables());
    return Result.DONE;
  }

  /** The application has updated a row. */
  void updated(Table table) {
    for (Instance instance : fleet.all()) {
      Wire.Held held = instance.wire().held();
      if (held != null && held.update().startsWith("update " + table)) {
        overtaken.add(held.worker());
      }
    }
  }

  /** Lets all jobs work, beginning with those of one instance. */
  void settle(Instance first) {
    first.settle();
    fleet.other(first).settle();
    if (overtaken.removeIf(worker -> !worker.isAlive())) {
      reached.accept(Outcome.JOB_OVERTAKEN);
    }
    if (killedKeysets.removeIf(keyset -> !fleet.isRolledBack() && isComplete(first, keyset))) {
      reached.accept(Outcome.KILLED_JOB_COMPLETED);
    }
  }

  private static boolean isComplete(Instance instance, String keyset) {
    KeysetStatus.Reencryption job = instance.status(keyset).reencryption();
    return job != null && job.complete();
  }
}
