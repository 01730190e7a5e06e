package dev.latchkey.key.rotation.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.DocumentVersions.Version;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.ChangeMarks;
import dev.latchkey.key.document.internal.ListingStore;
import dev.latchkey.key.document.internal.PolledKeysetStore;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedKms;
import dev.latchkey.test.internal.ScriptedKms.Request;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts what a fleet at rest asks of its server. Its instances do not influence each other, so
 * that they run one after another. {@code -Dlatchkey.simulation.fleet=10000} runs the whole fleet
 * instead of a sample.
 */
class FleetAtRestTests {

  private static final int INSTANCES = 10_000;
  private static final int KEYSETS = 10;
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration INTERVAL = Duration.ofSeconds(60);
  private static final Duration PROOF_INTERVAL = Duration.ofMinutes(10);
  private static final KeysetId MARK = new KeysetId("shop", "changes");

  private final Random random = new Random(1);
  private final int[] requests = new int[(int) Duration.ofHours(3).toSeconds()];
  private final MutableClock clock = new MutableClock(START);
  private final ListingStore store = new ListingStore(clock);
  private final ScriptedKms keys = new ScriptedKms();

  FleetAtRestTests() {
    keys.reportVersion(new KekVersion("test", "key", "1"));
  }

  /** In the third hour, after what happens once after startup. */
  @ParameterizedTest(name = "change marks: {0}")
  @ValueSource(booleans = {false, true})
  void sendsAtMost300RequestsPerSecondWhenTenThousandInstancesHaveTenKeysetsEach(boolean marks) {
    int sample = Integer.getInteger("latchkey.simulation.fleet", 20);
    for (int instance = 0; instance < sample; instance++) {
      clock.advance(Duration.between(clock.instant(), START));
      run(marks ? new MarkingStore() : store);
    }

    int[] settled = Arrays.copyOfRange(requests, requests.length * 2 / 3, requests.length);
    double mean = Arrays.stream(settled).average().orElseThrow() * INSTANCES / sample;
    System.out.printf(
        "%,d instances with %d keysets each, polling %s: %.0f requests per second on average,"
            + " by a sample of %,d with at most %d in one second%n",
        INSTANCES,
        KEYSETS,
        marks ? "a change mark" : "a list",
        mean,
        sample,
        Arrays.stream(settled).max().orElseThrow());
    assertThat(mean).isBetween(100.0, 300.0);
  }

  /** Runs an instance for three hours, as its schedule does. */
  private void run(KeysetStore server) {
    List<String> names = IntStream.range(0, KEYSETS).mapToObj("k%d"::formatted).toList();
    KeysetRegistry registry =
        new KeysetRegistry(
            names.stream()
                .collect(Collectors.toMap(Function.identity(), name -> PrimitiveFamily.AEAD)));
    PolledKeysetStore documents =
        new PolledKeysetStore(server, clock, random, Duration.ofHours(12));
    TestKeysets repository =
        new TestKeysets(documents, keys)
            .countingIn(UsageTotals.nextTo(documents.readingOnlyChanges()));
    List<KeysetOwner> rotators = new ArrayList<>();
    for (String name : names) {
      KeysetOwner rotator = repository.owner(definition(name), registry, clock, event -> {});
      rotator.open();
      rotator.usage().share();
      rotators.add(rotator);
    }
    RotationService rotation = new RotationService(registry, rotators, () -> null, documents::poll);
    store.requests();
    clock.advance(Duration.ofMillis(random.nextLong(INTERVAL.toMillis())));
    Instant proof = START;
    Instant usage = START.plus(Duration.ofHours(1));
    while (clock.instant().isBefore(START.plusSeconds(requests.length))) {
      int before = keys.count(Request.NEWEST_VERSION);
      rotation.refresh();
      int sent = store.requests().size() + keys.count(Request.NEWEST_VERSION) - before;
      if (!clock.instant().isBefore(usage)) {
        rotators.forEach(rotator -> rotator.usage().share());
        sent += store.requests().size();
        usage = usage.plus(Duration.ofHours(1));
      }
      if (!clock.instant().isBefore(proof)) {
        sent++; // the write that proves reads to be current
        proof = clock.instant().plus(PROOF_INTERVAL);
      }
      requests[(int) Duration.between(START, clock.instant()).toSeconds()] += sent;
      clock.advance(INTERVAL);
    }
  }

  private static KeysetDefinition definition(String name) {
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    return TestKeysets.own(
        new KeysetId("shop", name),
        template,
        RotationPolicy.of("", Duration.ofDays(90), Duration.ofDays(1), Duration.ZERO, false)
            .withMaxOperations(RotationPolicy.defaultMaxOperations(template)),
        true,
        Duration.ofHours(12));
  }

  /**
   * The store as one instance sees it if it cannot list versions. As in HashiCorp Vault, the mark
   * says nothing about usage counters.
   */
  private final class MarkingStore implements KeysetStore, ChangeMarks.Marks {

    private final ChangeMarks marks = new ChangeMarks(this);

    @Override
    public Optional<DocumentVersions> versions(String owner) {
      return marks.versions(owner);
    }

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      Version before = marks.seen(keyset.owner());
      Optional<StoredDocument> document = store.load(keyset);
      document.filter(it -> isKeyset(keyset)).ifPresent(it -> marks.loaded(keyset, before, it));
      return document;
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      StoredDocument document = store.save(keyset, content, expectedGeneration);
      if (isKeyset(keyset)) {
        marks.saved(keyset, document);
      }
      return document;
    }

    private static boolean isKeyset(KeysetId document) {
      return !document.name().contains(".");
    }

    @Override
    public String location(KeysetId keyset) {
      return store.location(keyset);
    }

    @Override
    public Optional<ChangeMarks.Mark> read(String owner, @Nullable Version seen) {
      return store.load(MARK).map(mark -> new ChangeMarks.Mark(Version.of(mark), mark.readAt()));
    }

    @Override
    public Optional<Instant> write(String owner) {
      long last = store.load(MARK).map(StoredDocument::generation).orElse(0L);
      return Optional.of(store.save(MARK, "mark", last).createdAt());
    }
  }
}
