package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.IndexCounts;
import dev.latchkey.fields.internal.rows.IndexProbe;
import dev.latchkey.fields.internal.rows.IndexProbe.Unindexed;
import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.reencryption.internal.jdbc.Column;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rows of one index in all declared tenants, to which the rule applies as to one table. */
final class AllTenants {

  private static final Logger logger = LoggerFactory.getLogger(AllTenants.class);

  private final IndexCoverage.Index index;
  private final Function<Column<?>, IndexProbe> probes;

  /** The last look at each tenant that has rows without an index. */
  private final Map<String, Unindexed> findings = new ConcurrentHashMap<>();

  AllTenants(IndexCoverage.Index index, Function<Column<?>, IndexProbe> probes) {
    this.index = index;
    this.probes = probes;
  }

  void found(Column<?> place, Unindexed seen) {
    findings.compute(
        place.what(), (name, last) -> seen.ciphertexts() + seen.plaintexts() > 0 ? seen : null);
  }

  /** A run indexes ciphertexts, but leaves plaintext that the column refuses. */
  void rewritten() {
    findings.replaceAll(
        (name, it) -> new Unindexed(0, List.of(), it.plaintexts(), it.isDense(), it.isWhole()));
  }

  /** Empty if no declared tenant has rows without an index. */
  Optional<SearchRule.Effect> judge(boolean wasRefused) {
    Map<String, Unindexed> known = Map.copyOf(findings);
    List<Column<?>> all =
        index.places().get().stream()
            .sorted(Comparator.comparing(it -> known.containsKey(it.what())))
            .toList();
    Sum sum =
        new Sum(all, all.stream().filter(it -> known.containsKey(it.what())).toList(), probes);
    return all.stream()
        .flatMap(it -> Stream.ofNullable(known.get(it.what())))
        .reduce(Unindexed::plus)
        .map(
            seen ->
                new SearchRule(
                        sum, index, seen.ciphertexts() > 0 ? index.failedRows().getAsLong() : 0)
                    .apply(seen, wasRefused));
  }

  /**
   * Asks one tenant after another, until a limit is reached.
   *
   * @param all begins with the tenants without findings, whose indexed rows are found quickly
   */
  private record Sum(
      List<Column<?>> all, List<Column<?>> withFindings, Function<Column<?>, IndexProbe> probes)
      implements IndexCounts {

    @Override
    public long countUnindexed(RowGroups.Content content, long most) {
      long sum = 0;
      for (int i = 0; i < withFindings.size() && sum < most; i++) {
        sum += probes.apply(withFindings.get(i)).countUnindexed(content, most - sum);
      }
      return sum;
    }

    /** A tenant that fails does not hold up the others. Its own probe reports it. */
    @Override
    public long countIndexed(long most) {
      long sum = 0;
      for (int i = 0; i < all.size() && sum < most; i++) {
        try {
          sum += probes.apply(all.get(i)).countIndexed(most - sum);
        } catch (RuntimeException ex) {
          logger.debug("The {} are left out: {}", all.get(i).what(), ex.getClass().getName());
        }
      }
      return sum;
    }
  }
}
