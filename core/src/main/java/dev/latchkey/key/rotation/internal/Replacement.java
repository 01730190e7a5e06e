package dev.latchkey.key.rotation.internal;

import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.KeysetStatus.NextStep.Action;
import java.time.Instant;

/**
 * Says how the active key of a keyset is replaced in an emergency.
 *
 * @param mayBeUnique whether a forced rotation can let a unique index accept duplicates
 * @param inSteps whether the indexes have next columns
 * @param isHeldBack whether a step waits for an operator
 * @param runFollows whether a re-encryption follows without a request
 * @param isPaused whether an operator has paused the run
 */
record Replacement(
    boolean mayBeUnique,
    boolean inSteps,
    boolean isHeldBack,
    boolean runFollows,
    boolean isPaused) {

  static final Replacement UNHINDERED = new Replacement(false, false, false, false, false);

  /** The risk of changing the keys of an index without its checks. */
  static final String DUPLICATES =
      "A unique index accepts duplicates until the re-encryption is complete with the new key and no row has failed: pause writes to it until then.";

  /** Asks for force only if Latchkey does not replace the key. */
  Remedy remedy(KeysetStatus keyset, boolean refreshFails) {
    if (!keyset.access().owns()) {
      return Remedy.act(
          Text.of(
              "Ask the operators of %s, its owner, when they replace it.", keyset.id().owner()));
    }
    if (isPaused && inSteps && !keyset.frozen()) {
      return Remedy.act(
              Text.of(
                  "Resume the paused re-encryption. The compromised key stays active until that run has checked all rows."))
          .send(Request.reencrypt());
    }
    if (keyset.frozen() || isHeldBack) {
      return Remedy.act(
          Text.of(
              "Resolve the keyset's problem %s first, which holds back the replacement.",
              keyset.frozen() ? "keyset-frozen" : "rotation-blocked"));
    }
    if (keyset.signing() != null && keyset.metadata().spare().isEmpty()) {
      return Remedy.act(
          Text.of(
              "Make sure that the KMS can create a new key: until then, this key signs and verifies. Running instances try at each refresh, and show the KMS's reason as refresh-failed."));
    }
    if (refreshFails) {
      return Remedy.act(
          Text.of(
              "Resolve the failure of its store or KMS first, which can hold back the replacement."));
    }
    NextStep next = keyset.next();
    Instant at = next.at();
    boolean promotes = at != null && next.action() == Action.PROMOTE;
    if (inSteps) {
      return Remedy.waitFor(
          Text.of(
              "Latchkey checks all rows%s, and then replaces the key. Writes can continue.",
              promotes ? Text.of(" at %s", at) : ""));
    }
    if (keyset.template().family().outputsChange()
        && !promotes
        && (keyset.policy().period() == null || next.action() != Action.ADD_SPARE)) {
      return forced(keyset);
    }
    return Remedy.waitFor(
        Text.of(
            "Latchkey replaces it %s%s.",
            promotes ? Text.of("at %s", at) : "once every instance knows the next key",
            runFollows && !isPaused
                ? Text.of(", and then re-encrypts %s", Text.detail(rows(keyset), "its data"))
                : ""));
  }

  /** The columns of a table share their rows, so only a single column has a count of rows. */
  private static String rows(KeysetStatus keyset) {
    long count =
        keyset.references().values().stream().mapToLong(KeysetStatus.References::count).sum();
    return count < 2
            || !keyset.references().values().stream().allMatch(KeysetStatus.References::complete)
        ? "its data"
        : Text.number(count) + (keyset.data().size() == 1 ? " rows" : " values");
  }

  /** Replaces the key now. */
  Remedy forced(KeysetStatus keyset) {
    if (mayBeUnique) {
      return Remedy.act(
              Text.of(
                  "Pause writes to the indexed columns, and replace the key.%s",
                  (inSteps || keyset.template().family() != PrimitiveFamily.PRF)
                      ? ""
                      : " If you cannot pause them, add a nextColumn instead."))
          .send(Request.rotate().forced(DUPLICATES));
    }
    return Remedy.act(Text.of("Replace the key."))
        .send(
            Request.rotate()
                .forced(
                    keyset.template().family().outputsChange()
                        ? "A search misses the stored values until you compute them again with the new key."
                        : "Until its next refresh, an instance that does not know the new key cannot decrypt or verify new data."));
  }
}
