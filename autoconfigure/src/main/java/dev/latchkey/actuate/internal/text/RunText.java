package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.RunPause;
import org.jspecify.annotations.Nullable;

/** Says what a pause or a rate has done to the run of a keyset. */
public final class RunText {

  private RunText() {}

  /** The sentences with which the response to {@code pause} begins. */
  public static String paused(RunPause pause, KeysetStatus keyset) {
    KeysetStatus.Reencryption run = keyset.reencryption();
    String name = keyset.id().name();
    if (run == null || !(pause.isNew() || RunPause.holds(run))) {
      return "Keyset %s has no unfinished run, so there is nothing to pause.".formatted(name);
    }
    String subject =
        "The %s of keyset %s"
            .formatted(
                run.action().equals(KeyAction.DECRYPT.text()) ? "decryption" : "re-encryption",
                name);
    if (!pause.isNew()) {
      return subject + " is already paused.";
    }
    return pause.worker() == null
        ? subject + " is paused. No instance was working on it."
        : "%s is paused. Its writes end within ten seconds plus one batch, unless its worker %s cannot reach the store."
            .formatted(subject, pause.worker());
  }

  /** The sentences on the rate of a run, after a space; empty if no rate is stored. */
  public static String rate(KeysetData data) {
    Long rate = data.runs().rate().orElse(null);
    return rate != null
        ? " This run and later runs are limited to %s rows per second.".formatted(Text.number(rate))
        : data.runs()
            .reasonToIgnoreRate()
            .map(" The rate of earlier runs does not apply to this run, because %s."::formatted)
            .orElse("");
  }

  /** The rate as a further item in a run's figures; empty if the run has no limit. */
  public static String limit(@Nullable Long rate) {
    return rate == null ? "" : ", limited to %s rows per second".formatted(rate);
  }
}
