package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.ChoreFixture.active;
import static dev.latchkey.key.rotation.internal.ChoreFixture.perform;
import static dev.latchkey.key.rotation.internal.ChoreFixture.retire;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.column.RowCheck;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One test for each chore of a refresh, in their order. It fails without that chore. */
class ChoreTests {

  private final ChoreFixture backend = new ChoreFixture();

  @Test
  void forgetsAFailedRestoreWhenTheStoreHasTheKeysetAgain() {
    KeysetOwner owner = backend.local("AES256_GCM");
    backend.keysetIsGone = true;
    backend.deny("save keyset");
    owner.refresh();
    assertThatThrownBy(() -> perform(owner, KeyAction.RESTORE, null))
        .hasMessageContaining("denied");
    assertThat(owner.status().problem()).contains("The last 'restore' failed");

    backend.keysetIsGone = false;
    owner.refresh();
    backend.keysetIsGone = true;
    owner.refresh();

    assertThat(owner.status().problem()).contains("is gone").doesNotContain("'restore' failed");
  }

  @Test
  void noticesABackup() {
    KeysetOwner owner = backend.local("AES256_GCM");
    KeysetStore records = backend.store("backup");
    owner.watchBackups(records, 1, Remedy.act(Text.of("Back up.")));
    BackupRecord.of(owner.status().metadata(), backend.clock.instant(), 1)
        .save(records, TestInstance.ORDERS);
    assertThat(problems(owner)).containsExactly("key-not-backed-up");

    owner.refresh();

    assertThat(problems(owner)).isEmpty();
  }

  @Test
  void checksTheKeysInTheKms() {
    KeysetOwner owner = backend.inKms();
    backend.deny("list");

    owner.refresh();

    assertThat(problems(owner)).containsExactly("kms-check-failed");
  }

  @Test
  void destroysAKeyAgainWhenTheKmsWasRestored() {
    KeysetOwner owner = backend.inKms();
    backend.destroy(owner);
    Set<String> destroyed = Set.copyOf(backend.missingKeys);
    backend.missingKeys.clear();

    owner.refresh();

    assertThat(backend.missingKeys).hasSize(1).isEqualTo(destroyed);
  }

  @Test
  void suppliesASpareWhenTheKmsCreatesKeysAgain() {
    KeysetOwner owner = backend.withoutSpare();
    owner.refresh();
    backend.before.clear();

    owner.refresh();

    assertThat(owner.status().metadata().spare()).isPresent();
  }

  @Test
  void asksOnceForASpareWhenTheKmsClientFailsUnexpectedly() {
    KeysetOwner owner = backend.withoutSpare();
    RuntimeException failure = new IllegalStateException();
    backend.fail("create", failure);
    backend.requests.clear();

    assertThatThrownBy(owner::refresh).isSameAs(failure);

    assertThat(backend.requests).containsOnlyOnce("create");
  }

  @Test
  void asksForUniqueIndexesBeforeARotationIsDue() {
    KeysetOwner owner = backend.local("HMAC_SHA256_PRF");
    owner.data().add(TestKeysets.counted((keyset, key) -> 0).withUniqueness(() -> true));

    owner.refresh();

    assertThat(owner.status().next().blockedBy()).contains("have a unique index");
  }

  @Test
  void countsStrandedDataBeforeAStepCanEndTheRefresh() {
    KeysetOwner owner = withStrandedDataAndADueRotation();
    backend.fail("save keyset", new WriteConflictException("orders", 3));

    owner.refresh();

    assertThat(problems(owner)).contains("key-unusable");
  }

  @Test
  void announcesTheReplacementOfACompromisedIndexKey() {
    backend.pollsShowWrites = false;
    KeysetOwner owner = backend.local("HMAC_SHA256_PRF");
    new Index().addTo(owner);
    perform(owner, KeyAction.COMPROMISE, null);
    KeysetStatus before = owner.status();

    owner.refresh();

    assertThat(owner.status().generation()).isEqualTo(before.generation() + 1);
    assertThat(active(owner)).isEqualTo(before.metadata().active().id());
  }

  @Test
  void hasTheRowsCheckedWhenAStepOfAnIndexIsDue() {
    KeysetOwner owner = backend.local("HMAC_SHA256_PRF");
    Index index = new Index();
    index.addTo(owner);
    assertThat(index.required).isNull();
    backend.makeRotationDue();

    owner.refresh();

    assertThat(index.required).isNotNull();
  }

