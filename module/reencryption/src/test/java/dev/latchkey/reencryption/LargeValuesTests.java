package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.H2;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The heap that a run needs does not depend on the size of the values. */
@Tag("slow")
class LargeValuesTests {

  @Test
  void holdsOnlyAFewLargeValuesAtATime() {
    assertThat(rowsHeldByEachBatch(60, 400_000)).allMatch(rows -> rows < 25);
  }

  @Test
  void writesSmallValuesInWholeBatches() {
    assertThat(rowsHeldByEachBatch(2000, 100)).hasSize(4).allMatch(rows -> rows >= 500);
  }

  /** The rows that were fetched, and not written before the batch. */
  private static List<Long> rowsHeldByEachBatch(int rows, int length) {
    H2.create("(id bigint primary key, name varchar)");
    H2.execute(
        "insert into person select x, repeat('a', %s) from system_range(1, %s)"
            .formatted(length, rows));
    AtomicLong fetched = new AtomicLong();
    AtomicLong written = new AtomicLong();
    List<Long> held = new ArrayList<>();
    JdbcColumn<Long> column =
        JdbcColumn.of(H2.dataSource(), "person", "id", Long.class, "name")
            .asMarkedText("lk:")
            .withAssociatedData(
                id -> {
                  fetched.accumulateAndGet(id, Math::max);
                  return new byte[0];
                });

    Progress<Long> end =
        Reencryption.of(new Texts(), column)
            .onProgress(now -> held.add(fetched.get() - written.getAndSet(now.read())))
            .run();

    assertThat(end.reencrypted()).isEqualTo(rows);
    return held;
  }
}
