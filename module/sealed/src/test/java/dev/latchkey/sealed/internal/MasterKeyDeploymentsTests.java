package dev.latchkey.sealed.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances with different master keys share one keyset. */
class MasterKeyDeploymentsTests {

  private static final KeysetId ID = new KeysetId("shop", "orders");

  private static final KeysetTemplate TEMPLATE = KeysetTemplate.of("AES256_GCM");

  private static final Duration PERIOD = Duration.ofDays(30);

  private final MasterKey old = MasterKey.generate();

  private final MasterKey next = MasterKey.generate();

  private final List<MasterKey> all = List.of(old, next, MasterKey.generate());

  private final MutableClock clock = new MutableClock(Instant.parse("2030-01-01T00:00:00Z"));

  private final Table table = new Table();

  private record Instance(KeysetOwner owner, Aead aead) {

    void perform(KeyAction action) {
      owner.perform(action, null, true, "test");
    }
  }

  private record Deployment(List<MasterKey> keys, @Nullable MasterKey ofFile, Instance instance) {}

  /** The model is one variable: the key that the creation or the last rewrap chose. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void onlyARewrapChangesWhoOpensAKeyset(long seed) throws GeneralSecurityException {
    Random random = new Random(seed);
    List<Deployment> running =
        new ArrayList<>(List.of(new Deployment(List.of(old), old, start(old, old))));
    byte[] row = running.get(0).instance().aead().encrypt(new byte[] {7}, new byte[0]);
    MasterKey chosen = old;
    StoredDocument dump = table.row;
    Set<String> seen = new HashSet<>();
    for (int step = 0; step < 200; step++) {
      Deployment any = running.get(random.nextInt(running.size()));
      Instance instance = any.instance();
      boolean opens = any.keys().contains(chosen);
      MasterKey first = any.keys().get(0);
      StoredDocument before = table.row;
      clock.advance(Duration.ofMinutes(1));
      switch (random.nextInt(6)) {
        case 0, 1 -> deploy(random, chosen, running);
        case 2 -> {
          clock.advance(random.nextBoolean() ? Duration.ofHours(2) : PERIOD);
          running.forEach(each -> each.instance().owner().refresh());
        }
        case 3 -> {
          KeyAction action = random.nextInt(4) == 0 ? KeyAction.COMPROMISE : KeyAction.ROTATE;
          if (succeedsIf(opens, () -> instance.perform(action)) && !first.equals(chosen)) {
            seen.add("write with another first key");
          }
        }
        case 4 -> {
          boolean fits = any.ofFile() == null || first.equals(any.ofFile());
          if (succeedsIf(opens && fits, () -> instance.perform(KeyAction.REWRAP))
              && !first.equals(chosen)) {
            seen.add("rewrap");
            chosen = first;
          }
        }
        default -> {
          if (opens && dump.generation() < before.generation()) {
            instance.owner().refresh();
            table.row = random.nextBoolean() ? dump : null;
            instance.owner().refresh();
            instance.perform(KeyAction.RESTORE);
            dump = table.row;
            seen.add("restore");
          }
        }
      }
      assertThat(openers()).as("seed %s, step %s", seed, step).containsExactly(chosen);
      assertThat(instance.aead().decrypt(row, new byte[0])).containsExactly(7);
    }
    assertThat(seen).containsExactlyInAnyOrder("write with another first key", "rewrap", "restore");
  }

  /** Any list of keys with any jar, which includes each rollback. */
  private void deploy(Random random, MasterKey chosen, List<Deployment> running) {
    List<MasterKey> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    List<MasterKey> keys = shuffled.subList(0, random.nextInt(1, 4));
    MasterKey ofFile = random.nextBoolean() ? null : keys.get(random.nextInt(keys.size()));
    succeedsIf(
        keys.contains(chosen),
        () ->
            running.add(
                new Deployment(keys, ofFile, start(ofFile, keys.toArray(MasterKey[]::new)))));
    if (running.size() > 3) {
      running.remove(random.nextInt(3));
    }
  }

