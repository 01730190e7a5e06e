package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption.Rows;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The progress of a run on the page. It promises a time only while the run advances. */
record RunProgress(Reencryption run, RunState state) {

  static boolean isUnfinished(Reencryption run) {
    return !run.complete() && !run.outdated();
  }

  /** Draws an unfinished run as the cell of its keyset. */
  Markup cell() {
    Rows rows = RunText.rows(run);
    Long remaining = RunText.remaining(run, state);
    Duration left = left();
    double share =
        remaining == null ? 0 : (double) rows.read() / Math.max(1, rows.read() + remaining);
    String speed = left == null ? "running" : "about %s left".formatted(PageText.of(left));
    return PageRow.cell(
        Markup.of(
            "%s: <b>%s</b>",
            RunText.kind(run),
            remaining == null || remaining == 0
                ? PageText.count(rows.read(), "row") + " read"
                : (int) (100 * share) + "%"),
        Markup.of(
            "%s%s",
            TimeLine.share(isHalted() ? "halted" : "active", share, 1, left),
            standstill().orElse(speed)));
  }

  /** Returns why the run reads no rows now, or empty if it does. */
  Optional<String> standstill() {
    if (run.complete()) {
      return Optional.of(run.failed() > 0 ? "ended with failed rows" : "done");
    }
    if (state.awaitsInstance()) {
      return Optional.of("waiting for an instance");
    }
    return switch (state.phase()) {
      case PAUSED -> Optional.of("paused");
      case INTERRUPTED -> Optional.of("interrupted");
      case BETWEEN_PASSES -> Optional.ofNullable(RunText.waiting(state));
      case NONE, ENDED, OPEN -> Optional.empty();
    };
  }

  /** Returns the estimated time until the run has read all rows, or null if there is none. */
  @Nullable Duration left() {
    Rows rows = RunText.rows(run);
    Long remaining = RunText.remaining(run, state);
    return isHalted() || remaining == null || remaining == 0 || rows.perSecond() == 0
        ? null
        : Duration.ofSeconds(Math.max(1, remaining / rows.perSecond()));
  }

  private boolean isHalted() {
    return state.isPaused() || state.awaitsInstance() || run.problem() != null;
  }
}
