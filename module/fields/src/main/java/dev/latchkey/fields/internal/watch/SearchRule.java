package dev.latchkey.fields.internal.watch;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.rows.IndexCounts;
import dev.latchkey.fields.internal.rows.IndexProbe;
import dev.latchkey.fields.internal.rows.RowGroups.Content;
import dev.latchkey.sql.internal.dialect.RowErrors;

/**
 * The one rule for refusing the searches of an index: they would miss more rows than they can find,
 * or they did so when an unfinished run began to fill the index. It depends on the rows and on the
 * stored run, so a restart does not change it. Its counts stop once they decide.
 *
 * @param excused how many rows a run had to leave. They are reported as failed, and block no search
 */
record SearchRule(IndexCounts probe, IndexCoverage.Index index, long excused) {

  private static final int MOST_SEEDED = 100;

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
        && (isBeingFilled(wasRefused) || areMost(Content.CIPHERTEXT, open, excused, seen))) {
      return Effect.REFUSED;
    }
    if (hasRefusedPlaintext(index, seen.plaintexts())
        && !areSeedData(seen)
        && areMost(Content.PLAINTEXT, seen.plaintexts(), 0, seen)) {
      return Effect.REFUSED_FOR_PLAINTEXT;
    }
    return open <= SomeRows.NAMED ? Effect.MISSES_FEW : Effect.MISSES_MANY;
  }

  /** A few plaintext rows are seed data, even if the table has no other rows yet. */
  static boolean hasRefusedPlaintext(IndexCoverage.Index index, long rows) {
    return rows > SomeRows.NAMED && index.refusesPlaintext().getAsBoolean();
  }

  /** So are some more, in a table in which the application has saved rows of its own. */
  private boolean areSeedData(IndexProbe.Unindexed seen) {
    return seen.isWhole() && seen.plaintexts() <= MOST_SEEDED && foundInTime(1) > 0;
  }

  /** A run reports with a delay, so an instance that has seen the index empty does not wait. */
  private boolean isBeingFilled(boolean wasRefused) {
    try {
      return index.openRun().get().filter(run -> run.fills() || wasRefused).isPresent();
    } catch (LatchkeyException ex) {
      return wasRefused; // the job reports that the store fails
    }
  }

  /** Whether the rows without an index outnumber the others. Reads about as many as the fewer. */
  private boolean areMost(Content content, long rows, long ignored, IndexProbe.Unindexed seen) {
    if (seen.isWhole()) {
      return probe.countIndexed(rows) < rows;
    }
    boolean areFew = !seen.isDense() && rows < Pass.RANGE / 2;
    for (long limit = Pass.RANGE; ; limit *= 4) {
      long found = areFew || limit > Pass.RANGE ? probe.countIndexed(limit) : foundInTime(limit);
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
  private long foundInTime(long most) {
    try {
      return probe.countIndexed(most);
    } catch (LatchkeyException ex) {
      if (!RowErrors.isTimeout(ex)) {
        throw ex;
      }
      return 0;
    }
  }
}
