package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.fields.internal.rows.TableGroups;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.Ranges;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.sql.internal.syntax.Filter;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One count of a column. Each step reads a bounded part, in which the tenants take turns. An
 * unasked pass begins at a random place, so that instances which stop before its end read different
 * rows.
 */
final class Pass {

  /** How many rows one step reads. */
  static final int RANGE = 25_000;

  /** For how many rows of a step a row counts if it has a page of its own. */
  private static final int SCATTERED = 5;

  /**
   * What a pass has found so far.
   *
   * @param keys as they were when it began
   * @param failure why a query has failed, or null
   * @param seesAllRows whether no rows are hidden from it, as by row-level security
   * @param hasAllReferences whether no history and no schema of an undeclared tenant may have more
   */
  record Result(
      Instant beganAt,
      UsableKeys keys,
      Tally tally,
      boolean hasEnded,
      @Nullable RuntimeException failure,
      boolean seesAllRows,
      boolean hasAllReferences) {

    Result keeping(Tally earlier) {
      return new Result(
          beganAt, keys, tally.atLeast(earlier), hasEnded, failure, seesAllRows, hasAllReferences);
    }

    /** Whether the pass has seen every row, so that a zero is established. */
    boolean isComplete() {
      return hasEnded && failure == null && seesAllRows;
    }
  }

  /** What a pass has found so far in the rows of one tenant. */
  record Share(Column<?> rows, Tally tally, boolean hasEnded) {}

  private final RegisteredColumn column;

  private final UsableKeys keys;

  private final @Nullable IndexSample sample;

  private final Instant beganAt;

  private final boolean isAsked;
  private final @Nullable TableGroups table;
  private final Deque<Supplier<Walk<?>>> waiting = new ArrayDeque<>();
  private final List<Walk<?>> walks = new ArrayList<>();

  private boolean hasBegun;
  private boolean hasSkipped;
  private long left;
  private @Nullable RuntimeException failure;
  private boolean seesAllRows = true;
  private boolean hasAllReferences;

  /**
   * Sends no query.
   *
   * @param table reads the table for all columns of a request; null if the pass is unasked
   */
  Pass(
      RegisteredColumn column,
      UsableKeys keys,
      @Nullable IndexSample sample,
      Instant now,
      @Nullable TableGroups table) {
    this.column = column;
    this.keys = keys;
    this.sample = sample;
    this.beganAt = now;
    this.isAsked = table != null;
    this.table = table;
    this.hasAllReferences = !keys.someLackId();
  }

  /** Counts the next rows. A tenant that fails does not hold up the others. */
  List<Share> step() {
    List<Share> shares = new ArrayList<>();
    left = RANGE;
    while (left > 0 && !hasEnded()) {
      try {
        if (hasBegun) {
          shares.add(waiting.remove().get().step());
        } else {
          listTenants();
        }
      } catch (RuntimeException ex) {
        failure = failure == null ? ex : failure;
      }
    }
    return shares;
  }

  private void listTenants() {
    hasBegun = true;
    List<RegisteredColumn.Part> parts = new ArrayList<>(column.parts().get());
    Collections.rotate(parts, isAsked ? 0 : ThreadLocalRandom.current().nextInt());
    parts.forEach(part -> waiting.add(() -> begin(part)));
  }

  private Walk<?> begin(RegisteredColumn.Part part) {
    seesAllRows &= part.hidden().get().isEmpty();
    return begin(
        part.column().alongIndex(), table == null ? null : table.of(part.column()).orElse(null));
  }

  private <I> Walk<I> begin(Column<I> rows, @Nullable List<TableGroups.Range> counted) {
    Walk<I> walk = new Walk<>(rows, RowGroups.of(rows), counted);
    hasAllReferences &= rows.route().tenant() == null && !walk.groups.omitsHistory();
    walk.chooseStart();
    walks.add(walk);
    return walk;
  }

  boolean hasEnded() {
    return hasBegun && waiting.isEmpty();
  }

  /** Whether the pass has ended, and has skipped no table for its size. */
  boolean hasReadAll() {
    return hasEnded() && !hasSkipped;
  }

  UsableKeys keys() {
    return keys;
  }

  Result result() {
    Tally tally =
        walks.stream()
            .sorted(Comparator.comparing(each -> each.rows.what()))
            .map(each -> each.tally)
            .reduce(Tally.EMPTY, Tally::plus);
    return new Result(beganAt, keys, tally, hasEnded(), failure, seesAllRows, hasAllReferences);
  }

  /** The way through the rows of one tenant. */
  private final class Walk<I> {

    private final Column<I> rows;
    private final RowGroups<I> groups;
    private final Ranges<I> ranges;
    private final IndexSample.@Nullable Draw<I> draw;

    /** All ranges, if they were read together with other columns. */
    private final @Nullable List<TableGroups.Range> counted;

    private boolean isInParts;
    private Tally tally = Tally.EMPTY;

    Walk(Column<I> rows, RowGroups<I> groups, @Nullable List<TableGroups.Range> counted) {
      this.rows = rows;
      this.counted = counted;
      this.groups = groups;
      this.ranges = Ranges.ofAtMost(RANGE, rows);
      this.draw =
          sample == null || keys.enabled().isEmpty()
              ? null
              : sample.new Draw<>(groups, rows.what() + " by " + rows.sql().id());
    }

    void chooseStart() {
      isInParts = !isAsked && ranges.isLarge();
      if (isInParts && rows.sql().hasKey()) {
        ranges.startAfter(draw == null ? null : draw.position());
      }
    }

    Share step() {
      if (counted != null) {
        counted.forEach(range -> tally = with(range.rows(), range.groups()));
        return end();
      }
      if (isInParts && !rows.sql().hasKey()) { // it has no parts, so it is counted only on request
        seesAllRows = false;
        hasSkipped = true;
        return new Share(rows, tally, false);
      }
      if (isInParts && draw != null) {
        draw.beginPart();
      }
      int weight = ranges.areScattered() ? SCATTERED : 1;
      while (left > 0 && !ranges.hasEnded()) {
        long passed = ranges.passed();
        long before = tally.rows();
        tally =
            ranges
                .next((int) Math.max(1, left / weight), range -> with(range, groups.in(range)))
                .orElse(tally);
        left -= weight * Math.max(ranges.passed() - passed, tally.rows() - before);
      }
      if (ranges.hasEnded()) {
        return end();
      }
      waiting.add(() -> this);
      return new Share(rows, tally, false);
    }

    private Share end() {
      if (draw != null) {
        draw.end();
      }
      return new Share(rows, tally, true);
    }

    private Tally with(Filter range, List<RowGroups.Group> found) {
      Tally sum = tally;
      boolean hasCiphertexts = false;
      for (RowGroups.Group each : found) {
        hasCiphertexts |= each.content() == RowGroups.Content.CIPHERTEXT;
        sum = sum.plus(each, keys);
      }
      return draw == null || !hasCiphertexts
          ? sum
          : sum.plusStale(isInParts ? draw.staleInPart(range) : draw.staleIn(range));
    }
  }
}
