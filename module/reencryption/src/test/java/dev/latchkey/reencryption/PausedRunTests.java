package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.RunPause;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import dev.latchkey.test.internal.RotatingKeyset;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;

/** At one row per second, a run writes its first batch, and then waits for longer than any test. */
class PausedRunTests {
  private static final int BATCH = 500;
  private static final int ROWS = 3 * BATCH;

  private final RotatingKeyset keyset = new RotatingKeyset("AES256_GCM");
  private final Shelf shelf = new Shelf();
  private final Store store = new Store();
  private final List<ColumnCounter> counters = new ArrayList<>();
  private final List<ReencryptionJob> jobs = new ArrayList<>();
  private final ReencryptionJob worker = job(keyset.reencryptor());
  private final ReencryptionJob operator = job(keyset.reencryptor());

  @BeforeEach
  void fill() throws Exception {
    for (int id = 1; id <= ROWS; id++) {
      shelf.contents.put(id, keyset.aead().encrypt(new byte[1], new byte[0]));
    }
    keyset.rotate();
  }

  @AfterEach
  void stop() {
    jobs.forEach(ReencryptionJob::leave);
  }

  @Test
  void stopsTheWorkerAndOutlastsARestartWhenAReportComesBetween() throws Exception {
    Thread thread = startSlowly();
    store.beforeNextSave.set(worker::step);

    RunPause pause = operator.pause("bob");
    worker.step();
    thread.join();
    ReencryptionJob restarted = job(keyset.reencryptor());
    restarted.step();

    assertThat(pause.worker()).isNotNull();
    assertThat(pause.risk()).isNull();
    assertThat(restarted.isUnderWay()).isFalse();
    assertThat(restarted.attention())
        .map(Problem::text)
        .singleElement()
        .asString()
        .contains("paused by bob at ", "\"rate\"", "\"reencrypt\"");
    assertThat(moved()).isEqualTo(BATCH);

    restarted.start("carol", 0L);
    assertThat(end(restarted).by()).isEqualTo("alice");
    assertThat(shelf.read).hasSize(ROWS);
    assertThat(moved()).isEqualTo(ROWS);
  }

  @Test
  void resumesOnAWorkerThatHasNotNoticedThePause() {
    startSlowly();
    operator.pause("bob");

    worker.start("bob", null);

    assertThat(stored().isPaused()).isFalse();
    assertThat(stored().rate()).isOne();
    assertThat(worker.isUnderWay()).isTrue();
  }

  @Test
  void keepsThePauseWhenTheWorkerLooksAndThenStops() {
    startSlowly();
    operator.pause("bob");

    worker.look();
    worker.leave();

    assertThat(operator.pause("carol").isNew()).isFalse();
    assertThat(stored().progress().problem()).startsWith("paused by bob");
  }

  @Test
  void pausesNothingWhenTheEndIsStoredFirst() {
    worker.start("alice", null);
    store.beforeNextSave.set(() -> end(worker));

    assertThat(operator.pause("bob")).isEqualTo(RunPause.NO_RUN);
    assertThat(stored().progress().complete()).isTrue();
  }

  @Test
  void staysPausedWhenTheEndIsReportedLater() throws Exception {
    worker.start("alice", null);
    thread(worker).join();
    store.beforeNextSave.set(() -> operator.pause("bob"));

    worker.step();

    assertThat(stored().isPaused()).isTrue();
    operator.start("bob", null);
    assertThat(end(operator).read()).isEqualTo(ROWS);
  }

  @Test
  void startsAtTheFirstRowWhenTheKeyHasRotatedDuringThePause() throws Exception {
    Thread thread = startSlowly();
    worker.pause("bob");
    thread.join();
    keyset.rotate();
    worker.step();
    assertThat(stored().isPaused()).isTrue();

    worker.start("bob", 0L);

    assertThat(end(worker).reencrypted()).isEqualTo(ROWS);
  }

  @Test
  void changesTheRateOfARunningJobAndKeepsItForLaterRuns() {
    startSlowly();

    operator.start("bob", 1_000_000L);

    end(worker);
    assertThat(worker.status().rate()).isEqualTo(1_000_000L);
    assertThat(shelf.read).hasSize(ROWS);
    operator.start("bob", null);
    end(operator);
    assertThat(operator.status().rate()).isEqualTo(1_000_000L);
    operator.start("bob", 0L);
    assertThat(stored().write()).doesNotContain("\"rate");
  }

