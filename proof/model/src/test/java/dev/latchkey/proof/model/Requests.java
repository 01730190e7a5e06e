package dev.latchkey.proof.model;

import static dev.latchkey.key.KeyState.COMPROMISED;
import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static dev.latchkey.key.KeyState.DISABLED;
import static dev.latchkey.key.KeyState.RETIRED;

import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An operator who sends any action at any time. */
record Requests(Fleet fleet, Checks checks, Excuses excuses, Consumer<Outcome> reached) {

  /** Sends {@code rotate} or {@code compromise}. */
  Result promote(KeyAction action, Instance instance, Step step) {
    Optional<String> refusal = instance.send(action, step.keyset(), null, step.force());
    if (refusal.isEmpty() && step.force()) {
      fleet.forcedPromotionOn(instance);
    }
    return Result.of(refusal);
  }

  Result reencrypt(Instance instance, Step step) {
    Optional<String> refusal = instance.send(KeyAction.REENCRYPT, step.keyset(), null, false);
    if (refusal.orElse("").contains("rolled back")) {
      reached.accept(Outcome.REENCRYPTION_REFUSED_AFTER_ROLLBACK);
    }
    return Result.of(refusal);
  }

  /** Sends {@code disable} or {@code schedule-destroy}. */
  Result end(KeyAction action, Instance instance, Step step) {
    Set<KeyState> states =
        action == KeyAction.DISABLE ? Set.of(RETIRED) : Set.of(RETIRED, DISABLED, COMPROMISED);
    Long key = choose(instance, step, states).orElse(null);
    if (key == null) {
      return Result.NOT_APPLICABLE;
    }
    Optional<String> refusal = instance.send(action, step.keyset(), key, step.force());
    String reason = refusal.orElse("");
    if (refusal.isEmpty() && step.force()) {
      excuses.endForced(key);
    } else if (reason.contains("are still encrypted")) {
      reached.accept(Outcome.END_REFUSED_FOR_ROWS);
    } else if (reason.contains("cannot count") && checks.neededKeys(step.keyset()).contains(key)) {
      reached.accept(Outcome.END_REFUSED_FOR_MISSING_ENTITY);
    }
    return Result.of(refusal);
  }

  Result undoEnd(Instance instance, Step step) {
    return choose(instance, step, Excuses.ENDED)
        .map(
            key -> {
              boolean disabled = instance.keys(step.keyset(), Set.of(DISABLED)).contains(key);
              KeyAction action = disabled ? KeyAction.ENABLE : KeyAction.CANCEL_DESTROY;
              return Result.of(instance.send(action, step.keyset(), key, false));
            })
        .orElse(Result.NOT_APPLICABLE);
  }

  Result destroy(Instance instance, Step step) {
    Long key = choose(instance, step, Set.of(DESTROY_SCHEDULED)).orElse(null);
    if (key == null) {
      return Result.NOT_APPLICABLE;
    }
    Optional<String> refusal = instance.send(KeyAction.DESTROY, step.keyset(), key, step.force());
    if (refusal.isEmpty() && instance.metadata(step.keyset()).isErased(key)) {
      reached.accept(Outcome.KEY_DESTROYED);
    } else if (refusal.orElse("").contains("are still encrypted")) {
      reached.accept(Outcome.DESTRUCTION_REFUSED_FOR_ROWS);
    }
    return Result.of(refusal);
  }

  private static Optional<Long> choose(Instance instance, Step step, Set<KeyState> states) {
    List<Long> keys = instance.keys(step.keyset(), states);
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(keys.get(keys.size() - 1 - step.choice() % keys.size()));
  }
}
