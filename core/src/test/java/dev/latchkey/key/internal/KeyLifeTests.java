package dev.latchkey.key.internal;

import static dev.latchkey.key.KeyState.COMPROMISED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class KeyLifeTests {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final KeysetTemplate TEMPLATE = KeysetTemplate.of("AES256_GCM");
  private static final Duration DAY = Duration.ofDays(1);

  private final KeysetSnapshot first =
      written(KeysetEditor.create(new KeysetId("shop", "orders"), TEMPLATE, DAY));
  private final KeyMetadata active = first.metadata().active();
  private final KeyMetadata spare = first.metadata().spare().orElseThrow();

  @Test
  void keepsTheFirstTimeWhenAReplacementIsRequestedTwice() {
    KeyMetadata once = KeyLife.requestReplacement(active, NOW.plusSeconds(5));
    KeyMetadata twice = KeyLife.requestReplacement(once, NOW.plusSeconds(9));

    assertThat(KeyLife.replacementRequestedAt(active)).isNull();
    assertThat(KeyLife.replacementRequestedAt(twice)).isEqualTo(NOW.plusSeconds(5));
  }

  @Test
  void datesARequestAtTheActivationWhenItsTimeIsEarlier() {
    KeyMetadata requested = KeyLife.requestReplacement(active, NOW.minusSeconds(5));

    assertThat(KeyLife.replacementRequestedAt(requested)).isEqualTo(NOW);
  }

  @Test
  void awaitsAReplacementWhenTheActiveKeyIsCompromised() {
    assertThat(KeyLife.awaitsReplacement(first.metadata())).isFalse();
    assertThat(awaitsReplacement(KeysetEditor.of(first).markCompromised(active.id(), NOW)))
        .isTrue();
  }

  @Test
  void awaitsASpareOnlyWhenACompromiseLeftNone() {
    assertThat(awaitsReplacement(withCompromisedSpare())).isTrue();
    assertThat(awaitsReplacement(withCompromisedSpare().addSpare(TEMPLATE, DAY))).isFalse();
    assertThat(awaitsReplacement(KeysetEditor.of(first).promoteSpare())).isFalse();
  }

  @Test
  void shortensThePropagationOnlyWhenItExceedsTheLimit() {
    assertThat(KeyLife.waitingAtMost(spare, Duration.ofHours(1)).propagation()).hasHours(1);
    assertThat(KeyLife.waitingAtMost(spare, Duration.ofDays(2))).isEqualTo(spare);
  }

  @Test
  void countsAKeyAsOnlyASpareWhenItWasCompromisedBeforeItsPromotion() {
    assertThat(KeyLife.wasOnlySpare(KeyLife.markCompromised(spare, NOW))).isTrue();
    assertThat(KeyLife.wasOnlySpare(KeyLife.markCompromised(active, NOW))).isFalse();
  }

  @Test
  void rejectsCompromisedKeysOnlyWhenNoneOfThemDecrypts() {
    KeysetSnapshot tolerant = written(withCompromisedSpare());

    assertThat(tolerant.rejectsCompromised()).isFalse();
    assertThat(tolerant.rejectCompromised(true).rejectsCompromised()).isTrue();
  }

  @Test
  void printsNoKeyWhenASnapshotIsPrinted() {
    assertThat(first).hasToString("KeysetSnapshot[shop/orders, generation=1, keys=2]");
  }

  private KeysetEditor withCompromisedSpare() {
    return KeysetEditor.of(first).bring(spare.id(), COMPROMISED);
  }

  private static boolean awaitsReplacement(KeysetEditor editor) {
    return KeyLife.awaitsReplacement(written(editor).metadata());
  }

  private static KeysetSnapshot written(KeysetEditor editor) {
    return KeysetSnapshot.of(editor.draft(false), 1, NOW);
  }
}