  @Test
  void ignoresAnInheritedRateWhileItFillsAnIndex() {
    new JobStore(RotatingKeyset.ID, store)
        .save(
            JobState.requested("bob", Instant.EPOCH)
                .limitedTo(1, keyset.primaryKeyId())
                .with(JobProgress.NONE.completed()),
            0);
    ColumnCounter index = mock();
    when(index.needsFilling(any())).thenReturn(true);
    counters.add(index);

    worker.start("alice", null);

    assertThat(worker.state().reasonToIgnoreRate()).isEqualTo("searches fail or miss rows");
    assertThat(worker.status().rate()).isNull();
    await().until(() -> !thread(worker).isAlive());
    assertThat(operator.pause("bob").risk()).contains("Searches keep failing");
    assertThat(stored().rate()).isOne();
  }

  @Test
  void resumesADecryptionWithDecrypt() throws Exception {
    ReencryptionJob writing = job(new ReencryptionJobTests.Decrypting(keyset));
    writing.decrypt("alice", 1L);
    Thread thread = thread(writing);
    writing.pause("bob");
    thread.join();
    assertThat(writing.attention())
        .flatMap(it -> it.remedy().requests())
        .containsExactly(Request.decrypt());

    writing.decrypt("bob", 0L);

    assertThat(end(writing).by()).isEqualTo("alice");
    assertThat(shelf.contents.values()).allMatch(it -> it.length == 1);
  }

  @Test
  void storesAPauseAsAClaimThatNeverExpires() {
    JobState paused = JobState.requested("alice", Instant.EPOCH).paused("bob", Instant.EPOCH);

    assertThat(paused.write())
        .contains(
            "\"format\":1",
            "\"instance\":\"paused\"",
            "\"heartbeat\":\"PT876000H\"",
            "\"problem\":\"paused by bob at 1970-01-01T00:00:00Z\"")
        .doesNotContain("\"paused\":");
    assertThat(paused.isClaimable(Duration.ofDays(-1))).isFalse();
  }

  @Test
  void reportsAnInterruptionThatTheStoreHasNotRecorded() throws Exception {
    shelf.beforeWrite =
        () -> {
          throw new IllegalStateException(new SQLException("canary", "HY000", 1114));
        };
    worker.start("alice", null);
    thread(worker).join();

    assertThat(worker.attention())
        .map(Problem::text)
        .singleElement()
        .asString()
        .contains("is interrupted", "disk is full")
        .doesNotContain("canary");
  }

  private Thread startSlowly() {
    worker.start("alice", 1L);
    await().until(() -> worker.status().read() == BATCH);
    return thread(worker);
  }

  private static Thread thread(ReencryptionJob job) {
    return (Thread) ReflectionTestUtils.getField(job, "worker");
  }

  private static KeysetStatus.Reencryption end(ReencryptionJob job) {
    return await()
        .until(
            () -> {
              job.step();
              return job.status();
            },
            KeysetStatus.Reencryption::complete);
  }

  private long moved() {
    return shelf.contents.values().stream().filter(keyset.reencryptor()::usesPrimaryKey).count();
  }

  private JobState stored() {
    return new JobStore(RotatingKeyset.ID, store).load().orElseThrow().state();
  }

  private ReencryptionJob job(Reencryptor values) {
    DataReencryption.Keyset keys =
        new ReencryptionJobTests.OneShelf(keyset, new AtomicReference<>());
    ReencryptionJob job =
        new ReencryptionJob(
            RotatingKeyset.ID,
            keys,
            new RunPlanner(keys, false, false),
            List.of(Reencryption.of(values, shelf.ciphertexts())),
            counters,
            store,
            Duration.ofMinutes(1),
            Clock.systemUTC());
    jobs.add(job);
    return job;
  }

  /** Lets another instance come between a read and its write. */
  private static final class Store implements KeysetStore {
    final AtomicReference<Runnable> beforeNextSave = new AtomicReference<>(() -> {});
    private final KeysetStore documents = new MemoryKeysetStore(Clock.systemUTC());

    @Override
    public Optional<StoredDocument> load(KeysetId id) {
      return documents.load(id);
    }

    @Override
    public StoredDocument save(KeysetId id, String content, long generation) {
      beforeNextSave.getAndSet(() -> {}).run();
      return documents.save(id, content, generation);
    }

    @Override
    public String location(KeysetId id) {
      return documents.location(id);
    }
  }
}
