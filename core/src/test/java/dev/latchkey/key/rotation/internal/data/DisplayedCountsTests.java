package dev.latchkey.key.rotation.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.HiddenRowsException;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The counts that the status shows, which may be partial or come from the background. */
class DisplayedCountsTests {

  private final TestData orders = new TestData(PrimitiveFamily.AEAD);
  private final KeysetData data = orders.data;
  private final TestData.Column emails = orders.column("emails");

  @Test
  void showsNoZeroWhenAPassIsPartial() {
    pass(Map.of(1L, 4L), /* isPartial= */ true);
    assertThat(data.lastCounts()).containsOnlyKeys(1L);

    data.count();

    assertThat(data.lastCounts())
        .containsEntry(1L, count(4, /* complete= */ false))
        .containsEntry(2L, new KeysetStatus.References(0, orders.clock.instant(), false, Map.of()));
  }

  @Test
  void replacesACountWithAPartialOneOnlyWhenThatIsHigher() {
    emails.rows.put(1L, 4L);
    data.count();
    KeysetStatus.References first = count(4, /* complete= */ true);

    pass(Map.of(1L, 4L), /* isPartial= */ true);
    assertThat(data.lastCounts()).containsEntry(1L, first);
    pass(Map.of(1L, 5L), /* isPartial= */ true);
    assertThat(data.lastCounts()).containsEntry(1L, count(5, /* complete= */ false));
    pass(Map.of(), /* isPartial= */ false);
    assertThat(data.lastCounts()).containsEntry(1L, count(0, /* complete= */ true));
  }

  @Test
  void dropsAPassWhenARunHasMovedRowsSince() {
    data.onRowsRead(() -> orders.job.calls.add("read"));
    pass(Map.of(1L, 4L), /* isPartial= */ false);
    assertThat(data.lastCounts()).containsOnlyKeys(1L, 2L);
    orders.clock.advance(Duration.ofSeconds(1));

    data.rowsRead();

    assertThat(data.lastCounts()).isEmpty();
    assertThat(orders.job.calls).containsExactly("read");
  }

  @Test
  void showsRowsOfTheSpareOnlyWhenNoNextColumnExplainsThem() {
    pass(Map.of(3L, 4L), /* isPartial= */ false);
    assertThat(data.lastCounts()).containsEntry(3L, count(4, /* complete= */ true));

    emails.pair = new TestData.Pair();

    assertThat(data.lastCounts()).containsOnlyKeys(1L, 2L);
  }

  @Test
  void reportsHiddenRowsOnlyWhenAStepWaitsForACount() {
    emails.failure = new HiddenRowsException("A policy hides rows", "Use another role.");
    assertThat(data.inspect(false)).isEmpty();
    assertThat(data.inspect(true))
        .map(Problem::text)
        .singleElement()
        .asString()
        .contains("emails cannot be counted", "Use another role.");

    emails.failure = new IllegalStateException();
    assertThat(data.inspect(false)).hasSize(1);
    emails.failure = null;
    assertThat(data.inspect(true)).isEmpty();
  }

  @Test
  void identifiesTheDatabaseWhenAllDataIsCounted() {
    orders.registerElsewhere("database staging", Kind.COUNTED);
    data.databases().add(() -> Optional.of("production"), false);
    orders.start();
    assertThat(data.obstacleToEnding(1)).isEmpty();

    data.countAll();

    assertThat(data.obstacleToEnding(1).orElseThrow().reason()).contains("database staging");
  }

  private void pass(Map<Long, Long> rows, boolean isPartial) {
    orders.clock.advance(Duration.ofSeconds(1));
    emails.pass = new OnePassCount.Totals(rows, orders.clock.instant(), isPartial);
  }

  private KeysetStatus.References count(long rows, boolean complete) {
    return new KeysetStatus.References(
        rows, orders.clock.instant(), complete, Map.of("emails", rows));
  }
}
