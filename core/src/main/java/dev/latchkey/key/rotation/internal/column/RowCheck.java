package dev.latchkey.key.rotation.internal.column;

import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the runs of a keyset have established for its next step.
 *
 * @param columnsSince when the first run with all next columns began; null if none has begun
 * @param objection why the rows do not allow the step; null if a check has found them all correct
 * @param isFault whether the objection needs an operator, instead of time
 */
public record RowCheck(@Nullable Instant columnsSince, @Nullable Block objection, boolean isFault) {

  /** No run has the next columns yet. */
  public static final RowCheck NOT_BEGUN = pending(null, "a run has to fill the next column first");

  public static RowCheck passed(Instant columnsSince) {
    return new RowCheck(columnsSince, /* objection= */ null, /* isFault= */ false);
  }

  public static RowCheck pending(@Nullable Instant columnsSince, String reason) {
    return new RowCheck(columnsSince, new Block(reason, "Wait: it needs no request."), false);
  }

  public static RowCheck failed(@Nullable Instant columnsSince, String reason, String fix) {
    return new RowCheck(columnsSince, new Block(reason, fix), true);
  }

  /** A fault that a further run has to confirm as fixed. */
  public static RowCheck needsRun(@Nullable Instant columnsSince, String reason, String fix) {
    return new RowCheck(
        columnsSince,
        new Block(reason, Remedy.act(Text.valueOf(fix)).send(Request.reencrypt())),
        true);
  }

  /** The keys and columns that all instances have had time to follow, so that a check counts. */
  public record Due(IndexKeys keys, Instant columnsSince) {}
}
