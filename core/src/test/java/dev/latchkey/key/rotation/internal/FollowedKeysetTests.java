package dev.latchkey.key.rotation.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class FollowedKeysetTests {

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend store = new ScriptedBackend(clock);
  private final TestKeysets keysets = new TestKeysets(store, store);
  private final TestInstance instance = new TestInstance(keysets, RotationPolicy.NEVER, clock);

  @Test
  void keepsItsKeysWhenTheDocumentWasChanged() {
    byte[] ciphertext = instance.encrypt();
    KeysetSnapshot held = instance.snapshot();
    new TestInstance(keysets, RotationPolicy.NEVER, clock).perform(KeyAction.ROTATE, null);
    String stored = store.load(TestInstance.ORDERS).orElseThrow().content();
    String changed =
        new String(Base64.getDecoder().decode(stored), ISO_8859_1).replace("PENDING", "RETIRED");
    store.save(
        TestInstance.ORDERS, Base64.getEncoder().encodeToString(changed.getBytes(ISO_8859_1)), 2);

    instance.rotator.refresh();

    assertKeeps(held, "it was changed");
    assertThat(instance.opens(ciphertext)).isTrue();
  }

  @Test
  void keepsItsKeysWhenANewerGenerationLacksOne() {
    KeysetSnapshot backup = instance.snapshot();
    instance.perform(KeyAction.ROTATE, null);
    KeysetSnapshot held = instance.snapshot();
    keysets.repository().save(TestInstance.ORDERS, KeysetEditor.of(backup).draft(false), 2);

    instance.rotator.refresh();

    assertKeeps(held, "does not follow generation 2");
  }

  @Test
  void saysWhichKeyEncryptionKeyMayBeDiscardedWhenTwoInstancesCreateTheKeyset() {
    KeysetDraft late =
        KeysetEditor.create(TestInstance.ORDERS, KeysetTemplate.of("AES256_GCM"), Duration.ZERO)
            .draft(false);

    assertThatExceptionOfType(WriteConflictException.class)
        .isThrownBy(() -> keysets.repository().create(TestInstance.ORDERS, late));

    assertThat(store.calls).containsExactly("create", "stored", "create", "created by another");
  }

  @Test
  void reportsASuccessorOnlyWhenAnotherVersionWrapsIt() {
    instance.perform(KeyAction.ROTATE, null);
    store.version = "2";
    instance.perform(KeyAction.ROTATE, null);

    KekVersion second = new KekVersion("test", "orders", "2");
    assertThat(instance.status().wrapping().document()).isEqualTo(second);
    assertThat(instance.events)
        .filteredOn(RotationEvent.KeysetRewrapped.class::isInstance)
        .containsExactly(
            new RotationEvent.KeysetRewrapped(
                TestInstance.ORDERS, second, new KekVersion("test", "orders", "1")));
  }

  @Test
  void isIdleOnlyWhenItDidNotAskAStoreThatAnswers() {
    Duration minute = Duration.ofMinutes(1);
    clock.advance(minute);
    assertThat(instance.rotator.isIdleFor(minute)).isFalse();
    clock.advance(minute);
    assertThat(instance.rotator.isIdleFor(minute)).isTrue();

    store.beforeLoad =
        () -> {
          throw new StoreUnavailableException("It is sealed", "Unseal it.");
        };
    instance.rotator.refresh();

    assertThat(instance.rotator.isIdleFor(minute)).isFalse();
  }

  @Test
  void comparesTheClocksWhenItAcceptsAResponse() {
    Clock ahead = Clock.offset(clock, Duration.ofHours(2));

    assertThat(new TestInstance(keysets, RotationPolicy.NEVER, ahead).status().problem())
        .contains("the store's clock is 2h behind");
  }

  private void assertKeeps(KeysetSnapshot held, String reason) {
    assertThat(instance.snapshot()).isSameAs(held);
    assertThat(instance.status().frozen()).isTrue();
    assertThat(instance.status().problem())
        .contains(reason, "DO NOT RESTART", "{\"action\": \"restore\"}");
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.ROTATE, null));
    assertThat(store.load(TestInstance.ORDERS).orElseThrow().generation()).isEqualTo(3);
  }
}
