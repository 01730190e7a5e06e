package dev.latchkey.fields.internal.watch;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.rows.IndexProbe;
import dev.latchkey.fields.internal.rows.RowGroups.Content;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The one rule for refusing the searches of an index: they would miss more rows than they can find,
 * or they did so when an unfinished run began to fill the index. It depends on the rows and on the
 * stored run, so a restart does not change it. Its counts stop once they decide.
 *
 * @param excused how many rows a run had to leave. They are reported as failed, and block no search
 */
record SearchRule(IndexProbe probe, UsableKeys keys, IndexCoverage.Index index, long excused) {

  /** What rows without an index do to searches. */
  enum Effect {
    /** Searches miss stray rows, or rows that a run has reported as failed. */
    MISSES_FEW,
    /** Searches miss more rows, but refusing them would do greater harm. */
    MISSES_MANY,
    REFUSED,
    /** Most rows are plaintext that the column refuses, as when a deployment lacks the mode. */
    REFUSED_FOR_PLAINTEXT;

    boolean refuses() {
      return this == REFUSED || this == REFUSED_FOR_PLAINTEXT;
    }
  }

  Effect apply(IndexProbe.Unindexed seen, boolean wasRefused) {
    long open = seen.ciphertexts() - excused;
    if (open > 0
        && (isBeingFilled(open, wasRefused)
            || areMost(Content.CIPHERTEXT, open, excused, seen.isWhole()))) {
      return Effect.REFUSED;
    }
    if (hasRefusedPlaintext(index, seen.plaintexts())
        && areMost(Content.PLAINTEXT, seen.plaintexts(), 0, seen.isWhole())) {
      return Effect.REFUSED_FOR_PLAINTEXT;
    }
    return open <= SomeRows.NAMED ? Effect.MISSES_FEW : Effect.MISSES_MANY;
  }

  /** A few plaintext rows are seed data, even if the table has no other rows yet. */
  static boolean hasRefusedPlaintext(IndexCoverage.Index index, long rows) {
    return rows > SomeRows.NAMED && index.refusesPlaintext().getAsBoolean();
  }

  /**
   * A run that fills an index changes most rows that it reads, unlike a repair. So does the run of
   * a rotation, but its remaining rows have older keys. A run reports only every few seconds, so an
   * instance that has seen the index empty does not wait for its figures.
   */
  private boolean isBeingFilled(long open, boolean wasRefused) {
    Set<Long> older = new HashSet<>(keys.enabled());
    older.remove(keys.active());
    Optional<RegisteredColumn.OpenRun> run;
    try {
      run = index.openRun().get();
    } catch (LatchkeyException ex) {
      return wasRefused; // the job reports that the store fails
    }
    return run.filter(
            it -> wasRefused || (2 * it.changed() > it.read() && foundInTime(older, open) < open))
        .isPresent();
  }

  /** Whether the rows without an index outnumber the others. Reads about as many as the fewer. */
  private boolean areMost(Content content, long seen, long ignored, boolean isWhole) {
    if (isWhole) {
      return probe.countIndexed(keys.enabled(), seen) < seen;
    }
    boolean areFew = seen < Pass.RANGE / 100;
    for (long limit = Pass.RANGE; ; limit *= 4) {
      long found =
          areFew || limit > Pass.RANGE
              ? probe.countIndexed(keys.enabled(), limit)
              : foundInTime(keys.enabled(), limit);
      if (found == limit && areFew) {
        return false; // the search for further rows could read the table
      }
      boolean areMore = probe.countUnindexed(content, found + ignored + 1) > found + ignored;
      if (found < limit || !areMore) {
        return areMore;
      }
    }
  }

  /** Indexed rows are found quickly, but a large table cannot show in time that it has none. */
  private long foundInTime(Set<Long> with, long most) {
    try {
      return probe.countIndexed(with, most);
    } catch (LatchkeyException ex) {
      if (!RowErrors.isTimeout(ex)) {
        throw ex;
      }
      return 0;
    }
  }
}