  private boolean succeedsIf(boolean expected, Runnable operation) {
    StoredDocument before = table.row;
    if (expected) {
      operation.run();
    } else {
      assertThatThrownBy(operation::run).isInstanceOf(LatchkeyException.class);
      assertThat(table.row).isSameAs(before);
    }
    return expected;
  }

  @Test
  void destroysAKeyWithoutAnotherMasterKeyAndNamesThoseThatOpenDumps() {
    Instance first = start(old, old);
    long retired = first.owner().status().metadata().active().id();
    first.perform(KeyAction.COMPROMISE);
    start(next, next, old).perform(KeyAction.REWRAP);
    KeysetOwner owner = start(null, all.get(2), next).owner();
    owner.perform(KeyAction.SCHEDULE_DESTROY, retired, true, "test");
    clock.advance(Duration.ofDays(8));

    owner.perform(KeyAction.DESTROY, retired, false, "test");

    assertThat(
            owner
                .status()
                .metadata()
                .find(retired)
                .orElseThrow()
                .destruction()
                .receipt()
                .beyondReach())
        .anySatisfy(
            line ->
                assertThat(line)
                    .contains("old rows and dumps", old.id(), next.id())
                    .doesNotContain(all.get(2).id()));
    assertThat(owner.status().closingCommands()).isEmpty();
    assertThat(openers()).containsExactly(next);
  }

  @Test
  void showsTheAwaitedRewrapButWritesNothingAndHasNoProblem() {
    start(old, old);
    KeysetOwner owner = start(next, next, old).owner();
    for (int hour = 0; hour < 3; hour++) {
      assertThat(owner.status().wrapping().newest().key()).isEqualTo(next.id());
      clock.advance(Duration.ofHours(1));
      owner.refresh();
    }

    assertThat(table.row.generation()).isOne();
    assertThat(owner.problems()).isEmpty();
  }

