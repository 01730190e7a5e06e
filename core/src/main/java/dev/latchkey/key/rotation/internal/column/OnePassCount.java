package dev.latchkey.key.rotation.internal.column;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the references to all keys of a keyset in one pass, for the status. No key ends by it. */
public interface OnePassCount {

  /**
   * The references by key ID, without the keys that have none.
   *
   * @param at when the pass began
   * @param isPartial whether it has read only some rows, so that there may be more references
   */
  record Totals(Map<Long, Long> byKey, Instant at, boolean isPartial) {

    public long of(long key) {
      return byKey.getOrDefault(key, 0L);
    }
  }

  /**
   * Counts columns on this thread. Those of one table may share their statements. The result lacks
   * a column in which only a count for each key finds all references.
   */
  Map<OnePassCount, Totals> countAllNow(List<OnePassCount> columns);

  /** Returns the last count, unless a run or a rotation has outdated it. Sends no query. */
  Optional<Totals> last();

  /** How many references to a key the last count, even of a part, has met. Sends no query. */
  long seen(long key);
}
