package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How often each key protected something, added up over all instances. Stored in plaintext, in a
 * document next to that of the keyset: anyone who changes it can only advance or delay a rotation.
 */
public final class UsageTotals {

  private static final long MOST = 1L << 62;

  private final SharedDocument<Content> counters;

  public UsageTotals(KeysetStore counters) {
    this.counters = new SharedDocument<>(counters, Content.class, "a usage counter");
  }

  public static UsageTotals nextTo(KeysetStore keysets) {
    return new UsageTotals(new CompanionDocuments(keysets, "usage"));
  }

  /** Reads the totals by key ID; empty if there is no counter. */
  public Optional<Map<Long, Long>> load(KeysetId keyset) {
    return counters.load(keyset).map(Content::protectedCounts);
  }

  /**
   * Adds what one instance counted.
   *
   * @param more by key id; negative to take back what was counted ahead
   * @param ended ids of keys that protect nothing anymore, whose totals are removed
   * @param createIfAbsent whether to create a missing counter
   * @return the totals by key id; empty if there is no counter and it may not be created
   * @throws dev.latchkey.LatchkeyException if the counter cannot be read or written; after a {@link
   *     dev.latchkey.StoreUnavailableException} it may have been added or not
   */
  public Optional<Map<Long, Long>> add(
      KeysetId keyset, Map<Long, Long> more, Set<Long> ended, boolean createIfAbsent) {
    Map<Long, Long> added = new TreeMap<>(more);
    Optional<Content> none =
        createIfAbsent ? Optional.of(new Content(1, Map.of())) : Optional.empty();
    return counters
        .change(
            keyset,
            none,
            before -> {
              Content after = added.isEmpty() ? before : before.with(added, ended);
              // another attempt may follow this very write, whose response was lost: nothing is
              // taken back twice
              added.values().removeIf(count -> count < 0);
              return after;
            })
        .map(Content::protectedCounts);
  }

  /**
   * The counter of a keyset whose keys protected something.
   *
   * @return where it is; empty if nothing was counted
   * @throws dev.latchkey.LatchkeyException if it cannot be read
   */
  public Optional<String> used(KeysetId keyset) {
    return counters
        .load(keyset)
        .filter(content -> !content.protectedCounts().isEmpty())
        .map(content -> counters.store().location(keyset));
  }

  /**
   * The content of the document.
   *
   * @param protectedCounts by key id
   */
  private record Content(int format, Map<Long, Long> protectedCounts) {

    private Content {
      protectedCounts = Collections.unmodifiableMap(new TreeMap<>(protectedCounts));
      if (format != 1 || !protectedCounts.values().stream().allMatch(Content::isCount)) {
        throw new IllegalArgumentException("not a usage counter of format 1");
      }
    }

    /** Whether a number can be a count, and further ones can be added. */
    private static boolean isCount(@Nullable Long number) {
      return number != null && number >= 0 && number <= MOST;
    }

    private Content with(Map<Long, Long> more, Set<Long> ended) {
      Map<Long, Long> totals = new TreeMap<>(protectedCounts);
      more.forEach((id, count) -> totals.merge(id, count, (a, b) -> Math.min(MOST, a + b)));
      totals.keySet().removeAll(ended);
      totals.values().removeIf(total -> total <= 0);
      return new Content(format, totals);
    }
  }
}
