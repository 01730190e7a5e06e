package dev.latchkey.action.internal;

import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.UncountedData;
import dev.latchkey.internal.AttendedRun;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.data.CompromisedKeys;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Re-encrypts the counted data of all owned keysets, one keyset after the other. */
record ReencryptAll(Batch batch, UncountedData uncounted, ActionProcess process) {

  private static final String MOVE = " Move that data to the active key with your own code.";

  /** The step after a backup, while data may have a compromised key that was replaced. */
  static Optional<String> afterBackup(List<KeysetOwner> keysets, JarCommands commands) {
    return keysets.stream()
        .filter(it -> !UncountedData.onlySigns(it) && hasCompromisedKey(it))
        .findAny()
        .map(
            it ->
                Batch.nextStep(
                    7,
                    "If your data still has compromised keys, re-encrypt it once the new keys are active.",
                    Batch.command(commands, KeyAction.REENCRYPT, "", null)));
  }

  void perform() throws InterruptedException {
    List<KeysetOwner> keysets = new ArrayList<>(batch.keysets());
    // writes may be paused until the run of an index is complete
    keysets.sort(Comparator.comparing(it -> !it.definition().template().family().outputsChange()));
    boolean isPaused = false;
    for (KeysetOwner each : keysets) {
      if (isPaused && each.data().isReencrypted()) { // the next run would restore the load
        batch.skip(
            each.name(),
            "Its run was not started, because an operator has paused the run before it.",
            batch.command(KeyAction.REENCRYPT, each.name(), null));
        continue;
      }
      each.refreshKeys(); // its key may have been replaced during an earlier run
      isPaused |= reencrypt(each) && each.data().runs().state().isPaused();
    }
    if (keysets.stream().anyMatch(ReencryptAll::hasCompromisedKey)) {
      batch.next(
          8,
          CompromisedKeys.BEFORE_SCHEDULING
              + " Older dumps need the compromised keys. Schedule their destruction only if the drill passes.",
          batch.command(KeyAction.SCHEDULE_DESTROY, "", Option.COMPROMISED));
    }
  }

  private static boolean hasCompromisedKey(KeysetOwner keyset) {
    return keyset.data().metadata().keys().stream()
        .anyMatch(it -> it.state() == KeyState.COMPROMISED);
  }

  /** Returns whether it has requested a run. */
  private boolean reencrypt(KeysetOwner keyset) throws InterruptedException {
    String name = keyset.name();
    KeysetData data = keyset.data();
    AttendedRun run = data.attendedRun().orElse(null);
    String alone = batch.command(KeyAction.REENCRYPT, name, null);
    if (run == null && UncountedData.onlySigns(keyset)) {
      batch.say(
          new Batch.Result(
              name,
              "A run does not replace the MACs, signatures or tokens of keyset %s.".formatted(name),
              "A run does not replace the MACs, signatures or tokens of these keysets"));
    } else if (data.metadata().active().compromised() && !data.rotatesInSteps()) {
      batch.skipUnreplaced(keyset);
    } else if (run == null) {
      batch.skip(
          name,
          "Latchkey cannot re-encrypt the data of this keyset." + MOVE,
          batch.statusCommand(name));
    } else if (!data.isCounted()) {
      batch.skip(
          name,
          "Latchkey cannot count all data of this keyset. A run moves only the declared data.",
          alone);
    } else {
      process.beforeExit(run::leave);
      batch.perform(
          keyset, null, started -> ended(keyset, new RunWatch(keyset, run).await(), alone));
      run.leave(); // after a failure, an instance can resume while this process continues
      return true;
    }
    return false;
  }

  private void ended(KeysetOwner keyset, RunWatch.End end, String again) {
    System.err.println(Printable.text(end.message())); // paused writes need not wait for the rest
    if (end.code() == ExitCode.DONE) {
      batch.say(
          keyset.name(), end.message(), uncounted.of(keyset).map(it -> it + MOVE).orElse(null));
      if (keyset.data().metadata().active().compromised()) {
        batch.skipUnreplaced(keyset); // with a next column, the run has only prepared the step
      } else {
        batch.done();
      }
    } else {
      batch.leave(end.code(), new Batch.Left(keyset.name(), null, end.message(), again));
    }
  }
}
