package dev.latchkey.action.internal;

import dev.latchkey.actuate.RotationDescriptor.Performed;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.internal.TimeText;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Schedules, cancels or performs the destruction of each compromised key. */
record EndCompromisedKeys(Batch batch, UncountedData uncounted, Clock clock) {

  void schedule() throws InterruptedException {
    for (KeysetOwner each : batch.keysets()) {
      List<KeyMetadata> keys = compromised(each, KeyState.COMPROMISED);
      if (each.data().metadata().active().compromised()) {
        batch.skipUnreplaced(each);
      } else if (batch.isForAllKeysets() && !keys.isEmpty() && uncounted.of(each).isPresent()) {
        leaveUnscheduled(each, keys);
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
        "Re-encrypt the data that needs a compromised key, and schedule the destruction again.",
        command(KeyAction.SCHEDULE_DESTROY));
  }

  void destroy() throws InterruptedException {
    for (KeysetOwner each : batch.keysets()) {
      // scheduled keys first: writing a receipt would use up the new version of the
      // key-encryption key that an operator has created for the next destruction
      List<KeyMetadata> keys = new ArrayList<>(compromised(each, KeyState.DESTROY_SCHEDULED));
      keys.addAll(compromised(each, KeyState.DESTROYED));
      perform(each, keys, "that is scheduled");
      if (each.data().metadata().active().compromised()) {
        batch.skipUnreplaced(each);
      }
      List<KeyMetadata> remaining = compromised(each, KeyState.COMPROMISED);
      if (!remaining.isEmpty()) {
        leaveUnscheduled(each, remaining);
      }
    }
    if (batch.hasLeftItems()) {
      batch.next("Repeat this command until each key has a receipt.", command(KeyAction.DESTROY));
    } else {
      batch.note(
          "Next: Restart the instances, whose memory may still hold destroyed keys. Older backups hold those keys too.");
    }
  }

  private void leaveUnscheduled(KeysetOwner keyset, List<KeyMetadata> keys) {
    batch.skip(
        keyset.name(),
        "These compromised keys are not scheduled for destruction: %s.%s"
            .formatted(
                keys.stream().map(it -> Long.toString(it.id())).collect(Collectors.joining(", ")),
                uncounted
                    .of(keyset)
                    .map(
                        " %s Move that data to the active key first, or it is lost with these keys."
                            ::formatted)
                    .orElse("")),
        batch.command(KeyAction.SCHEDULE_DESTROY.text(), keyset.name(), Option.COMPROMISED));
  }

  private void perform(KeysetOwner keyset, List<KeyMetadata> keys, String selection)
      throws InterruptedException {
    String name = keyset.name();
    if (keys.isEmpty()) {
      batch.say(name, "Keyset %s has no compromised key %s.".formatted(name, selection), null);
    }
    for (KeyMetadata each : keys) {
      String key = Long.toString(each.id());
      batch.perform(name, key, performed -> ended(name, key, performed));
    }
  }

  private void ended(String keyset, String key, Performed performed) {
    batch.say(keyset, performed.message(), performed.risk());
    if (RotationOperations.isOpen(performed, key)) {
      batch.leave(
          ExitCode.ATTENTION,
          new Batch.Left(
              keyset,
              key,
              "The destruction has no receipt yet. Have an operator resolve its problem destruction-waiting first.",
              batch.command(performed.action(), keyset, key)));
    } else {
      batch.done();
    }
  }

  /** The compromised keys in a state, other than those with a receipt. */
  private static List<KeyMetadata> compromised(KeysetOwner keyset, KeyState state) {
    return keyset.data().metadata().keys().stream()
        .filter(key -> key.compromised() && !key.erased() && key.state() == state)
        .toList();
  }

  /** Another action for the same keysets. */
  private String command(KeyAction action) {
    return batch.command(action.text(), batch.request().name(), Option.COMPROMISED);
  }
}
