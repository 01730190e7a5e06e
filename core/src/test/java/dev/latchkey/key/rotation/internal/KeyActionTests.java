package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.COMPROMISED;
import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static dev.latchkey.key.KeyState.DISABLED;
import static dev.latchkey.key.KeyState.PENDING;
import static dev.latchkey.key.KeyState.RETIRED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.Mac;
import dev.latchkey.internal.TimeText;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyActionTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration EMERGENCY = Duration.ofMinutes(12);
  private static final byte[] TEXT = "text".getBytes(UTF_8);
  private static final byte[] NONE = new byte[0];

  private final MutableClock clock = new MutableClock(START);
  private final TestKeysets repository =
      new TestKeysets(new MemoryKeysetStore(clock), new MemoryKeyEncryptionKeys());

  @Test
  void disabledKeyDoesNothingUntilItIsEnabled() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    Aead aead = orders.registry.primitive("orders", Aead.class);
    long old = orders.id(0);

    orders.perform(KeyAction.DISABLE, old);
    assertThat(orders.states()).containsExactly(DISABLED, ACTIVE, PENDING);
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> aead.decrypt(orders.protectedByFirst, NONE));

    orders.perform(KeyAction.ENABLE, old);
    assertThat(orders.states()).containsExactly(RETIRED, ACTIVE, PENDING);
    assertThat(aead.decrypt(orders.protectedByFirst, NONE)).isEqualTo(TEXT);
  }

  @Test
  void refusesWhatWouldLoseDataOrTheKeyInUseEvenByForce() {
    Instance orders = rotated("AES256_GCM", false);
    assertRefused(orders, KeyAction.DISABLE, orders.id(1), "key %d is ACTIVE", "rotate first");
    assertRefused(
        orders, KeyAction.SCHEDULE_DESTROY, orders.id(1), "key %d is ACTIVE", "rotate first");
    assertRefused(
        orders, KeyAction.DISABLE, orders.id(2), "key %d is PENDING", "It is the next key");
    assertRefused(
        orders, KeyAction.ENABLE, orders.id(0), "key %d is RETIRED", "a key that is DISABLED");
    assertRefused(
        orders,
        KeyAction.CANCEL_DESTROY,
        orders.id(0),
        "key %d is RETIRED",
        "a key that is DESTROY_SCHEDULED");
    assertRefused(orders, KeyAction.DISABLE, 7L, "there is no key %d", "Its keys: ");
    assertThat(orders.states()).containsExactly(RETIRED, ACTIVE, PENDING);
  }

  @Test
  void restoresTheStateOfAScheduledKeyWhenCanceled() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    Aead aead = orders.registry.primitive("orders", Aead.class);
    long old = orders.id(0);

    orders.perform(KeyAction.SCHEDULE_DESTROY, old);
    assertThat(orders.states()).containsExactly(DESTROY_SCHEDULED, ACTIVE, PENDING);
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> aead.decrypt(orders.protectedByFirst, NONE));
    orders.perform(KeyAction.CANCEL_DESTROY, old);
    assertThat(orders.states()).containsExactly(RETIRED, ACTIVE, PENDING);
    assertThat(aead.decrypt(orders.protectedByFirst, NONE)).isEqualTo(TEXT);

    orders.rotator.refresh();
    clock.advance(DAY);
    orders.perform(KeyAction.DISABLE, old);
    orders.perform(KeyAction.SCHEDULE_DESTROY, old);
    orders.perform(KeyAction.CANCEL_DESTROY, old);
    assertThat(orders.states()).containsExactly(DISABLED, ACTIVE, PENDING);

    orders.perform(KeyAction.COMPROMISE, old);
    orders.perform(KeyAction.SCHEDULE_DESTROY, old);
    orders.perform(KeyAction.CANCEL_DESTROY, old);
    assertThat(orders.states()).containsExactly(COMPROMISED, ACTIVE, PENDING);
  }

  @Test
  void refusesToEndAKeyThatWasUsedWithinTheLastHour() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    long old = orders.id(0);
    orders.registry.primitive("orders", Aead.class).decrypt(orders.protectedByFirst, NONE);
    orders.rotator.refresh();
    Instant used = clock.instant();
    clock.advance(Duration.ofMinutes(59));

    for (KeyAction action : List.of(KeyAction.DISABLE, KeyAction.SCHEDULE_DESTROY)) {
      assertThatExceptionOfType(RotationRefusedException.class)
          .isThrownBy(() -> orders.perform(action, old))
          .withMessageContaining(
              "this instance has decrypted or verified 1 times with key %d, the last time at about %s"
                  .formatted(old, TimeText.of(used)))
          .satisfies(
              refusal -> {
                assertThat(refusal.action()).contains("unused for 1h", "\"force\": true");
                assertThat(refusal.allowedFrom()).isEqualTo(used.plus(Duration.ofHours(1)));
              });
    }
    assertThat(orders.rotator.perform(KeyAction.DISABLE, old, true, "unknown"))
        .as("the risk that was taken")
        .hasValueSatisfying(risk -> assertThat(risk).contains("decrypted or verified 1 times"));
    orders.perform(KeyAction.ENABLE, old);

    clock.advance(Duration.ofMinutes(2));
    orders.perform(KeyAction.DISABLE, old);
    assertThat(orders.states()).containsExactly(DISABLED, ACTIVE, PENDING);
  }

  @Test
  void objectsOnlyToUsesSinceARunHasMovedTheRows() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    long old = orders.id(0);
    Aead aead = orders.registry.primitive("orders", Aead.class);
    aead.decrypt(orders.protectedByFirst, NONE);
    orders.rotator.data().rowsRead();

    assertThat(orders.perform(KeyAction.DISABLE, old).orElseThrow()).contains("verified 1 times");

    orders.perform(KeyAction.ENABLE, old);
    aead.decrypt(orders.protectedByFirst, NONE);
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> orders.perform(KeyAction.SCHEDULE_DESTROY, old));
  }

  @Test
  void schedulesADisabledKeyWithoutForce() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    orders.registry.primitive("orders", Aead.class).decrypt(orders.protectedByFirst, NONE);
    orders.rotator.perform(KeyAction.DISABLE, orders.id(0), true, "alice");

    orders.perform(KeyAction.SCHEDULE_DESTROY, orders.id(0));

    assertThat(orders.states()).startsWith(KeyState.DESTROY_SCHEDULED);
  }

  @Test
  void namesTheRecentUseOfAKeyWithoutAnIdAndDoesNotRefuse() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM_RAW", false);
    orders.registry.primitive("orders", Aead.class).decrypt(orders.protectedByFirst, NONE);

    assertThat(orders.perform(KeyAction.DISABLE, orders.id(0)).orElseThrow())
        .contains("verified 1 times", "key " + orders.id(0), "fail until you undo this action");
  }

  @Test
  void namesTheRiskWhenReferencesToAKeyAreNotCounted() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    long old = orders.id(0);
    String uncounted =
        "Keyset orders: references to key %d are not counted, and other instances may use it. Keyset orders: "
            .formatted(old);

    assertThat(orders.rotator.perform(KeyAction.DISABLE, old, false, "unknown"))
        .hasValue(uncounted + "this instance has not decrypted or verified with it since startup");
    assertThat(orders.rotator.perform(KeyAction.ENABLE, old, false, "unknown")).isEmpty();

    orders.registry.primitive("orders", Aead.class).decrypt(orders.protectedByFirst, NONE);
    orders.rotator.refresh();
    Instant used = clock.instant();
    clock.advance(Duration.ofHours(1));
    assertThat(orders.rotator.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"))
        .hasValue(
            uncounted
                + "this instance has decrypted or verified 1 times with key %d, the last time at about %s"
                    .formatted(old, TimeText.of(used)));
    orders.perform(KeyAction.CANCEL_DESTROY, old);

    orders.rotator.data().add(TestKeysets.counted((keyset, key) -> 0));
    assertThat(orders.rotator.perform(KeyAction.DISABLE, old, false, "unknown")).isPresent();
    orders.perform(KeyAction.ENABLE, old);

    orders.rotator.data().add(TestKeysets.counted(new NoReferences()));
    assertThat(orders.rotator.perform(KeyAction.DISABLE, old, false, "unknown").orElseThrow())
        .startsWith("Keyset orders: no references to key %d were found, but".formatted(old))
        .contains("decrypted or verified 1 times");
  }

  @Test
  void refusesToEndARecentlyUsedKeyWhenThereAreNoReferences() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    orders.rotator.data().add(TestKeysets.counted(new NoReferences()));
    orders.registry.primitive("orders", Aead.class).decrypt(orders.protectedByFirst, NONE);

    for (KeyAction action : List.of(KeyAction.DISABLE, KeyAction.SCHEDULE_DESTROY)) {
      assertThatExceptionOfType(RotationRefusedException.class)
          .isThrownBy(() -> orders.perform(action, orders.id(0)))
          .withMessageContaining("decrypted or verified 1 times");
    }
  }

  @Test
  void endsAKeyWithoutRiskWhenOnlyReencryptionUsedIt() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    orders.rotator.data().add(TestKeysets.counted(new NoReferences()));
    orders.registry.reencryptor("orders").reencrypt(orders.protectedByFirst, NONE);

    assertThat(orders.perform(KeyAction.DISABLE, orders.id(0))).isEmpty();
  }

  @Test
  void namesTheRiskOfLateWritesUntilEveryInstanceHasNoticedARotation() {
    Instance orders = shared();
    clock.advance(DAY);
    orders.perform(KeyAction.ROTATE, null);
    Instant rotated = clock.instant();
    long old = orders.id(0);
    clock.advance(EMERGENCY.minusSeconds(1));

    assertThat(orders.perform(KeyAction.DISABLE, old).orElseThrow())
        .startsWith("Keyset orders: key %d was active until %s. ".formatted(old, rotated));
    assertThat(orders.perform(KeyAction.SCHEDULE_DESTROY, old).orElseThrow())
        .contains("has not refreshed since", "until you undo");
    assertThat(orders.perform(KeyAction.CANCEL_DESTROY, old)).isEmpty();

    clock.advance(Duration.ofSeconds(1));
    assertThat(orders.perform(KeyAction.SCHEDULE_DESTROY, old)).isEmpty();
  }

  @Test
  void namesTheRiskOfLateWritesForACompromisedKeyOnlyIfItWasActive() {
    Instance orders = shared();
    long active = orders.id(0);
    long spare = orders.id(1);
    orders.rotator.perform(KeyAction.COMPROMISE, null, true, "unknown");

    assertThat(orders.perform(KeyAction.SCHEDULE_DESTROY, active).orElseThrow())
        .contains("was active until");
    assertThat(orders.perform(KeyAction.SCHEDULE_DESTROY, spare)).isEmpty();
  }

  @Test
  void namesTheRiskWithoutReferencesWhenUsesAreNotCounted() {
    Instance orders = new Instance(KeysetTemplate.of("AES256_GCM_RAW"), false);
    orders.rotator.open();
    orders.rotator.data().add(TestKeysets.counted(new NoReferences()));
    orders.rotator.perform(KeyAction.ROTATE, null, true, "unknown");

    assertThat(orders.perform(KeyAction.DISABLE, orders.id(0)).orElseThrow())
        .contains("no references", "its uses on this instance are not counted");
  }

  private record NoReferences() implements KeyReferences {

    @Override
    public long count(KeysetId keyset, long keyId) {
      return 0;
    }

    @Override
    public boolean covers(KeysetId keyset) {
      return keyset.name().equals("orders");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"AES256_GCM_RAW", "AES256_GCM_HKDF_4KB", "HMAC_SHA256_PRF", "JWT_HS256_RAW"})
  void saysThatUsesAreNotCountedWhenOutputCarriesNoKeyId(String template) {
    Instance orders = new Instance(KeysetTemplate.of(template), false);
    orders.rotator.open();
    orders.rotator.perform(KeyAction.ROTATE, null, true, "unknown");

    assertThat(orders.perform(KeyAction.DISABLE, orders.id(0)).orElseThrow())
        .endsWith(
            ": its uses on this instance are not counted, since its output carries no key ID");
  }

  @Test
  void disabledKeyStaysDisabledWhateverTheClocksOfTheStoreShowed() {
    Instance orders = rotated("AES256_GCM", false);
    long old = orders.id(0);
    orders.perform(KeyAction.DISABLE, old);
    assertThat(orders.keys().get(0).times().get(DISABLED))
        .isEqualTo(orders.keys().get(0).times().get(RETIRED));
    orders.perform(KeyAction.SCHEDULE_DESTROY, old);
    orders.perform(KeyAction.CANCEL_DESTROY, old);
    assertThat(orders.states()).containsExactly(DISABLED, ACTIVE, PENDING);

    orders.perform(KeyAction.ENABLE, old);
    orders.perform(KeyAction.SCHEDULE_DESTROY, old);
    orders.perform(KeyAction.CANCEL_DESTROY, old);
    assertThat(orders.states()).containsExactly(RETIRED, ACTIVE, PENDING);
  }

  @Test
  void compromiseMarksEveryKeyAndReplacesThemAfterTheEmergencyPropagation()
      throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    Aead aead = orders.registry.primitive("orders", Aead.class);
    clock.advance(Duration.ofHours(1));
    Instant known = clock.instant();

    assertThat(orders.rotator.perform(KeyAction.COMPROMISE, null, false, "unknown")).isEmpty();
    assertThat(orders.states()).containsExactly(COMPROMISED, ACTIVE, COMPROMISED, PENDING);
    assertThat(orders.keys().get(1).compromised()).isTrue();
    assertThat(orders.keys().get(3).compromised()).isFalse();
    assertThat(orders.events)
        .filteredOn(event -> event instanceof RotationEvent.KeyCompromised)
        .containsExactly(
            new RotationEvent.KeyCompromised(ORDERS, orders.id(0), false),
            new RotationEvent.KeyCompromised(ORDERS, orders.id(1), true),
            new RotationEvent.KeyCompromised(ORDERS, orders.id(2), false));
    assertThat(orders.rotator.status().next().at()).isEqualTo(known.plus(EMERGENCY));

    clock.advance(EMERGENCY.minusSeconds(1));
    orders.rotator.refresh();
    assertThat(orders.states()).containsExactly(COMPROMISED, ACTIVE, COMPROMISED, PENDING);

    clock.advance(Duration.ofSeconds(1));
    orders.rotator.refresh();
    assertThat(orders.states())
        .containsExactly(COMPROMISED, COMPROMISED, COMPROMISED, ACTIVE, PENDING);
    assertThat(orders.keys().get(1).times().get(COMPROMISED)).isEqualTo(known);
    assertThat(aead.decrypt(orders.protectedByFirst, NONE)).isEqualTo(TEXT);
  }

  @Test
  void rejectsACompromisedEncryptionKeyWhenConfigured() {
    Instance orders = rotated("AES256_GCM", true);
    Aead aead = orders.registry.primitive("orders", Aead.class);
    orders.perform(KeyAction.COMPROMISE, orders.id(0));
    assertThat(orders.states()).containsExactly(COMPROMISED, ACTIVE, PENDING);
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> aead.decrypt(orders.protectedByFirst, NONE));
  }

  @Test
  void treatsACompromisedKeyAsItsOwnConfigurationSays() throws GeneralSecurityException {
    Instance orders = rotated("AES256_GCM", false);
    Aead aead = orders.registry.primitive("orders", Aead.class);
    orders.perform(KeyAction.COMPROMISE, orders.id(0));

    Instance deployedNext = new Instance(KeysetTemplate.of("AES256_GCM"), true);
    deployedNext.rotator.open();
    Aead rejecting = deployedNext.registry.primitive("orders", Aead.class);
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> rejecting.decrypt(orders.protectedByFirst, NONE));

    clock.advance(DAY);
    deployedNext.perform(KeyAction.ROTATE, null);
    orders.rotator.refresh();
    assertThat(aead.decrypt(orders.protectedByFirst, NONE)).isEqualTo(TEXT);
  }

  @Test
  void compromisedAuthenticationKeyIsRejected() throws GeneralSecurityException {
    KeysetTemplate template = KeysetTemplate.of("HMAC_SHA256_128BITTAG");
    Instance orders = new Instance(template, RotationPolicy.rejectsCompromised(template));
    orders.rotator.open();
    Mac mac = orders.registry.primitive("orders", Mac.class);
    byte[] tag = mac.computeMac(TEXT);
    clock.advance(DAY);
    orders.perform(KeyAction.ROTATE, null);
    mac.verifyMac(tag, TEXT);

    orders.perform(KeyAction.COMPROMISE, orders.id(0));

    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> mac.verifyMac(tag, TEXT));
  }

  @Test
  void replacesACompromisedKeyImmediatelyAndNamesTheRiskWhenForced() {
    Instance orders = rotated("AES256_GCM", false);
    assertThat(orders.rotator.perform(KeyAction.COMPROMISE, null, true, "unknown"))
        .get(InstanceOfAssertFactories.STRING)
        .startsWith("Keyset orders: an instance that does not know the new key yet cannot decrypt");
    assertThat(orders.states())
        .containsExactly(COMPROMISED, COMPROMISED, COMPROMISED, ACTIVE, PENDING);
  }

  @Test
  void rejectsARetiredKeyWhenDecryptForIsOver() throws GeneralSecurityException {
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    Instance orders =
        new Instance(
            template,
            RotationPolicy.of("rotation.", Duration.ofDays(90), DAY, EMERGENCY, false)
                .withEnd("rotation.", Duration.ofDays(30), null));
    orders.rotator.open();
    Aead aead = orders.registry.primitive("orders", Aead.class);
    byte[] old = aead.encrypt(TEXT, NONE);
    clock.advance(DAY);
    orders.perform(KeyAction.ROTATE, null);
    clock.advance(Duration.ofDays(30).minusSeconds(1));
    orders.rotator.refresh();
    assertThat(aead.decrypt(old, NONE)).isEqualTo(TEXT);

    clock.advance(Duration.ofSeconds(1));
    orders.rotator.refresh();

    assertThat(orders.states()).containsExactly(DISABLED, ACTIVE, PENDING);
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> aead.decrypt(old, NONE));
  }

  @Test
  void compromiseOfWhatIsMarkedAlreadyIsRefused() {
    Instance orders = rotated("AES256_GCM", false);
    orders.perform(KeyAction.COMPROMISE, orders.id(0));
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> orders.perform(KeyAction.COMPROMISE, orders.id(0)))
        .withMessage("Keyset orders: all named keys are already marked as compromised");
  }

  private static void assertRefused(
      Instance instance, KeyAction action, long key, String message, String advice) {
    for (boolean force : new boolean[] {false, true}) {
      assertThatExceptionOfType(RotationRefusedException.class)
          .isThrownBy(() -> instance.rotator.perform(action, key, force, "unknown"))
          .withMessage("Keyset orders: " + message, key)
          .satisfies(ex -> assertThat(ex.action()).contains(advice));
    }
  }

  /** An instance that has rotated once. */
  private Instance rotated(String template, boolean rejectCompromised) {
    Instance instance = new Instance(KeysetTemplate.of(template), rejectCompromised);
    instance.rotator.open();
    try {
      instance.protectedByFirst =
          instance.registry.primitive("orders", Aead.class).encrypt(TEXT, NONE);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
    clock.advance(DAY);
    instance.perform(KeyAction.ROTATE, null);
    return instance;
  }

  /** One of several instances, whose data has no references. */
  private Instance shared() {
    Instance instance =
        new Instance(
            KeysetTemplate.of("AES256_GCM"),
            RotationPolicy.of("rotation.", Duration.ofDays(90), DAY, EMERGENCY, false),
            Duration.ofHours(12));
    instance.rotator.open();
    instance.rotator.data().add(TestKeysets.counted(new NoReferences()));
    return instance;
  }

  private final class Instance {

    private final KeysetRegistry registry;
    private final KeysetOwner rotator;
    private final List<RotationEvent> events = new ArrayList<>();
    private byte[] protectedByFirst = NONE;

    private Instance(KeysetTemplate template, boolean rejectCompromised) {
      this(
          template,
          RotationPolicy.of("rotation.", Duration.ofDays(90), DAY, EMERGENCY, rejectCompromised));
    }

    private Instance(KeysetTemplate template, RotationPolicy policy) {
      this(template, policy, null);
    }

    private Instance(
        KeysetTemplate template, RotationPolicy policy, @Nullable Duration maxStaleness) {
      registry = new KeysetRegistry(Map.of("orders", template.family()));
      rotator =
          repository.owner(
              TestKeysets.own(ORDERS, template, policy, true, maxStaleness),
              registry,
              clock,
              events::add);
    }

    private Optional<String> perform(KeyAction action, @Nullable Long key) {
      return rotator.perform(action, key, false, "unknown");
    }

    private List<KeyMetadata> keys() {
      return registry.snapshot("orders").metadata().keys();
    }

    private long id(int index) {
      return keys().get(index).id();
    }

    private List<KeyState> states() {
      return keys().stream().map(KeyMetadata::state).toList();
    }
  }
}
