package dev.latchkey.action.internal;

import dev.latchkey.actuate.internal.text.Outcome;
import dev.latchkey.actuate.internal.text.UncountedData;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.data.CompromisedKeys;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Schedules, cancels or performs the destruction of each compromised key. */
record EndCompromisedKeys(Batch batch, UncountedData uncounted, Clock clock) {

  void schedule() throws InterruptedException {
    for (KeysetOwner each : batch.keysets()) {
      List<KeyMetadata> keys = compromised(each, KeyState.COMPROMISED);
      if (each.data().metadata().active().compromised()) {
        batch.skipUnreplaced(each);
      } else if (batch.isForAllKeysets() && !keys.isEmpty() && uncounted.of(each).isPresent()) {
        leaveUnscheduled(each);
      } else {
        perform(each, keys, "to schedule");
      }
    }
    batch.keysets().stream()
        .flatMap(EndCompromisedKeys::endsOfWaiting)
        .max(Comparator.naturalOrder())
        .ifPresent(
            from ->
                batch.next(
                    9,
                    "Dumps, other services and undeclared data may still need a scheduled key. In that case, run \"cancel-destroy\" with the same options. Otherwise, destroy the keys from %s on, which cannot be undone."
                        .formatted(TimeText.of(from, clock.instant())),
                    command(KeyAction.DESTROY)));
  }

  private static Stream<Instant> endsOfWaiting(KeysetOwner keyset) {
    return compromised(keyset, KeyState.DESTROY_SCHEDULED).stream()
        .flatMap(key -> Stream.ofNullable(key.since()))
        .map(since -> since.plus(keyset.definition().policy().destructionWait()));
  }

  void cancel() throws InterruptedException {
    for (KeysetOwner each : batch.keysets()) {
      perform(each, compromised(each, KeyState.DESTROY_SCHEDULED), "that is scheduled");
    }
    batch.next(
        7,
        "Re-encrypt the data that needs a compromised key, including any that your own code encrypts. Dump the database, and run the drill with that dump. Then schedule the destruction again.",
        command(KeyAction.SCHEDULE_DESTROY));
  }

  void destroy() throws InterruptedException {
    for (KeysetOwner each : batch.keysets()) {
      List<KeyMetadata> keys = compromised(each, KeyState.DESTROY_SCHEDULED);
      each.erasureSearch().expect(keys.stream().map(KeyMetadata::id).toList());
    }
    for (KeysetOwner each : batch.keysets()) {
      destroyTogether(each);
      if (each.data().metadata().active().compromised()) {
        batch.skipUnreplaced(each);
      }
      if (!compromised(each, KeyState.COMPROMISED).isEmpty()) {
        leaveUnscheduled(each);
      }
    }
    if (batch.hasLeftItems()) {
      batch.next(9, "Repeat this command afterwards.", command(KeyAction.DESTROY));
    } else if (batch.mayLeaveKeysetsOut()) {
      batch.note(
          Batch.nextStep(
              9,
              "Destroy any compromised keys of the keysets below. Restart the instances afterwards, because their memory may still hold destroyed keys. Older backups hold those keys too, so write a new backup."));
    } else {
      batch.note(
          Batch.nextStep(
              9,
              "Restart the instances, whose memory may still hold destroyed keys. Older backups hold those keys too, so write a new backup."));
    }
  }

  private void leaveUnscheduled(KeysetOwner keyset) {
    batch.skip(
        keyset.name(),
        "It has compromised keys that are not scheduled for destruction."
            + uncounted.of(keyset).map(" %s"::formatted).orElse("")
            + (UncountedData.onlySigns(keyset)
                ? ""
                : " " + CompromisedKeys.BEFORE_SCHEDULING + " Unmoved data is lost."),
        batch.command(KeyAction.SCHEDULE_DESTROY, keyset.name(), Option.COMPROMISED));
  }

  private void perform(KeysetOwner keyset, List<KeyMetadata> keys, String selection)
      throws InterruptedException {
    String name = keyset.name();
    if (keys.isEmpty()) {
      sayNone(keyset, selection);
    }
    for (KeyMetadata each : keys) {
      batch.perform(
          keyset,
          each.id(),
          done -> {
            say(
                name,
                Long.toString(each.id()),
                String.valueOf(done.response().message()),
                done.risks());
            batch.done();
          });
    }
  }

  private void destroyTogether(KeysetOwner keyset) {
    String name = keyset.name();
    List<Long> keys =
        Stream.of(KeyState.DESTROY_SCHEDULED, KeyState.DESTROYED)
            .flatMap(state -> compromised(keyset, state).stream())
            .map(KeyMetadata::id)
            .toList();
    if (keys.isEmpty()) {
      sayNone(keyset, "that is scheduled");
      return;
    }
    List<Long> accepted = batch.destroy(keyset, keys);
    KeysetStatus after = keyset.status();
    for (long id : accepted) {
      String key = Long.toString(id);
      say(name, key, Outcome.destroyed(id, after), keyset.erasureSearch().takeGaps(id));
      if (after.metadata().isErased(id)) {
        batch.done();
      } else {
        batch.leave(
            ExitCode.ATTENTION,
            new Batch.Left(
                name,
                key,
                "The destruction has no receipt yet (destruction-waiting).",
                batch.command(KeyAction.DESTROY, name, key)));
      }
    }
  }

  private void say(String keyset, String key, String message, List<Text> risks) {
    String shared =
        switch (batch.request().action()) {
          case SCHEDULE_DESTROY ->
              "Keys that are now scheduled for destruction, and no longer usable";
          case CANCEL_DESTROY -> "Keys that are no longer scheduled for destruction";
          default -> "Keys that are now destroyed";
        };
    batch.say(new Batch.Result(keyset, key, message, shared, risks));
  }

  /** An instance may have completed the destructions. Only the status has its receipts. */
  private void sayNone(KeysetOwner keyset, String selection) {
    String name = keyset.name();
    List<KeyMetadata> keys =
        keyset.status().metadata().keys().stream().filter(KeyMetadata::compromised).toList();
    boolean areDestroyed = !keys.isEmpty() && keys.stream().allMatch(KeyMetadata::erased);
    String message =
        areDestroyed
            ? "All compromised keys of keyset %s are destroyed, and have receipts.".formatted(name)
            : "Keyset %s has no compromised key %s.".formatted(name, selection);
    String shared =
        areDestroyed
            ? "All compromised keys of these keysets are destroyed, and have receipts"
            : "These keysets have no compromised key " + selection;
    batch.say(new Batch.Result(name, message, shared));
  }

  /** The compromised keys in a state, other than those with a receipt. */
  private static List<KeyMetadata> compromised(KeysetOwner keyset, KeyState state) {
    return keyset.data().metadata().keys().stream()
        .filter(key -> key.compromised() && !key.erased() && key.state() == state)
        .toList();
  }

  /** Another action for the same keysets. */
  private String command(KeyAction action) {
    return batch.command(action, batch.selected(), Option.COMPROMISED);
  }
}
