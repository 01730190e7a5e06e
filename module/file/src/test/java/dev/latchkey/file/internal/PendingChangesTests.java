package dev.latchkey.file.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.ValueTooLargeException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.file.internal.PendingChanges.Change;
import dev.latchkey.file.internal.StoreContents.Document;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class PendingChangesTests {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Object lock = new Object();
  private final List<StoreContents> written = new ArrayList<>(List.of(StoreContents.EMPTY));
  private final PendingChanges changes = new PendingChanges(lock, this::newest, this::write);

  @Test
  void writesOnceForChangesThatWaitTogetherAndRefusesThoseThatConflict() {
    List<FutureTask<String>> results = together("a", "b", "a", "c");

    assertThat(results.get(0)).succeedsWithin(TIMEOUT).isEqualTo("a");
    assertThat(results.get(2))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(WriteConflictException.class);
    assertThat(results.get(3)).succeedsWithin(TIMEOUT).isEqualTo("c");
    assertThat(written).hasSize(2);
    assertThat(newest().documents()).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void failsOnlyTheChangeThatCannotBeWritten() {
    List<FutureTask<String>> results = together("a", "large", "b");

    assertThat(results.get(1))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(ValueTooLargeException.class);
    assertThat(results.get(0)).succeedsWithin(TIMEOUT);
    assertThat(results.get(2)).succeedsWithin(TIMEOUT);
    assertThat(newest().documents()).containsOnlyKeys("a", "b");
  }

  /** Requests the creation of documents in this order, while the file is being written. */
  private List<FutureTask<String>> together(String... names) {
    List<FutureTask<String>> results = new ArrayList<>();
    synchronized (lock) {
      for (String name : names) {
        FutureTask<String> result = new FutureTask<>(() -> changes.apply(it -> create(name, it)));
        Thread thread = new Thread(result);
        thread.start();
        await()
            .pollInterval(Duration.ofMillis(5))
            .until(() -> thread.getState() == Thread.State.BLOCKED);
        results.add(result);
      }
    }
    return results;
  }

  private static Change<String> create(String name, StoreContents contents) {
    if (contents.document(name) != null) {
      throw new WriteConflictException(name, 0);
    }
    return new Change<>(contents.with(name, new Document("", 1, Instant.EPOCH)), name);
  }

  private StoreContents newest() {
    return written.get(written.size() - 1);
  }

  private void write(StoreContents contents) {
    if (contents.document("large") != null) {
      throw new ValueTooLargeException("Too large", "Write less.");
    }
    written.add(contents);
  }
}
