package dev.latchkey.fields.internal.rows;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.reencryption.internal.jdbc.Ranges;
import dev.latchkey.sql.internal.syntax.Filter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks for the first rows whose two index columns have unexpected keys. A query reads the table
 * only if no database index begins with its column.
 *
 * @param rows the first column, for one tenant
 * @param next the name of the next column
 */
public record PairProbe(RowGroups<?> rows, String next, KeysetMetadata keys, int timeoutSeconds) {

  /**
   * Whether the queries below would read a large table, of which a random part has only the active
   * key.
   */
  public boolean canBeSpared(int part) {
    if (probe().hasDatabaseIndex()
        || !rows.column().sql().hasKey()
        || !Ranges.ofAtMost(part, rows.column()).isLarge()) {
      return false;
    }
    Ranges<?> ranges = Ranges.ofAtMost(part, rows.column().alongIndex());
    ranges.startAfter(null);
    while (ranges.passed() == 0 && !ranges.hasEnded()) {
      if (!ranges
          .next(range -> probe().ids(firstIsNotCurrent().and(range), 1).isEmpty())
          .orElse(true)) {
        return false;
      }
    }
    return true;
  }

  /** The IDs of rows that no constraint compares with what these keys write. */
  public List<String> unguarded(int most) {
    return probe().ids(neitherIsCurrent(), most);
  }

  /** The IDs of rows that have another key than the active one, and no next index. */
  public List<String> unguardedWithoutNext(int most) {
    return probe().ids(firstIsNotCurrent().and(Filter.of(next + " is null")), most);
  }

  /**
   * The IDs of {@linkplain #unguarded unguarded} rows that name a key which the keyset never had.
   */
  public List<String> unguardedOfUnknownKeys(int most) {
    return ofUnknownKeys(neitherIsCurrent(), most);
  }

  /** The IDs of all rows that name such a key. */
  public List<String> ofUnknownKeys(int most) {
    return ofUnknownKeys(Filter.ALL, most);
  }

  private List<String> ofUnknownKeys(Filter among, int most) {
    Set<Long> known =
        Stream.concat(keys.keys().stream().map(KeyMetadata::id), keys.destroyed().stream().boxed())
            .collect(Collectors.toSet());
    return Stream.of(rows.column().sql().column(), next)
        .flatMap(it -> probe().ids(IndexProbe.namingNoneOf(known, it).and(among), most).stream())
        .distinct()
        .limit(most)
        .toList();
  }

  /** The IDs of rows that are indexed with the active key or an earlier one. */
  public List<String> indexed(int most) {
    return probe().indexed(most);
  }

  private Filter neitherIsCurrent() {
    return firstIsNotCurrent()
        .and(IndexProbe.namingNoneOf(Set.of(IndexKeys.of(keys).next()), next));
  }

  private Filter firstIsNotCurrent() {
    return IndexProbe.namingNoneOf(Set.of(keys.active().id()), rows.column().sql().column());
  }

  private IndexProbe probe() {
    Set<Long> used =
        keys.keys().stream()
            .filter(key -> key.state() != KeyState.PENDING && key.state() != KeyState.DESTROYED)
            .map(KeyMetadata::id)
            .collect(Collectors.toSet());
    return new IndexProbe(rows, used, timeoutSeconds);
  }
}
