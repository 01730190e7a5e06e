package dev.latchkey.key.rotation.internal.data;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.DISABLED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.SharedCount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The check in the background of a key that would end, but still has rows. */
class OverdueKeyTests {

  private final TestData orders = new TestData(PrimitiveFamily.AEAD);
  private final KeysetData data = orders.data;
  private final TestData.Column emails = orders.column("emails");
  private final TestData.Column ibans = orders.column("ibans");
  private final List<String> queries = new ArrayList<>();

  @BeforeEach
  void start() {
    ibans.rows.put(1L, 40L);
    data.ask().together((keyset, sources, keys, stopsEarly) -> new Database(stopsEarly));
    orders.start();
  }

  @Test
  void readsOnlyTheLastRowAgainAndBacksOff() {
    assertThat(minutesWithQueries(1500)).containsExactly(0, 10, 30, 70, 150, 310, 630, 990, 1350);
    assertThat(queries).startsWith("search emails", "search ibans");
    assertThat(queries.subList(2, queries.size())).containsOnly("row of ibans");
  }

  @Test
  void checksEveryTenMinutesWhileTheKeyDoesNotDecrypt() {
    orders.hold(0, TestData.key(1, DISABLED), TestData.key(2, ACTIVE));

    assertThat(minutesWithQueries(35)).containsExactly(0, 10, 20, 30);
    assertThat(data.attention())
        .singleElement()
        .matches(it -> it.text().startsWith("ibans are still encrypted with key 1"));
  }

  @Test
  void showsTheRowAsALowerBoundUntilACountKnowsMore() {
    minutesWithQueries(600);
    assertThat(data.lastCounts().get(1L))
        .extracting("complete", "byData")
        .containsExactly(false, Map.of("ibans", 1L));

    data.countAll();
    KeysetStatus.References counted = data.lastCounts().get(1L);
    assertThat(minutesWithQueries(60)).hasSize(1);

    assertThat(counted).extracting("count", "complete").containsExactly(40L, true);
    assertThat(data.lastCounts()).containsEntry(1L, counted);
  }

  @Test
  void countsExactlyForARequest() {
    minutesWithQueries(1);

    assertThat(data.ask().beforeEnding(List.of(1L)).mayEnd(1).objection().orElseThrow().reason())
        .startsWith("40 ibans");
  }

  @Test
  void searchesAllDataWhenTheRowIsGone() {
    minutesWithQueries(10);
    ibans.rows.clear();
    emails.rows.put(1L, 1L);
    queries.clear();

    assertThat(mayEnd()).isFalse();
    assertThat(queries).containsExactly("row of ibans", "search ibans", "search emails");
  }

  @Test
  void endsTheBackoffAfterARunOfAnyKeysetAndAfterACountOfZero() {
    for (Runnable news :
        List.<Runnable>of(
            data::reencrypted, () -> data.ask().againAbout(Set.of("ibans")), data::countAll)) {
      ibans.rows.put(1L, 40L);
      minutesWithQueries(100);
      ibans.rows.clear();
      data.ask().againAbout(Set.of("emails"));
      assertThat(mayEnd()).isFalse();

      news.run();

      assertThat(mayEnd()).isTrue();
    }
  }

  /** Refreshes once a minute, while the key has to stay. */
  private List<Integer> minutesWithQueries(int minutes) {
    return IntStream.range(0, minutes)
        .filter(
            minute -> {
              int before = queries.size();
              assertThat(mayEnd()).isFalse();
              assertThat(data.lastCounts().get(1L).count()).isPositive();
              orders.clock.advance(Duration.ofMinutes(1));
              return queries.size() > before;
            })
        .boxed()
        .toList();
  }

  private boolean mayEnd() {
    Verdict first = data.ask().postponing().mayEnd(1);
    return data.ask().answerPostponed().map(it -> it.mayEnd(1)).orElse(first).isYes();
  }

  private final class Database implements SharedCount {

    private final boolean stopsEarly;
    private @Nullable Row first;

    Database(boolean stopsEarly) {
      this.stopsEarly = stopsEarly;
    }

    @Override
    public long count(KeyReferences source, long key) {
      queries.add((stopsEarly ? "search " : "count ") + source.what());
      long rows = source.count(TestData.ORDERS, key);
      if (!stopsEarly || rows == 0) {
        return rows;
      }
      first =
          new Row(
              source,
              () -> {
                queries.add("row of " + source.what());
                return source.count(TestData.ORDERS, key) > 0;
              });
      return 1;
    }

    @Override
    public Optional<Row> stoppedAt() {
      return Optional.ofNullable(first);
    }
  }
}
