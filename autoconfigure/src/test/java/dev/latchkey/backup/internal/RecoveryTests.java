package dev.latchkey.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Backend;
import dev.latchkey.test.MutableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryTests {

  private static final KeysetId ID = new KeysetId("shop", "orders");
  private static final KeysetTemplate AES = KeysetTemplate.of("AES256_GCM");
  private static final Map<String, Kind> DATA = Map.of("rows of customer.email", Kind.UNIQUE);

  @TempDir Path directory;
  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Map<String, Map<String, Object>> savedSecrets =
      new HashMap<>(Map.of("secret/shop", Map.of("pepper", "saved", "user", "shop")));
  private final Map<String, Map<Long, Map<String, Object>>> savedVersions = new HashMap<>();
  private final KeysetSnapshot first = created();
  private final long firstKey = first.metadata().active().id();
  private KeysetStore store = new MemoryKeysetStore(clock);
  private KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  private SecretSource secrets = new MemorySecretSource();

  @Test
  void keepsStatesAndRestartsTheWaitOfADestruction() throws IOException {
    KeysetSnapshot saved =
        next(
            rotated(first),
            it ->
                it.markCompromised(firstKey, clock.instant())
                    .bring(firstKey, KeyState.DESTROY_SCHEDULED));
    clock.advance(Duration.ofDays(100));

    plan(saved).apply(false);

    assertThat(stored().succeeds(saved)).isTrue();
    KeyMetadata key = stored().metadata().find(firstKey).orElseThrow();
    assertThat(key.state()).isEqualTo(KeyState.DESTROY_SCHEDULED);
    assertThat(key.compromised()).isTrue();
    assertThat(key.since()).isEqualTo(clock.instant());
  }

  @Test
  void revivesNoKeyThatANewerKeysetHasDestroyed() throws IOException {
    KeysetSnapshot second = rotated(first);
    put(first, second, next(second, it -> it.destroy(firstKey, "alice", "")));

    plan(first).apply(true);

    assertThat(stored().generation()).isEqualTo(3);
  }

  @Test
  void mergesTheKeysOfAPrematureStartupOnlyWithForce() throws IOException {
    KeysetSnapshot other = created();
    put(other);

    assertRefused(first, false, "conflicts");
    plan(first).apply(true);

    assertThat(List.of(first, other)).allMatch(stored()::succeeds);
    assertThat(plan(first).lines()).first().asString().contains("up to date");
  }

  @Test
  void dropsNoStoredKeyThatTheBackupHasDestroyed() throws IOException {
    put(first);
    KeysetSnapshot saved = next(rotated(first), it -> it.destroy(firstKey, "alice", ""));

    plan(saved).apply(true);

    assertThat(stored().handle().size()).isEqualTo(3);
    assertThat(stored().metadata().find(firstKey)).get().matches(KeyLife::isKept);
    assertThat(stored().metadata().active().id()).isEqualTo(saved.metadata().active().id());
  }

  @Test
  void refusesOtherKeysWithTheSameIds() throws Exception {
    put(first);
    KeysetHandle.Builder forged = KeysetHandle.newBuilder();
    for (KeyMetadata key : first.metadata().keys()) {
      forged.addEntry(
          KeysetHandle.generateEntryFromParametersName("AES256_GCM").withFixedId((int) key.id()));
    }
    forged.getAt(0).makePrimary();

    assertRefused(
        new KeysetSnapshot(first.metadata(), forged.build(), 1, clock.instant()),
        true,
        "would lose keys");
  }

  @Test
  void overwritesAnUnopenedDocumentOnlyIfTheBackupHasItsUsedKeys() throws IOException {
    KeysetSnapshot second = rotated(first);
    put(first, second, rotated(second));
    kms = new MemoryKeyEncryptionKeys();

    assertRefused(first, true, "would lose keys");
    assertRefused(second, false, "conflicts");
    plan(second).apply(true);

    assertThat(stored().succeeds(second)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "orders.references", "orders.backup"})
  void completesARecoveryThatWasInterrupted(String document) throws IOException {
    KeysetStore working = store;
    store = mock(KeysetStore.class, delegatesTo(working));
    doThrow(new StoreUnavailableException("Sealed", "Unseal it."))
        .when(store)
        .save(eq(new KeysetId("shop", document)), any(), anyLong());
    assertThatThrownBy(() -> plan(first).apply(false)).hasMessage("Sealed");
    store = working;

    plan(first).apply(false);

    assertThat(stored().generation()).isOne();
    assertThat(new ReferenceNames(store).load(ID).data()).isEqualTo(DATA);
    assertThat(BackupRecord.load(store, ID).orElseThrow().keys()).contains(firstKey);
    assertThat(secrets.readNewest("secret/shop")).isPresent();
  }

  @Test
  void writesThePublicHalfThatAnOwnerMayNotCreate() throws IOException {
    KeysetSnapshot signing =
        KeysetSnapshot.of(
            KeysetEditor.create(ID, KeysetTemplate.of("ED25519"), Duration.ZERO).draft(false),
            1,
            clock.instant());

    plan(signing).apply(false);
    plan(signing).apply(false);

    PublicHalves.StoredState half = PublicHalves.nextTo(store).storedState(ID, null).orElseThrow();
    assertThat(half.half().isIntact(stored())).isTrue();
    assertThat(half.generation()).isOne();
  }

  @Test
  void addsMissingFieldsAndKeepsDifferentOnes() throws IOException {
    secrets.write("secret/shop", Map.of("pepper", "newer", "more", 1), 0);

    Recovery.Plan plan = plan(first);
    plan.apply(true);

    assertThat(plan.lines())
        .contains("Secret secret/shop: add user. The store keeps its different value of pepper.");
    assertThat(secrets.readNewest("secret/shop").orElseThrow().values())
        .isEqualTo(Map.of("pepper", "newer", "more", 1, "user", "shop"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"database/creds/shop", "secret/../sys/policy/shop", "secret/a?version=1"})
  void touchesNoPathOutsideKv(String path) throws IOException {
    secrets = mock(SecretSource.class, delegatesTo(secrets));
    doReturn(false).when(secrets).mayWrite("database/creds/shop");
    savedSecrets.put(path, Map.of("a", "b"));

    assertRefused(first, false, "conflicts");
    plan(first).apply(true);

    verify(secrets, never()).readNewest(path);
    verify(secrets, never()).write(eq(path), any(), anyLong());
    assertThat(secrets.readNewest("secret/shop")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void returnsPinnedVersionsToTheirNumbersDespiteAnInterruption(long written) throws IOException {
    savedVersions.put(
        "secret/shop", Map.of(1L, Map.of("pepper", "first"), 3L, Map.of("pepper", "third")));
    SecretSource working = secrets;
    secrets = mock(SecretSource.class, delegatesTo(working));
    doThrow(new StoreUnavailableException("Sealed", "Unseal it."))
        .when(secrets)
        .write(any(), any(), eq(written));
    assertThatThrownBy(() -> plan(first).apply(false)).hasMessage("Sealed");
    secrets = working;

    plan(first).apply(false);
    plan(first).apply(false);

    assertThat(List.of("1", "2", "3", "4"))
        .map(it -> secrets.read("secret/shop", it).orElseThrow().values().get("pepper"))
        .containsExactly("first", null, "third", "saved");
    assertThat(secrets.readNewest("secret/shop").orElseThrow().version()).isEqualTo(4);
  }

  @Test
  void writesAPinnedVersionOnceIfItIsTheNewest() throws IOException {
    savedVersions.put("secret/shop", Map.of(1L, savedSecrets.get("secret/shop")));
    savedVersions.put("secret/only-pinned", Map.of(1L, Map.of("pepper", "first")));

    plan(first).apply(false);
    plan(first).apply(false);

    assertThat(savedVersions.keySet())
        .allMatch(it -> secrets.readNewest(it).orElseThrow().version() == 1);
    assertThat(plan(first).cautions()).isEmpty();
  }

  @Test
  void needsForceIfAStartupHasTakenThePinnedVersion() throws IOException {
    savedVersions.put("secret/shop", Map.of(1L, Map.of("pepper", "first")));
    secrets.write("secret/shop", Map.of("pepper", "generated"), 0);

    Recovery.Plan plan = plan(first);

    assertThatThrownBy(() -> plan.apply(false)).hasMessageContaining("conflicts");
    assertThat(plan.cautions()).singleElement().asString().contains("version 1 has other values");
  }

  @Test
  void writesNoOldVersionOverTheValuesOfAStoreWithoutVersions() throws IOException {
    savedVersions.put("secret/shop", Map.of(2L, Map.of("pepper", "second")));
    secrets = mock(SecretSource.class, delegatesTo(secrets));
    doReturn(Optional.of(SecretValue.keyValue("secret/shop", savedSecrets.get("secret/shop"), 0)))
        .when(secrets)
        .readNewest("secret/shop");

    plan(first).apply(false);

    verify(secrets, never()).write(any(), any(), anyLong());
  }

  @Test
  void refusesAVersionThatNeedsEndlessWrites() {
    savedVersions.put("secret/shop", Map.of(Long.MAX_VALUE, Map.of()));

    assertRefused(first, false, "conflicts");
  }

  private void assertRefused(KeysetSnapshot saved, boolean force, String reason) {
    Optional<String> before = store.load(ID).map(StoredDocument::content);
    assertThatThrownBy(() -> plan(saved).apply(force)).hasMessageContaining(reason);
    assertThat(store.load(ID).map(StoredDocument::content)).isEqualTo(before);
    assertThat(secrets.readNewest("secret/shop")).isEmpty();
  }

  private Recovery.Plan plan(KeysetSnapshot saved) throws IOException {
    Path files = Files.createTempDirectory(directory, "backup");
    BackupKey key = BackupKey.generate();
    key.save(files.resolve("private"), files.resolve("public"));
    Backup backup =
        new Backup(
            saved.createdAt(),
            "shop",
            List.of(new Backup.Keyset(saved, DATA)),
            savedSecrets,
            savedVersions,
            List.of());
    return Recovery.open(
            Files.write(files.resolve("file"), key.seal(backup)), files.resolve("private"))
        .plan(new Backend("test", true, store, kms, secrets), secrets);
  }

  private KeysetSnapshot created() {
    return KeysetSnapshot.of(
        KeysetEditor.create(ID, AES, Duration.ZERO).draft(false), 1, clock.instant());
  }

  private KeysetSnapshot rotated(KeysetSnapshot keys) {
    return next(keys, it -> it.promoteSpare().addSpare(AES, Duration.ZERO));
  }

  private KeysetSnapshot next(KeysetSnapshot keys, UnaryOperator<KeysetEditor> change) {
    return KeysetSnapshot.of(
        change.apply(KeysetEditor.of(keys)).draft(false), keys.generation() + 1, clock.instant());
  }

  private void put(KeysetSnapshot... generations) {
    for (KeysetSnapshot each : generations) {
      new KeysetRepository(store, kms)
          .save(ID, new KeysetDraft(each.metadata(), each.handle()), each.generation() - 1);
    }
  }

  private KeysetSnapshot stored() {
    return new KeysetRepository(store, kms).load(ID, null).orElseThrow().snapshot();
  }
}