  @Test
  void namesTheMissingKeyOnAnInstanceThatARewrapLeftBehind() {
    Instance behind = start(old, old);
    start(next, next, old).perform(KeyAction.REWRAP);

    behind.owner().refresh();

    assertThat(behind.owner().problems())
        .map(Problem::text)
        .anyMatch(it -> it.contains("needs master key " + next.id()));
    succeedsIf(false, () -> behind.perform(KeyAction.RESTORE));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void restoreKeepsARewrapOfTheDump(int lostRotations) throws GeneralSecurityException {
    start(old, old);
    Instance frozen = start(next, next, old);
    rollBackAndRewrap(frozen, lostRotations);
    byte[] row = frozen.aead().encrypt(new byte[] {7}, new byte[0]);

    frozen.owner().perform(KeyAction.RESTORE, null, false, "test");

    assertThat(openers()).containsExactly(next);
    assertThat(start(next, next).aead().decrypt(row, new byte[0])).containsExactly(7);
  }

  @Test
  void restoreWithoutTheNewKeyUndoesARewrapOnlyByForce() {
    Instance frozen = start(old, old);
    rollBackAndRewrap(frozen, 3);

    assertThatThrownBy(() -> frozen.owner().perform(KeyAction.RESTORE, null, false, "test"))
        .hasMessageContaining("needs master key " + next.id());
    assertThat(openers()).containsExactly(next);

    frozen.perform(KeyAction.RESTORE);
    assertThat(openers()).containsExactly(old);
  }

  @Test
  void restoreNeedsNeitherForceNorTheOldKeyForADumpFromBeforeARewrap() {
    start(old, old);
    StoredDocument dump = table.row;
    start(next, next, old).perform(KeyAction.REWRAP);
    KeysetOwner owner = start(next, next).owner();
    table.row = dump;
    owner.refresh();

    owner.perform(KeyAction.RESTORE, null, false, "test");

    assertThat(openers()).containsExactly(next);
  }

  private void rollBackAndRewrap(Instance running, int lostRotations) {
    StoredDocument dump = table.row;
    for (int i = 0; i < lostRotations; i++) {
      running.perform(KeyAction.ROTATE);
    }
    table.row = dump;
    running.owner().refresh();
    start(next, next, old).perform(KeyAction.REWRAP);
  }

  @Test
  void warnsOfARestartWhileTheKeyFileLacksTheKey() {
    AtomicReference<MasterKeys> file = new AtomicReference<>(MasterKeys.of(old));
    KeysetOwner owner = startWith(new MasterKeyKms(file::get, Optional::empty)).owner();

    file.set(MasterKeys.of(next));
    owner.refresh();
    assertThat(owner.problems()).map(Problem::kind).containsExactly(ProblemKind.DO_NOT_RESTART);

    file.set(MasterKeys.of(next, old));
    owner.refresh();
    assertThat(owner.problems()).isEmpty();
  }

  @Test
  void keepsTheMasterKeyWhenABackupIsMergedIntoADump(@TempDir Path files) throws IOException {
    Instance instance = start(old, old);
    StoredDocument dump = table.row;
    instance.perform(KeyAction.ROTATE);
    KeysetSnapshot saved = new KeysetRepository(table, kms(null, old)).open(ID, table.row);
    Backup backup =
        new Backup(
            clock.instant(),
            "shop",
            List.of(new Backup.Keyset(saved, Map.of())),
            Map.of(),
            Map.of(),
            List.of());
    BackupKey key = BackupKey.generate();
    key.save(files.resolve("private"), files.resolve("public"));
    table.row = dump;
    SecretSource secrets = new MemorySecretSource();

    Recovery.open(Files.write(files.resolve("backup"), key.seal(backup)), files.resolve("private"))
        .plan(new Backend("test", true, table, kms(next, next, old), secrets), secrets)
        .apply(true);

    assertThat(table.row).isNotSameAs(dump);
    assertThat(openers()).containsExactly(old);
  }

  private List<MasterKey> openers() {
    return all.stream()
        .filter(
            key ->
                catchThrowable(
                        () -> new KeysetRepository(table, kms(null, key)).open(ID, table.row))
                    == null)
        .toList();
  }

  private Instance start(@Nullable MasterKey ofFile, MasterKey... keys) {
    return startWith(kms(ofFile, keys));
  }

  private Instance startWith(MasterKeyKms kms) {
    KeysetRegistry registry = new KeysetRegistry(Map.of(ID.name(), TEMPLATE.family()));
    KeysetOwner owner =
        new TestKeysets(table, kms)
            .owner(
                TestKeysets.own(ID, TEMPLATE, RotationPolicy.NEVER.withPeriod(PERIOD), true, null),
                registry,
                clock,
                event -> {});
    owner.open();
    return new Instance(owner, registry.primitive(ID.name(), Aead.class));
  }

  private static MasterKeyKms kms(@Nullable MasterKey ofFile, MasterKey... keys) {
    return new MasterKeyKms(
        () -> MasterKeys.of(keys),
        () -> Optional.ofNullable(ofFile).map(key -> SealedFile.empty(key, "prod.sealed")));
  }

  /** The row of the keyset, which a test can restore from a dump. */
  private final class Table implements KeysetStore {

    @Nullable StoredDocument row;

    private final KeysetStore others = new MemoryKeysetStore(clock);

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      if (!keyset.equals(ID)) {
        return others.load(keyset);
      }
      return Optional.ofNullable(row)
          .map(
              it ->
                  new StoredDocument(
                      it.content(), it.generation(), it.createdAt(), clock.instant(), true));
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      if (!keyset.equals(ID)) {
        return others.save(keyset, content, expectedGeneration);
      }
      if (expectedGeneration != (row == null ? 0 : row.generation())) {
        throw new WriteConflictException(location(keyset), expectedGeneration);
      }
      row =
          new StoredDocument(
              content, expectedGeneration + 1, clock.instant(), clock.instant(), true);
      return row;
    }

    @Override
    public Erased erase(KeysetId keyset, long generation) {
      return new Erased(List.of("The table has one row."), List.of());
    }

    @Override
    public String location(KeysetId keyset) {
      return "jdbc:" + keyset;
    }
  }
}
