package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.key.rotation.KeyAction;
import java.time.Duration;
import java.util.List;

/**
 * One instance pauses the run of the other in the middle of a batch, and the pause is forgotten.
 */
record PausedRun(Fleet fleet, Ledger ledger, Checks checks) {

  void check(String keyset) {
    Instance worker = fleet.get(0);
    Instance other = fleet.get(1);
    fleet.finishJobs();
    ledger.save(worker, Table.CUSTOMER, 3);
    worker.wire().holdBefore(1);
    send(worker, KeyAction.ROTATE, keyset);
    send(worker, KeyAction.REENCRYPT, keyset);
    Thread thread = await().until(worker.wire()::held, held -> held != null).worker();

    assertThat(other.pause(keyset)).isTrue();
    worker.settle();
    worker.stop();
    await().until(() -> !thread.isAlive());
    fleet.replace(worker, Fleet.ALL_TABLES);
    send(other, KeyAction.ROTATE, keyset);
    fleet.refreshAll();
    checks.run();
    List<Long> needed = checks.neededKeys(keyset);
    fleet.advance(Duration.ofDays(9));
    fleet.finishJobs();
    checks.run();

    assertThat(checks.neededKeys(keyset))
        .as("keys of paused rows")
        .isEqualTo(needed)
        .doesNotContain(other.metadata(keyset).active().id());
    assertThat(fleet.all()).allMatch(each -> each.attention(keyset).contains("paused by operator"));

    send(other, KeyAction.REENCRYPT, keyset);
    fleet.finishJobs();
    checks.run();
    assertThat(checks.neededKeys(keyset)).containsExactly(other.metadata(keyset).active().id());
  }

  private static void send(Instance instance, KeyAction action, String keyset) {
    assertThat(instance.send(action, keyset, null, action == KeyAction.ROTATE)).isEmpty();
  }
}
