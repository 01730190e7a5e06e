package dev.latchkey.actuate.internal.text;

import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.data.RunState;
import org.jspecify.annotations.Nullable;

/** Says in one sentence what an action on a keyset has done. */
public final class Outcome {

  private Outcome() {}

  /**
   * The sentence with which the response begins.
   *
   * @param subject the ID of the key or the name of the data that the request named, or null
   * @param before the keys before the action
   */
  public static String of(
      KeyAction action,
      @Nullable String subject,
      KeysetMetadata before,
      KeysetStatus after,
      RunState run) {
    String keyset = after.id().name();
    long active = after.metadata().active().id();
    String key = "Key %s of keyset %s".formatted(subject, keyset);
    return switch (action) {
      case ROTATE ->
          active == before.active().id()
              ? "Keyset %s will rotate without a further request: key %s stays active until a running instance has checked all rows."
                  .formatted(keyset, active)
              : "Keyset %s rotated: key %s is active, and replaces key %s."
                  .formatted(keyset, active, before.active().id());
      case DISABLE -> key + " is disabled, and no longer decrypts or verifies.";
      case ENABLE -> key + " decrypts and verifies again.";
      case COMPROMISE ->
          "%s marked as compromised, and key %s is %s."
              .formatted(
                  subject == null ? "All keys of keyset %s are".formatted(keyset) : key + " is",
                  active,
                  after.metadata().active().compromised() ? untilReplaced(after, run) : "active");
      case SCHEDULE_DESTROY -> key + " is scheduled for destruction, and no longer usable.";
      case CANCEL_DESTROY -> key + " is no longer scheduled for destruction.";
      case DESTROY ->
          after.openDestructions().keySet().stream().anyMatch(id -> id.toString().equals(subject))
              ? key + " is being destroyed: the keyset's status shows the step that is still open."
              : key + " is destroyed.";
      case REENCRYPT ->
          "The data of keyset %s is being re-encrypted with key %s, in the background."
              .formatted(keyset, active);
      case DECRYPT -> decrypting(keyset, "plaintext");
      case COUNT ->
          after.data().isEmpty()
              ? "Keyset %s has no data that this instance can count.".formatted(keyset)
              : "This instance counted the data of keyset %s: each key shows its references."
                  .formatted(keyset);
      case FORGET -> "Keyset %s no longer waits for a count of %s.".formatted(keyset, subject);
      case REWRAP -> rewrapped(keyset, after.wrapping());
      case RESTORE -> "The store holds the keys of keyset %s again.".formatted(keyset);
    };
  }

  /**
   * The sentence for a decryption, after which the columns store plaintext or a converter's text.
   */
  public static String decrypting(String keyset, String plainForm) {
    return "The columns of keyset %s that are written as %s are being decrypted, in the background."
        .formatted(keyset, plainForm);
  }

  /**
   * The order of its keys determines which master key a process uses, so that need not be the
   * newest.
   */
  private static String rewrapped(String keyset, KeysetStatus.@Nullable Wrapping wrapping) {
    return wrapping != null && wrapping.document().kms().equals("master-key")
        ? "Keyset %s is wrapped by master key %s.".formatted(keyset, wrapping.document().key())
        : "Keyset %s is encrypted with the newest version of its key-encryption key."
            .formatted(keyset);
  }

  private static String untilReplaced(KeysetStatus keyset, RunState run) {
    if (run.isPaused() && keyset.template().family().outputsChange()) {
      return "still active, while the re-encryption is paused: attention says how to replace it";
    }
    return isReplacedAutomatically(keyset)
        ? "active until every instance knows its replacement"
        : "still active: attention says how to replace it";
  }

  /** Whether a compromised active key is replaced: one on whose outputs an index relies is not. */
  public static boolean isReplacedAutomatically(KeysetStatus keyset) {
    KeysetStatus.NextStep next = keyset.next();
    boolean addsSpare =
        next.action() == KeysetStatus.NextStep.Action.ADD_SPARE
            && next.at() != null
            && keyset.signing() == null; // a KMS has failed to create it
    return next.action() == KeysetStatus.NextStep.Action.PROMOTE || addsSpare;
  }
}
