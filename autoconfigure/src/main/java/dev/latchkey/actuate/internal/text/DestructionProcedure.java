package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.rotation.KeysetStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Describes all steps that destroy a key of a keyset, before any of them is taken. */
public final class DestructionProcedure {

  private DestructionProcedure() {}

  /**
   * Returns the steps as text.
   *
   * @param ofStore the steps that the store and the KMS need
   * @param request returns the command that sends a request to the keyset
   */
  public static String of(
      KeysetStatus keyset, List<ErasureStep> ofStore, Function<Request, String> request) {
    List<ErasureStep> steps = new ArrayList<>();
    steps.add(
        new ErasureStep(
            "Once the key is retired, re-encrypt the data that it still protects. Latchkey cannot check whether backups, data that your own code encrypts, tokens or other applications still need the key.",
            keyset.data().stream().anyMatch(KeysetStatus.Data::reencryptable)
                ? List.of(request.apply(Request.reencrypt()))
                : List.of()));
    steps.add(
        new ErasureStep(
            "Schedule the destruction. The key no longer decrypts, until the action \"cancel-destroy\".",
            List.of(request.apply(Request.scheduleDestroy("KEY_ID")))));
    steps.add(
        new ErasureStep(
            "After %s, destroy the key. This cannot be undone."
                .formatted(DurationText.of(keyset.policy().destructionWait())),
            List.of(request.apply(Request.destroy("KEY_ID")))));
    steps.addAll(ofStore);
    steps.add(
        new ErasureStep(
            "The status shows a receipt. Destroy the backups that it names, and restart the"
                + " instances.",
            List.of()));

    StringBuilder text = new StringBuilder(introduction(keyset, !ofStore.isEmpty()));
    for (int i = 0; i < steps.size(); i++) {
      text.append("\n%s. %s\n".formatted(i + 1, steps.get(i).description()));
      steps.get(i).commands().forEach(command -> text.append("\n    " + command + "\n"));
    }
    return text.toString();
  }

  private static String introduction(KeysetStatus keyset, boolean needsOperator) {
    return "How to destroy a key of keyset %s. This request has changed nothing.\n%s\n"
        .formatted(
            keyset.id().name(),
            needsOperator
                ? "Words in capitals are placeholders. The response to \"destroy\" has the exact"
                    + " commands for an operator, except for the steps that the application may"
                    + " take on its own. Run only those commands."
                : "The store and the KMS do not list any step for an operator.");
  }
}