  @Test
  void takesTheStepThatIsDue() {
    KeysetOwner owner = backend.local("AES256_GCM");
    long spare = owner.status().metadata().spare().orElseThrow().id();
    backend.makeRotationDue();

    owner.refresh();

    assertThat(active(owner)).isEqualTo(spare);
  }

  @Test
  void addsASpareInTheRefreshThatReplacesACompromisedKey() {
    KeysetOwner owner = backend.inKms();
    perform(owner, KeyAction.COMPROMISE, null);
    backend.clock.advance(Duration.ofDays(1));

    owner.refresh();

    assertThat(owner.status().metadata().active().compromised()).isFalse();
    assertThat(owner.status().metadata().spare()).isPresent();
  }

  @Test
  void resumesADestruction() {
    KeysetOwner owner = backend.inKms();
    long key = backend.beginToDestroy(owner);

    owner.refresh();

    assertThat(owner.status().metadata().isErased(key)).isTrue();
  }

  @Test
  void asksAgainForAPostponedCountAfterAWrite() {
    KeysetOwner owner = withStrandedDataAndADueRotation();

    owner.refreshKeys();
    owner.takePostponedSteps();

    assertThat(problems(owner)).contains("key-unusable");
  }

  @Test
  void rewrapsWhenTheKeyEncryptionKeyHasANewVersion() {
    KeysetOwner owner = backend.local("AES256_GCM");
    owner.refresh();
    backend.kekVersion = 2;
    backend.clock.advance(Rewrapper.INTERVAL);

    owner.refresh();

    assertThat(owner.status().counts().rewraps()).isOne();
  }

  @Test
  void readsTheReceiptsThatAnotherInstanceHasFiled() {
    KeysetOwner owner = backend.local("AES256_GCM");
    KeysetOwner other = backend.local("AES256_GCM");
    long key = backend.destroy(other);
    retire(other);

    owner.refresh();

    assertThat(owner.status().metadata().find(key))
        .isPresent()
        .isEqualTo(other.status().metadata().find(key));
  }

  @Test
  void listsTheCommandsForOldDocumentsAfterACompromiseOnAnotherInstance() {
    KeysetOwner owner = backend.local("AES256_GCM");
    perform(backend.local("AES256_GCM"), KeyAction.COMPROMISE, null);

    owner.refresh();

    assertThat(owner.status().closingCommands()).containsExactly("raise the minimum");
  }

  @Test
  void reportsASpareThatTheKmsDoesNotCreate() {
    KeysetOwner owner = backend.withoutSpare();

    owner.refresh();

    assertThat(owner.status().problem()).contains("create is denied");
  }

  @Test
  void reportsAPublicHalfThatCannotBePublished() {
    KeysetOwner owner = backend.local("ED25519");
    backend.deny("save public half");
    backend.makeRotationDue();

    owner.refresh();

    assertThat(owner.status().problem()).contains("save public half is denied");
  }

  private KeysetOwner withStrandedDataAndADueRotation() {
    KeysetOwner owner = backend.local("AES256_GCM");
    owner.data().add(TestKeysets.counted((keyset, key) -> 1));
    KeysetOwner other = backend.local("AES256_GCM");
    perform(other, KeyAction.DISABLE, retire(other));
    backend.makeRotationDue();
    return owner;
  }

  private static List<String> problems(KeysetOwner owner) {
    return owner.problems().stream().map(problem -> problem.kind().name()).toList();
  }

  /** A unique index with a next column, whose rows have not been checked. */
  private static final class Index implements ColumnPair, DataReencryption {

    RowCheck.@Nullable Due required;

    void addTo(KeysetOwner owner) {
      owner
          .data()
          .add(
              new ReferenceSource(
                  (keyset, key) -> 0,
                  /* bean= */ null,
                  /* listed= */ true,
                  () -> true,
                  /* acceptsPlaintext= */ false,
                  /* writesPlaintext= */ false,
                  /* isColumn= */ true,
                  /* onePass= */ null,
                  () -> Optional.of(this)));
      owner.data().reencryptWith(this);
      owner.refresh();
    }

    @Override
    public String what() {
      return "index of emails";
    }

    @Override
    public Optional<Block> obstacle() {
      return Optional.empty();
    }

    @Override
    public Guard guard() {
      return Guard.INTACT;
    }

    @Override
    public RowCheck rowCheck(IndexKeys keys) {
      return RowCheck.pending(Instant.EPOCH, "the rows are not checked");
    }

    @Override
    public void requireCheck(RowCheck.@Nullable Due check) {
      required = check;
    }
  }
}
