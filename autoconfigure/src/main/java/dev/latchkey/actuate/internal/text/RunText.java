package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption.Rows;
import dev.latchkey.key.rotation.internal.data.RunPause;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Words the state of a run, for the terminal and the page. */
public final class RunText {

  private RunText() {}

  /** The sentences with which the response to {@code pause} begins. */
  public static String paused(RunPause pause, KeysetStatus keyset, RunState state) {
    Reencryption run = keyset.reencryption();
    String name = keyset.id().name();
    if (run == null || !(pause.isNew() || state.isPaused())) {
      return "Keyset %s has no unfinished run, so there is nothing to pause.".formatted(name);
    }
    String subject = subject(run, name);
    if (!pause.isNew()) {
      return subject + " is already paused.";
    }
    if (pause.worker() == null) {
      return subject + " is paused. No instance was working on it.";
    }
    String effect =
        pause.isSilent()
            ? "Its worker %s has stopped reporting. If that process still runs but cannot reach the store, it keeps writing."
            : "Its writes end within ten seconds plus one batch, unless its worker %s cannot reach the store.";
    return "%s is paused. %s Only stopping that process is certain to end the writes."
        .formatted(subject, effect.formatted(pause.worker()));
  }

  /** The sentences on the rate of a run, after a space; empty if no rate is stored. */
  public static String rate(KeysetStatus keyset, RunState state) {
    Reencryption run = keyset.reencryption();
    Long rate = run == null ? null : run.rate();
    String reason = state.reasonToIgnoreRate();
    if (rate != null) {
      return " This run and later runs are limited to %s rows per second."
          .formatted(Text.number(rate));
    }
    return reason == null
        ? ""
        : " The rate of earlier runs does not apply to this run, because %s.".formatted(reason);
  }

  /** The rate as a further item in a run's figures; empty if the run has no limit. */
  public static String limit(Reencryption run) {
    return run.rate() == null ? "" : ", limited to %s rows per second".formatted(run.rate());
  }

  /** {@code Re-encryption} or {@code Decryption}. */
  public static String kind(Reencryption run) {
    return run.action().equals(KeyAction.DECRYPT.text()) ? "Decryption" : "Re-encryption";
  }

  /** The beginning of a sentence about the run of a keyset. */
  public static String subject(Reencryption run, String keyset) {
    return "The %s of keyset %s".formatted(kind(run).toLowerCase(Locale.ROOT), keyset);
  }

  /** The figures of a run in rows. A stored run may have counted only values. */
  public static Rows rows(Reencryption run) {
    return Objects.requireNonNullElse(
        run.rows(),
        new Rows(run.read(), run.reencrypted(), run.failed(), run.remaining(), run.perSecond()));
  }

  /** Returns the rows that are left, or null. After a wait between passes, all are read again. */
  public static @Nullable Long remaining(Reencryption run, RunState state) {
    return run.complete() || state.awaitsNextPass() ? null : rows(run).remaining();
  }

  /** The progress of a run, in one line. */
  public static String line(Reencryption run, RunState state) {
    Rows rows = rows(run);
    String figures =
        "%s %s: %s rows read, %s changed, %s failed"
            .formatted(kind(run), stateOf(run, state), rows.read(), rows.changed(), rows.failed());
    if (run.complete() || run.outdated()) {
      return figures + limit(run);
    }
    Long remaining = remaining(run, state);
    return figures
        + (remaining == null ? "" : ", %s remaining".formatted(remaining))
        + (remaining == null || rows.perSecond() == 0 || !state.hasWorker()
            ? ""
            : ", about %s left"
                .formatted(PageText.of(Duration.ofSeconds(1 + remaining / rows.perSecond()))))
        + limit(run)
        + (run.problem() == null || state.isPaused() ? "" : "; " + run.problem());
  }

  private static String stateOf(Reencryption run, RunState state) {
    if (run.complete()) {
      return run.failed() > 0 ? "ended with failed rows" : "complete";
    }
    if (run.outdated()) {
      return "outdated";
    }
    if (state.isPaused()) {
      return "paused";
    }
    return state.hasWorker()
        ? "in progress on instance " + run.instance()
        : Objects.requireNonNullElse(waiting(state), "waiting for an instance");
  }

  /** Returns what a run between its passes waits for, and how long; null for any other run. */
  public static @Nullable String waiting(RunState state) {
    if (!state.awaitsNextPass()) {
      return null;
    }
    Duration left = state.timeToNextPass();
    return "waiting %sfor all instances to use the new key"
        .formatted(left == null ? "" : inMinutes(left) + " ");
  }

  /** A terminal prints the line whenever it changes, so it has no seconds. */
  private static String inMinutes(Duration time) {
    long minutes = time.plusMinutes(1).minusNanos(1).toMinutes();
    return minutes > 1 ? "about %s minutes".formatted(minutes) : "up to a minute";
  }
}
