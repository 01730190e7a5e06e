package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import dev.latchkey.key.rotation.internal.data.RunPause;
import dev.latchkey.key.rotation.internal.data.RunState;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.RotatingKeyset;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Everything that an instance says about each state of a run. */
class RunStateTests {

  private static final String JARS = "jars on the shelf";
  private static final Duration HEARTBEAT = Duration.ofSeconds(10);

  private final RotatingKeyset keyset = new RotatingKeyset("AES256_GCM");
  private final MutableClock clock = new MutableClock(Instant.parse("2027-01-01T00:00:00Z"));
  private final KeysetStore store = new MemoryKeysetStore(clock);
  private final Shelf shelf = new Shelf();
  private final Semaphore writing = new Semaphore(0);
  private final Semaphore mayWrite = new Semaphore(0);
  private @Nullable ReencryptionJob job;

  @AfterEach
  void stop() {
    mayWrite.release();
    Objects.requireNonNull(job).leave();
  }

  /** The answers are U (under way), P (proceeds), A (advances) and W (awaits an instance). */
  @ParameterizedTest(name = "{0}, {1}, {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NONE           | NONE      |           |     |                         |
          NONE           | NONE      | automatic | PA  |                         |
          ENDED          | NONE      |           |     |                         | Re-encryption complete: FIGURES
          ENDED          | NONE      | automatic |     |                         | Re-encryption complete: FIGURES
          ENDED          | NONE      | decrypt   |     |                         | Decryption complete: FIGURES
          ENDED          | NONE      | outdated  |     |                         | Re-encryption outdated: FIGURES
          ENDED          | NONE      | outdated automatic | PA |                 | Re-encryption outdated: FIGURES
          ENDED          | NONE      | skipped   |     | reencryption-incomplete | Re-encryption waiting for an instance: FIGURES; cans wait for an instance that declares this data
          PAUSED         | NONE      |           |     | reencryption-paused     | Re-encryption paused: FIGURES, 900 remaining
          PAUSED         | NONE      | outdated automatic | | reencryption-paused | Re-encryption paused: FIGURES, 900 remaining
          PAUSED         | NONE      | decrypt   |     | reencryption-paused     | Decryption paused: FIGURES, 900 remaining
          INTERRUPTED    | HERE      |           | U   | reencryption-incomplete | Re-encryption in progress on instance HERE
          INTERRUPTED    | ELSEWHERE |           |     | reencryption-incomplete | Re-encryption in progress on instance other/1: FIGURES, 900 remaining; disk full
          INTERRUPTED    | EXPIRED   | automatic |     | reencryption-incomplete | Re-encryption waiting for an instance: FIGURES, 900 remaining; disk full
          INTERRUPTED    | NONE      |           |     | reencryption-incomplete | Re-encryption waiting for an instance: FIGURES, 900 remaining; disk full
          INTERRUPTED    | ELSEWHERE | decrypt   |     | reencryption-incomplete | Decryption in progress on instance other/1: FIGURES, 900 remaining; disk full
          BETWEEN_PASSES | NONE      | early     | UPA | writes-paused           | Re-encryption waiting about 1435 minutes for all instances to use the new key: FIGURES; another instance may use the old key
          BETWEEN_PASSES | NONE      |           | UPAW |                         | Re-encryption waiting for an instance: FIGURES, 900 remaining
          OPEN           | HERE      |           | UPA |                         | Re-encryption in progress on instance HERE
          OPEN           | HERE      | decrypt   | U   |                         | Decryption in progress on instance HERE
          OPEN           | ELSEWHERE |           | UPA |                         | Re-encryption in progress on instance other/1: FIGURES, 900 remaining, about 46s left
          OPEN           | ELSEWHERE | outdated  | UPA |                         | Re-encryption in progress on instance other/1: FIGURES, 900 remaining, about 46s left
          OPEN           | ELSEWHERE | decrypt   | U   |                         | Decryption in progress on instance other/1: FIGURES, 900 remaining, about 46s left
          OPEN           | EXPIRED   |           | UPW |                         | Re-encryption waiting for an instance: FIGURES, 900 remaining
          OPEN           | EXPIRED   | decrypt   | UW  |                         | Decryption waiting for an instance: FIGURES, 900 remaining
          OPEN           | NONE      |           | UPW |                         | Re-encryption waiting for an instance: FIGURES, 900 remaining
          OPEN           | NONE      | decrypt   | UW  |                         | Decryption waiting for an instance: FIGURES, 900 remaining
          """)
  void givesOneAnswerForEachState(
      String phase,
      String claim,
      @Nullable String variants,
      @Nullable String answers,
      @Nullable String problems,
      @Nullable String line)
      throws Exception {
    String given = orEmpty(variants);
    ReencryptionJob seen = look(phase, claim, given);

    RunState state = seen.state();

    assertThat(state.phase()).hasToString(phase);
    assertThat(state.claim()).hasToString(claim);
    assertThat(
            (state.isUnderWay() ? "U" : "")
                + (state.proceeds() ? "P" : "")
                + (state.advances() ? "A" : "")
                + (state.awaitsInstance() ? "W" : ""))
        .isEqualTo(orEmpty(answers));
    assertThat(state.decrypted()).isEqualTo(given.contains("decrypt") ? List.of(JARS) : List.of());
    assertThat(
            seen.attention().stream().map(it -> it.kind().name()).collect(Collectors.joining(" ")))
        .isEqualTo(orEmpty(problems));
    KeysetStatus.Reencryption status = seen.status();
    if (line == null) {
      assertThat(status).isNull();
      return;
    }
    Objects.requireNonNull(status);
    assertThat(status.complete()).isEqualTo(line.contains(" complete:"));
    assertThat(status.outdated()).isEqualTo(line.contains(" outdated:"));
    assertThat("paused".equals(status.instance())).isEqualTo(phase.equals("PAUSED"));
    String expected =
        line.replace("FIGURES", "100 rows read, 90 changed, 0 failed")
            .replace("HERE", InstanceName.get());
    String actual = RunText.line(status, state);
    if (claim.equals("HERE") || given.contains("early")) {
      assertThat(actual).startsWith(expected);
    } else {
      assertThat(actual).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "OPEN, HERE, HERE, false",
    "OPEN, ELSEWHERE, other/1, false",
    "OPEN, EXPIRED, other/1, true",
    "INTERRUPTED, EXPIRED, other/1, true", // a retry stores its claim with the old problem
    "OPEN, NONE, , false",
    "BETWEEN_PASSES, NONE, , false",
    "PAUSED, NONE, , false"
  })
  void namesEveryWorkerThatMayMissAPause(
      String phase, String claim, @Nullable String worker, boolean isSilent) throws Exception {
    RunPause pause = look(phase, claim, "").pause("carol");

    assertThat(pause.worker()).isEqualTo("HERE".equals(worker) ? InstanceName.get() : worker);
    assertThat(pause.isSilent()).isEqualTo(isSilent);
  }

  @ParameterizedTest
  @CsvSource({
    "ENDED, '', ''",
    "ENDED, skipped, reencryption-incomplete",
    "PAUSED, '', reencryption-paused",
    "PAUSED, decrypt, reencryption-paused",
    "INTERRUPTED, '', reencryption-incomplete",
    "INTERRUPTED, decrypt, reencryption-incomplete",
    "OPEN, decrypt, ''"
  })
  void hasTheSameProblemsForAProcessWithoutData(String phase, String variants, String problems)
      throws Exception {
    ReencryptionJob instance = look(phase, "NONE", variants);
    KeysetDefinition definition = mock();
    when(definition.id()).thenReturn(RotatingKeyset.ID);
    when(definition.template()).thenReturn(KeysetTemplate.of("AES256_GCM"));

    DataReencryption stored = StoredRun.read(definition, new Keys(keyset, false), store, HEARTBEAT);

    assertThat(List.of(instance.attention(), stored.attention()))
        .map(all -> all.stream().map(it -> it.kind().name()).collect(Collectors.joining(" ")))
        .containsOnly(problems);
    assertThat(stored.status()).isEqualTo(instance.status());
  }

  @Test
  void countsDownTheWaitBetweenPassesInWholeMinutes() throws Exception {
    ReencryptionJob seen = look("BETWEEN_PASSES", "NONE", "early");
    clock.advance(Duration.ofMinutes(1435 - 3));
    List<String> lines = new ArrayList<>();

    for (int second = 0; second < 180; second += 3) {
      lines.add(RunText.line(Objects.requireNonNull(seen.status()), seen.state()));
      clock.advance(Duration.ofSeconds(3));
    }

    assertThat(lines.stream().distinct().map(it -> it.substring(0, it.indexOf(" for all"))))
        .containsExactly(
            "Re-encryption waiting about 3 minutes",
            "Re-encryption waiting about 2 minutes",
            "Re-encryption waiting up to a minute");
  }

  /** Stores a run, and returns an instance that has read it, or that works on it. */
  private ReencryptionJob look(String phase, String claim, String variants) throws Exception {
    shelf.contents.put(1, keyset.aead().encrypt(new byte[1], new byte[0]));
    shelf.beforeWrite =
        () -> {
          writing.release();
          mayWrite.acquireUninterruptibly();
        };
    keyset.rotate();
    if (!phase.equals("NONE")) {
      new JobStore(RotatingKeyset.ID, store).save(stored(phase, claim, variants), 0);
    }
    if (variants.contains("outdated")) {
      keyset.rotate();
    }
    clock.advance(claim.equals("ELSEWHERE") ? HEARTBEAT : Duration.ofMinutes(5));
    Keys keys = new Keys(keyset, variants.contains("early"));
    ReencryptionJob seen =
        new ReencryptionJob(
            RotatingKeyset.ID,
            keys,
            new RunPlanner(keys, variants.contains("automatic"), false),
            List.of(
                Reencryption.of(
                    variants.contains("decrypt")
                        ? new ReencryptionJobTests.Decrypting(keyset)
                        : keyset.reencryptor(),
                    shelf.ciphertexts())),
            List.of(),
            store,
            Duration.ofMinutes(1),
            clock);
    job = seen;
    if (claim.equals("HERE")) {
      seen.step();
      writing.acquire();
    } else {
      seen.look();
    }
    return seen;
  }

  private JobState stored(String phase, String claim, String variants) {
    JobState run =
        JobState.requested("alice", clock.instant())
            .beginning(
                new JobState.Scope(
                    keyset.primaryKeyId(),
                    new JobData(List.of(Reencryption.of(keyset.reencryptor(), shelf.ciphertexts())))
                        .digest(Set.of(JARS)),
                    variants.contains("skipped") ? List.of("cans") : null))
            .claimedBy(
                claim.equals("NONE") && !phase.equals("ENDED") ? null : "other/1", HEARTBEAT);
    if (variants.contains("decrypt")) {
      run = run.decrypting(List.of(JARS), null);
    }
    JobProgress open = new JobProgress(Position.of(JARS, 0), false, 100, 90, 0, 1000L, 20, null);
    return switch (phase) {
      case "ENDED" -> run.with(open.completed());
      case "PAUSED" -> run.with(open).paused("bob", clock.instant());
      case "INTERRUPTED" -> run.with(open.interrupted("disk full"));
      case "BETWEEN_PASSES" -> run.with(open.at(Position.of("rows of other instances", null)));
      default -> run.with(open);
    };
  }

  private static String orEmpty(@Nullable String cell) {
    return Objects.requireNonNullElse(cell, "");
  }

  /** A keyset whose cans only another instance has. */
  private record Keys(RotatingKeyset keyset, boolean isEarly) implements DataReencryption.Keyset {

    @Override
    public Optional<Instant> olderOutputsUntil(Duration atLeast) {
      return isEarly ? Optional.of(Instant.parse("2027-01-02T00:00:00Z")) : Optional.empty();
    }

    @Override
    public KeysetMetadata metadata() {
      return keyset.registry().snapshot("orders").metadata();
    }

    @Override
    public boolean isStoredIn(KeysetStore store) {
      return true;
    }

    @Override
    public Set<String> ownData() {
      return Set.of(JARS);
    }

    @Override
    public Set<String> missingData() {
      return Set.of("cans");
    }

    @Override
    public void readData() {}

    @Override
    public void reencrypted() {}
  }
}
