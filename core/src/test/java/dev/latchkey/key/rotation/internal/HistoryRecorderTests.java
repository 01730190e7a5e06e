package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.document.internal.KeyHistory.NOT_RECORDED;
import static dev.latchkey.key.document.internal.KeyHistory.SCHEDULE;
import static dev.latchkey.key.document.internal.KeyHistory.STARTUP;
import static dev.latchkey.key.rotation.internal.TestInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.KeyHistories;
import dev.latchkey.key.document.internal.KeyHistory.Change;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationEvent.KeyStateChanged;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.internal.ScriptedStore;
import dev.latchkey.test.internal.ScriptedStore.Request;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HistoryRecorderTests {

  private static final KeysetId HISTORY = ORDERS.companion("history");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  private final ApplicationTime time = new ApplicationTime();
  private final KeysetStore documents = new MemoryKeysetStore(time.clock());
  private final ScriptedStore histories = new ScriptedStore(documents);
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  private RotationPolicy policy =
      RotationPolicy.of("rotation.", null, Duration.ZERO, Duration.ZERO, false);

  @Test
  void namesEachRequesterOnAnotherInstanceAfterTheKeyIsDestroyed() {
    KeysetOwner owner = open();
    long key = active(owner);
    perform(owner, KeyAction.ROTATE, null, "alice");
    perform(open(), KeyAction.SCHEDULE_DESTROY, key, "bob");
    time.advance(Duration.ofDays(8));
    owner.refresh();
    assertThat(owner.destroy(List.of(key), "carol")).isEmpty();
    perform(owner, KeyAction.ROTATE, null, "dave"); // leaves only the ID in the keyset

    assertLife(
        key, "ACTIVE " + STARTUP, "RETIRED alice", "DESTROY_SCHEDULED bob", "DESTROYED carol");
  }

  @Test
  void namesTheScheduleForItsStepsAfterARequest() {
    policy =
        RotationPolicy.of("rotation.", Duration.ofDays(30), Duration.ZERO, Duration.ZERO, false)
            .withEnd("rotation.", DAY, DAY);
    KeysetOwner owner = open();
    perform(owner, KeyAction.ROTATE, null, "alice");
    long key = active(owner);

    for (int day = 0; day < 40; day++) {
      time.advance(DAY);
      owner.refresh();
    }

    assertLife(
        key,
        "PENDING " + STARTUP,
        "ACTIVE alice",
        "RETIRED " + SCHEDULE,
        "DESTROY_SCHEDULED " + SCHEDULE,
        "DESTROYED " + SCHEDULE);
  }

  @Test
  void namesTheRequesterOfAReplacementThatAnotherInstancePerformsLater() {
    policy = RotationPolicy.of("rotation.", null, DAY, HOUR, false);
    KeysetOwner other = open();
    long key = active(other);
    perform(open(), KeyAction.COMPROMISE, null, "alice");
    other.refresh();
    assertThat(active(other)).isEqualTo(key);

    time.advance(DAY);
    other.refresh();

    assertLife(key, "ACTIVE " + STARTUP, "COMPROMISED alice");
    assertLife(active(other), "PENDING alice", "ACTIVE alice");
  }

  /** The events of the instance that performs the actions are the oracle. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void recordsEveryChangeOfASeededSeriesOfActions(long seed) {
    List<String> expected = new ArrayList<>();
    List<String> actors = new ArrayList<>();
    KeysetOwner owner =
        open(
            event -> {
              if (event instanceof KeyStateChanged it) {
                expected.add(it.key() + " " + it.to() + " " + actors.getLast());
              }
            });
    Random random = new Random(seed);
    List<KeyAction> actions =
        List.of(
            KeyAction.ROTATE,
            KeyAction.DISABLE,
            KeyAction.ENABLE,
            KeyAction.COMPROMISE,
            KeyAction.SCHEDULE_DESTROY,
            KeyAction.CANCEL_DESTROY,
            KeyAction.DESTROY);
    int refused = 0;
    for (int step = 0; step < 120; step++) {
      actors.add("operator " + step);
      KeyAction action = actions.get(random.nextInt(actions.size()));
      List<KeyMetadata> keys = owner.status().metadata().keys();
      KeyMetadata key = keys.get(random.nextInt(Math.min(4, keys.size())));
      time.advance(DAY);
      try {
        // in other states, a compromise is a mark, which has another event
        if (action != KeyAction.COMPROMISE || key.state() == KeyState.RETIRED) {
          perform(owner, action, action == KeyAction.ROTATE ? null : key.id(), actors.getLast());
        }
      } catch (RotationRefusedException ex) {
        refused++;
      }
    }

    assertThat(refused).isBetween(1, 100);
    await()
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () ->
                assertThat(owner.history().changes())
                    .filteredOn(it -> !it.by().equals(STARTUP))
                    .map(it -> it.key() + " " + it.state() + " " + it.by())
                    .containsExactlyElementsOf(expected));
  }

  @Test
  void rotatesAndShowsAGapWhileWritesAreRefusedAndDoesNotRetryAtRest() {
    KeysetOwner owner = open();
    long key = active(owner);
    assertLife(key, "ACTIVE " + STARTUP);
    histories.fail(Request.SAVE, new LatchkeyException("Permission denied", "Add the line."));

    perform(owner, KeyAction.ROTATE, null, "alice");

    await().until(() -> owner.history().note() != null);
    assertThat(owner.history().note()).contains("Permission denied. Add the line.");
    assertThat(owner.problems()).isEmpty();
    assertLife(key, "ACTIVE " + STARTUP, "RETIRED " + NOT_RECORDED);
    int requests = histories.count(Request.LOAD);
    owner.refresh();
    assertThat(histories.count(Request.LOAD)).isEqualTo(requests);

    histories.recover();
    assertThat(owner.history().note()).isNull();
    assertLife(key, "ACTIVE " + STARTUP, "RETIRED alice");
  }

  @Test
  void doesNotWaitForAHistoryThatHasFailedAndRecordsAtARefresh() {
    KeysetOwner owner = open();
    long key = active(owner);
    assertLife(key, "ACTIVE " + STARTUP);
    histories.fail(Request.SAVE, new StoreUnavailableException("No response", "Wait."));
    perform(owner, KeyAction.ROTATE, null, "alice");
    await().until(() -> String.valueOf(owner.history().note()).contains("No response"));
    histories.recover();
    CompletableFuture<Boolean> response = new CompletableFuture<>();
    histories.beforeNext(Request.SAVE, response::join);

    assertTimeout(Duration.ofMillis(990), owner::refresh);

    response.complete(true);
    assertLife(key, "ACTIVE " + STARTUP, "RETIRED alice");
  }

  @Test
  void recordsAChangeOnceWhenTheResponseIsLost() {
    KeysetOwner owner = open();
    long key = active(owner);
    assertLife(key, "ACTIVE " + STARTUP);
    histories.loseNextResponse(new StoreUnavailableException("No response", "Wait."));
    perform(owner, KeyAction.ROTATE, null, "alice");

    await().until(() -> owner.history().note() == null);
    assertLife(key, "ACTIVE " + STARTUP, "RETIRED alice");
  }

  @Test
  void takesStepsWhileTheHistoryHangsAndRecordsThemLater() {
    KeysetOwner owner = open();
    long key = active(owner);
    assertLife(key, "ACTIVE " + STARTUP);
    CompletableFuture<Boolean> response = new CompletableFuture<>();
    histories.beforeNext(Request.SAVE, response::join);

    perform(owner, KeyAction.ROTATE, null, "alice");
    perform(owner, KeyAction.DISABLE, key, "bob");

    assertThat(owner.history().note()).contains("not responded");
    assertThat(owner.problems()).isEmpty();
    response.complete(true);
    owner.beforeExit();
    assertLife(key, "ACTIVE " + STARTUP, "RETIRED alice", "DISABLED bob");
  }

  @Test
  void hidesTheMessageOfAnUnexpectedFailure() {
    histories.fail(new IllegalStateException("canary"));

    KeysetOwner owner = open();

    await().until(() -> String.valueOf(owner.history().note()).contains("IllegalStateException"));
    assertThat(owner.history().note()).doesNotContain("canary");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"format\":2}",
        "null",
        "{\"format\":1,\"changes\":[null]}",
        "{\"format\":1,\"changes\":[{\"at\":1,\"key\":\"x\",\"s\":\"ACTIVE\",\"by\":\"eve\"}]}"
      })
  void rotatesAndKeepsADocumentThatItCannotRead(String content) {
    documents.save(HISTORY, content, 0);
    KeysetOwner owner = open();

    perform(owner, KeyAction.ROTATE, null, "alice");
    owner.beforeExit();

    assertThat(owner.status().frozen()).isFalse();
    assertThat(owner.problems()).isEmpty();
    await()
        .until(() -> String.valueOf(owner.history().note()).contains("is not a history of keys"));
    assertThat(owner.history().changes()).map(Change::by).containsOnly(NOT_RECORDED);
    assertThat(documents.load(HISTORY)).map(StoredDocument::content).contains(content);
  }

  @Test
  void keepsTheNewestChangesWithPrintableNamesOfLimitedLength() {
    KeysetOwner owner = open();
    long key = active(owner);
    perform(owner, KeyAction.ROTATE, null, "alice");

    for (int round = 0; round <= KeyHistories.KEPT; round++) {
      KeyAction action = round % 2 == 0 ? KeyAction.DISABLE : KeyAction.ENABLE;
      perform(owner, action, key, round + "\n" + "x".repeat(5000));
    }
    owner.beforeExit();

    List<Change> stored = new KeyHistories(documents).load(ORDERS);
    assertThat(stored).hasSize(KeyHistories.KEPT);
    assertThat(stored.getLast().by()).startsWith("500<U+000A>x").hasSize(200);
    assertThat(documents.load(HISTORY).orElseThrow().content()).hasSizeLessThan(140_000);
  }

  @Test
  void readsTheFirstFormatAndLeavesOutTheKeysOfADeletedKeyset() {
    documents.save(
        HISTORY,
        """
        {"format":1,"changes":[{"at":1000,"key":"7","s":"ACTIVE","by":"alice"}],
         "request":{"at":2000,"key":"7","s":"RETIRED","by":"bob"}}
        """,
        0);
    assertThat(new KeyHistories(documents).load(ORDERS)).map(Change::by).containsExactly("alice");

    KeysetOwner owner = open();
    owner.beforeExit();

    assertThat(owner.history().changes()).map(Change::by).containsExactly(STARTUP, STARTUP);
  }

  /** Asks a new instance. On a busy machine, a write of the history may still be under way. */
  private void assertLife(long key, String... changes) {
    KeysetOwner reader = open();
    await()
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () ->
                assertThat(reader.history().changes())
                    .filteredOn(it -> it.key().equals(Long.toString(key)))
                    .map(it -> it.state() + " " + it.by())
                    .containsExactly(changes));
  }

  private void perform(KeysetOwner owner, KeyAction action, @Nullable Long key, String by) {
    time.advance(Duration.ofSeconds(1));
    var _ = owner.perform(action, key, false, by);
  }

  private static long active(KeysetOwner owner) {
    return owner.status().metadata().active().id();
  }

  private KeysetOwner open() {
    return open(event -> {});
  }

  private KeysetOwner open(Consumer<Object> events) {
    KeysetStore store =
        new ScriptedStore(documents) {
          @Override
          public Optional<StoredDocument> load(KeysetId id) {
            return (id.equals(HISTORY) ? histories : documents).load(id);
          }

          @Override
          public StoredDocument save(KeysetId id, String content, long expectedGeneration) {
            return (id.equals(HISTORY) ? histories : documents)
                .save(id, content, expectedGeneration);
          }
        };
    RotationService service =
        new KeysetOpener(
                new KeysetOpener.Store("memory", true, store, () -> kms),
                new KeysetOpener.Limits(null, HOUR, HOUR, 1024 * 1024),
                time,
                events,
                Purpose.SERVICE)
            .open(
                List.of(
                    TestKeysets.own(ORDERS, KeysetTemplate.of("AES256_GCM"), policy, true, null)),
                keyset -> false);
    service.completeReferences(Runnable::run);
    return service.owners().getFirst();
  }
}
