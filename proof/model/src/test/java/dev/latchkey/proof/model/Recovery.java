package dev.latchkey.proof.model;

import static dev.latchkey.key.KeyState.DESTROYED;
import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static dev.latchkey.key.KeyState.DISABLED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.rotation.KeyAction;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An operator who does what the messages and the documentation say, and knows nothing else. */
record Recovery(Fleet fleet, Database database, Checks checks, Consumer<Outcome> reached) {

  /** Sends {@code restore} wherever an instance says DO NOT RESTART, beginning with one. */
  void restore(Instance first) {
    fleet.finishJobs();
    fleet.refreshAll();
    for (String keyset : Column.KEYSETS) {
      restore(first, keyset);
      restore(fleet.other(first), keyset);
    }
    assertThat(fleet.all()).as("instances after restore").noneMatch(Instance::saysDoNotRestart);
  }

  private void restore(Instance instance, String keyset) {
    if (!instance.saysDoNotRestart(keyset)) {
      return;
    }
    reached.accept(Outcome.DO_NOT_RESTART);
    if (checks.neededKeys(keyset).stream().anyMatch(key -> !database.holds(keyset, key))) {
      reached.accept(Outcome.RESTORE_BROUGHT_ROWS_BACK);
    }
    Optional<String> refusal = instance.send(KeyAction.RESTORE, keyset, null, false);
    if (refusal.isPresent()) {
      assertThat(refusal.get()).contains("restore would erase");
      if (checks.neededKeys(keyset).stream()
          .anyMatch(key -> instance.metadata(keyset).state(key).equals(Optional.of(DESTROYED)))) {
        reached.accept(Outcome.RESTORE_REFUSED_FOR_ROWS);
      }
      moveRowsToNewKey(keyset);
      if (instance.saysDoNotRestart(keyset)) { // unless the store has destroyed the key again
        require(instance, KeyAction.RESTORE, keyset, null, true);
      }
    }
    fleet.refreshAll();
  }

  /** Only an instance that starts from the older table has the key that was destroyed since. */
  private void moveRowsToNewKey(String keyset) {
    fleet.advance(Duration.ofMinutes(2)); // the claim of a job that was killed expires
    Instance started = fleet.startAnother();
    try {
      undoEnds(started);
      require(started, KeyAction.ROTATE, keyset, null, true);
      require(started, KeyAction.ROTATE, keyset, null, true);
      fleet.refreshAll();
      require(started, KeyAction.REENCRYPT, keyset, null, false);
      started.settle();
    } finally {
      started.stop();
    }
  }

  /** Makes all keys usable again that are disabled or scheduled for destruction. */
  void undoEnds(Instance instance) {
    for (String keyset : Column.KEYSETS) {
      for (long key : instance.keys(keyset, Set.of(DESTROY_SCHEDULED))) {
        require(instance, KeyAction.CANCEL_DESTROY, keyset, key, false);
      }
      for (long key : instance.keys(keyset, Set.of(DISABLED))) {
        require(instance, KeyAction.ENABLE, keyset, key, false);
      }
    }
  }

  private static void require(
      Instance instance, KeyAction action, String keyset, @Nullable Long key, boolean force) {
    assertThat(instance.send(action, keyset, key, force)).as("refusal of %s", action).isEmpty();
  }
}
