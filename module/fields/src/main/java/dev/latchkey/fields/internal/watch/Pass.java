package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.Ranges;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.sql.internal.syntax.Filter;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One count of a column, tenant by tenant and range by range. Each step counts one range. */
final class Pass {

  /** How many rows one statement reads at most. */
  static final int RANGE = 20_000;

  /**
   * What a pass has found so far.
   *
   * @param keys as they were when it began
   * @param failure why there may be rows that it has not seen, or null
   * @param hasAllReferences whether no history and no schema of an undeclared tenant may have more
   */
  record Result(
      Instant beganAt,
      UsableKeys keys,
      Tally tally,
      boolean hasEnded,
      @Nullable RuntimeException failure,
      boolean hasAllReferences) {

    Result keeping(Tally earlier) {
      return new Result(beganAt, keys, tally.atLeast(earlier), hasEnded, failure, false);
    }

    /** Whether the pass has seen every row, so that a zero is established. */
    boolean isComplete() {
      return hasEnded && failure == null;
    }
  }

  /** What a pass has found so far in the rows of one tenant. */
  record Share(Column<?> rows, Tally tally, boolean hasEnded) {}

  private final RegisteredColumn column;

  private final UsableKeys keys;

  private final @Nullable IndexSample sample;

  private final Instant beganAt;

  private @Nullable Deque<RegisteredColumn.Part> waiting;

  private @Nullable Walk<?> current;

  private Tally finished = Tally.EMPTY;

  private @Nullable RuntimeException failure;

  private boolean hasAllReferences;

  private boolean wasCutShort;

  Pass(RegisteredColumn column, UsableKeys keys, @Nullable IndexSample sample, Instant now) {
    this.column = column;
    this.keys = keys;
    this.sample = sample;
    this.beganAt = now;
    this.hasAllReferences = !keys.someLackId();
  }

  /** Counts the next range. A tenant that fails does not hold up the others. */
  Optional<Share> step() {
    try {
      Optional<Share> share = Optional.ofNullable(walk()).map(Walk::step);
      if (share.filter(Share::hasEnded).isPresent()) {
        endWalk();
      }
      return share;
    } catch (RuntimeException ex) {
      fail(ex);
      wasCutShort = true;
      endWalk();
      return Optional.empty();
    }
  }

  private @Nullable Walk<?> walk() {
    if (waiting == null) {
      waiting = new ArrayDeque<>(); // stays empty if the tenants cannot be listed
      waiting.addAll(column.parts().get());
    }
    if (current == null && !waiting.isEmpty()) {
      RegisteredColumn.Part next = waiting.remove();
      next.hidden().get().ifPresent(this::fail);
      current = begin(next.column());
    }
    return current;
  }

  private <I> Walk<I> begin(Column<I> rows) {
    RowGroups<I> groups = RowGroups.of(rows);
    hasAllReferences &= rows.route().tenant() == null && !groups.omitsHistory();
    return new Walk<>(rows, groups);
  }

  private void endWalk() {
    finished = tally();
    current = null;
  }

  private void fail(RuntimeException reason) {
    failure = failure == null ? reason : failure;
  }

  private Tally tally() {
    return current == null ? finished : finished.plus(current.tally);
  }

  /** Whether the pass has left out rows that are visible. */
  boolean wasCutShort() {
    return wasCutShort;
  }

  Result result() {
    boolean hasEnded = current == null && waiting != null && waiting.isEmpty();
    return new Result(beganAt, keys, tally(), hasEnded, failure, hasAllReferences);
  }

  /** The way through the rows of one tenant. */
  private final class Walk<I> {

    private final Column<I> rows;

    private final RowGroups<I> groups;

    private final Ranges<I> ranges;

    private final IndexSample.@Nullable Draw<I> draw;

    private Tally tally = Tally.EMPTY;

    Walk(Column<I> rows, RowGroups<I> groups) {
      this.rows = rows;
      this.groups = groups;
      this.ranges = Ranges.ofAtMost(RANGE, rows);
      this.draw =
          sample == null || keys.enabled().isEmpty()
              ? null
              : sample.new Draw<>(groups, rows.what());
    }

    Share step() {
      tally = ranges.next(this::with).orElse(tally);
      if (ranges.hasEnded() && draw != null) {
        draw.end();
      }
      return new Share(rows, tally, ranges.hasEnded());
    }

    private Tally with(Filter range) {
      Tally sum = tally;
      boolean hasCiphertexts = false;
      for (RowGroups.Group each : groups.in(range)) {
        hasCiphertexts |= each.content() == RowGroups.Content.CIPHERTEXT;
        sum = sum.plus(each, keys);
      }
      return draw == null || !hasCiphertexts ? sum : sum.plusStale(draw.staleIn(range));
    }
  }
}
