package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.rotation.KeyAction;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The rows go back to a time before a rotation, while the store keeps the keys and the run. */
record RestoredRows(Fleet fleet, Database database, Checks checks, Consumer<Outcome> reached) {

  void check(String keyset, boolean isAutomatic) {
    Instance instance = fleet.get(0);
    fleet.advance(Duration.ofMinutes(2)); // the claim of a job that was killed expires
    reencrypt(instance, keyset);
    long active = instance.metadata(keyset).active().id();
    if (checks.neededKeys(keyset).stream().anyMatch(key -> key != active)) {
      rotate(instance, keyset); // after a recovery, rows can have the next key, which a run leaves
    }
    long old = instance.metadata(keyset).active().id();
    assertThat(checks.neededKeys(keyset)).isSubsetOf(old);
    database.dumpRows();
    rotate(instance, keyset);
    List<Long> current = checks.neededKeys(keyset);
    assertThat(current).doesNotContain(old);

    database.restoreRows();

    if (isAutomatic) {
      instance.countAndWorkUntil(
          keyset,
          () -> {
            checks.run();
            assertThat(checks.neededKeys(keyset)).as("keys of restored rows").isEqualTo(current);
          });
      reached.accept(Outcome.RESTORED_ROWS_MOVED);
    } else if (!current.isEmpty()) {
      assertThat(instance.send(KeyAction.SCHEDULE_DESTROY, keyset, old, false).orElseThrow())
          .contains("still encrypted with key " + old);
      checks.run();
      reached.accept(Outcome.RESTORED_ROWS_KEPT_THEIR_KEY);
    }
  }

  private void rotate(Instance instance, String keyset) {
    assertThat(instance.send(KeyAction.ROTATE, keyset, null, true)).isEmpty();
    fleet.advance(Duration.ofHours(13));
    reencrypt(instance, keyset);
  }

  private void reencrypt(Instance instance, String keyset) {
    assertThat(instance.send(KeyAction.REENCRYPT, keyset, null, false)).isEmpty();
    fleet.finishJobs();
    checks.run();
  }
}
