package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.Aead;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.plan.PromotionRule;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class KeyRequestsTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final ErasureStep FENCE = new ErasureStep("Rotate the wrapping key.", List.of());

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend store = new ScriptedBackend(clock);
  private final ScriptedKms kms = new ScriptedKms();
  private final List<RotationEvent> events = new ArrayList<>();

  @Test
  void promotesANewKeyAndAddsASpareWhenACompromiseIsForced() {
    KeysetOwner owner = inKms();

    Optional<String> note = owner.perform(KeyAction.COMPROMISE, null, true, "alice");

    assertThat(note).contains("Keyset orders: " + PromotionRule.RISK);
    assertThat(owner.status().metadata().active().compromised()).isFalse();
    assertThat(owner.status().metadata().spare()).isPresent();
  }

  @Test
  void onlyAddsASpareWhenACompromiseIsNotForced() {
    KeysetOwner owner = inKms();
    long before = active(owner);

    Optional<String> note = owner.perform(KeyAction.COMPROMISE, null, false, "alice");

    assertThat(note).isEmpty();
    assertThat(active(owner)).isEqualTo(before);
    assertThat(owner.status().metadata().spare().orElseThrow().compromised()).isFalse();
  }

  @Test
  void storesTheMarksAndReportsTheFailureWhenTheKmsCreatesNoKey() {
    KeysetOwner owner = inKms();
    kms.beforeCreate = KeyRequestsTests::outage;

    String note = owner.perform(KeyAction.COMPROMISE, null, true, "alice").orElseThrow();

    assertThat(note)
        .startsWith("Keyset orders: the request is stored, but a new key is missing")
        .contains("The KMS is unavailable")
        .doesNotContain(PromotionRule.RISK);
    assertThat(owner.status().metadata().keys()).allMatch(KeyMetadata::compromised);
    assertThat(events).hasAtLeastOneElementOfType(RotationEvent.KeysetRefreshFailed.class);
  }

  @Test
  void namesTheRiskAndTheMissingSpareWhenTheKmsFailsAfterThePromotion() {
    KeysetOwner owner = inKms();
    kms.beforeCreate = () -> kms.beforeCreate = KeyRequestsTests::outage;

    String note = owner.perform(KeyAction.COMPROMISE, null, true, "alice").orElseThrow();

    assertThat(note)
        .startsWith("Keyset orders: " + PromotionRule.RISK + ". Keyset orders: the request is");
    assertThat(owner.status().metadata().spare()).isEmpty();
  }

  @Test
  void followsAnotherInstanceWhenThatReplacesTheCompromisedKeyFirst() {
    KeysetOwner owner = inKms();
    KeysetOwner other = inKms();
    kms.beforeCreate =
        () -> {
          kms.beforeCreate = () -> {};
          other.refresh();
        };

    Optional<String> note = owner.perform(KeyAction.COMPROMISE, null, true, "alice");

    assertThat(note).contains("Keyset orders: " + PromotionRule.RISK);
    assertThat(active(owner)).isEqualTo(active(other));
    assertThat(owner.status().metadata().active().compromised()).isFalse();
  }

  @Test
  void givesUpAfterFiveAttemptsWhenEveryWriteOfTheSpareConflicts() {
    KeysetOwner owner = inKms();
    AtomicInteger writes = new AtomicInteger();
    kms.beforeCreate =
        () ->
            store.beforeSave =
                () -> {
                  assertThat(writes.incrementAndGet()).isLessThan(10);
                  throw new WriteConflictException("orders", 2);
                };

    String note = owner.perform(KeyAction.COMPROMISE, null, false, "alice").orElseThrow();

    assertThat(note).contains("a new key is missing");
    assertThat(writes).hasValue(5);
  }

  @Test
  void rotatesOnceWhenAnotherInstanceRotatesAtTheSameTime() {
    KeysetOwner owner = local("AES256_GCM");
    KeysetOwner other = local("AES256_GCM");
    store.beforeSave =
        () -> {
          store.beforeSave = () -> {};
          other.perform(KeyAction.ROTATE, null, false, "bob");
        };

    assertThat(owner.perform(KeyAction.ROTATE, null, false, "alice")).isEmpty();

    assertThat(active(owner)).isEqualTo(active(other));
    assertThat(owner.status().metadata().keys()).hasSize(3);
  }

  @Test
  void refusesARotationWhenAnIndexIsUnique() {
    KeysetOwner index = uniqueIndex();

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> index.perform(KeyAction.ROTATE, null, false, "alice"))
        .withMessageContaining("have a unique index");
  }

  @Test
  void warnsOfDuplicatesOnceWhenARotationOfAUniqueIndexIsForced() {
    KeysetOwner index = uniqueIndex();
    index.refresh();

    assertThat(index.perform(KeyAction.ROTATE, null, true, "alice").orElseThrow())
        .containsOnlyOnce("a unique index accepts duplicates");
  }

  @Test
  void addsTheWarningOfDuplicatesWhenACompromiseOfAUniqueIndexIsForced() {
    KeysetOwner index = uniqueIndex();
    index.refresh();

    assertThat(index.perform(KeyAction.COMPROMISE, null, true, "alice").orElseThrow())
        .contains(PromotionRule.RISK + ". Also, ", "a unique index accepts duplicates");
  }

  @Test
  void listsOnlyTheStepsForDocumentsWhenTheKeyIsLocal() {
    assertThat(local("ED25519").erasureSteps()).containsExactly(FENCE);
  }

  @Test
  void listsTheDeletionFirstWhenTheKeyIsInTheKms() {
    List<ErasureStep> steps = inKms().erasureSteps();

    assertThat(steps).hasSize(2).endsWith(FENCE);
    assertThat(steps.get(0).description()).startsWith("The private key is deleted in the KMS");
  }

  @Test
  void erasesNoDocumentWhenADestroyedKeyWasInTheKmsAndNotCompromised() {
    KeysetOwner owner = inKms();
    long old = active(owner);
    owner.perform(KeyAction.ROTATE, null, false, "alice");
    owner.perform(KeyAction.SCHEDULE_DESTROY, old, false, "alice");
    clock.advance(RotationPolicy.TIME_TO_NOTICE);

    owner.perform(KeyAction.DESTROY, old, false, "alice");

    assertThat(owner.status().metadata().isErased(old)).isTrue();
    assertThat(store.calls).doesNotContain("erase");
  }

  private KeysetOwner uniqueIndex() {
    KeysetOwner index = local("HMAC_SHA256_PRF");
    index.data().add(TestKeysets.counted((keyset, key) -> 0).withUniqueness(() -> true));
    return index;
  }

  private KeysetOwner inKms() {
    return opened(definition("ED25519").creatingKeysInKms());
  }

  private KeysetOwner local(String template) {
    return opened(definition(template));
  }

  private KeysetOwner opened(KeysetDefinition definition) {
    KeysetRegistry registry = new KeysetRegistry(Map.of("orders", definition.template().family()));
    KeysetOwner owner = new TestKeysets(store, kms).owner(definition, registry, clock, events::add);
    owner.open();
    return owner;
  }

  private static KeysetDefinition definition(String template) {
    return TestKeysets.own(ORDERS, KeysetTemplate.of(template), RotationPolicy.NEVER, true, null);
  }

  private static long active(KeysetOwner owner) {
    return owner.status().metadata().active().id();
  }

  private static void outage() {
    throw new StoreUnavailableException("The KMS is unavailable", "Wait.");
  }

  private static final class ScriptedKms implements KeyEncryptionKeys, SigningKeys {

    private final KeyEncryptionKeys wrapping = new MemoryKeyEncryptionKeys();
    private final SigningKeys signing = wrapping.signingKeys().orElseThrow();

    Runnable beforeCreate = () -> {};

    @Override
    public Aead forKeyset(KeysetId keyset) {
      return wrapping.forKeyset(keyset);
    }

    @Override
    public void createIfAbsent(KeysetId keyset) {}

    @Override
    public List<ErasureStep> stepsToFence(KeysetId keyset) {
      return List.of(FENCE);
    }

    @Override
    public Optional<SigningKeys> signingKeys() {
      return Optional.of(this);
    }

    @Override
    public SigningKey create(KeysetId keyset, SigningAlgorithm algorithm) {
      beforeCreate.run();
      return signing.create(keyset, algorithm);
    }

    @Override
    public byte[] sign(KeysetId keyset, SigningKey key, byte[] message) {
      return signing.sign(keyset, key, message);
    }

    @Override
    public List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm) {
      return signing.list(keyset, algorithm);
    }

    @Override
    public Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed) {
      return signing.destroy(keyset, key, needed);
    }
  }
}
