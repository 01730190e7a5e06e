package dev.latchkey.key.internal;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.COMPROMISED;
import static dev.latchkey.key.KeyState.PENDING;
import static dev.latchkey.key.KeyState.RETIRED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.DestroyedKeys;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeysInKmsTests {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final KeysetId TOKENS = new KeysetId("shop", "tokens");
  private static final KeysetTemplate TEMPLATE = KeysetTemplate.of("ED25519");

  private final List<SigningKey> created = new ArrayList<>();
  private final KeysetSnapshot first =
      written(KeysetEditor.create(TOKENS, TEMPLATE, Duration.ZERO).createInKms(this::create));

  @Test
  void holdsOnlyTheKeysOfTheKmsWhenItCreatedThem() {
    KeysetEditor editor = KeysetEditor.of(first);

    assertThat(first.handle().size()).isEqualTo(2);
    assertThat(first.remoteKeys()).hasSize(2);
    assertThat(editor.inKms()).containsExactlyInAnyOrderElementsOf(created);
    assertThat(editor.inKms(ACTIVE)).contains(created.get(0));
    assertThat(editor.inKms(PENDING)).contains(created.get(1));
    assertThat(editor.inKms(RETIRED)).isEmpty();
  }

  @Test
  void retiresOnlyTheSpareWhenItIsReplaced() {
    KeysetEditor editor = KeysetEditor.of(first).replaceSpare(TEMPLATE, Duration.ZERO);

    assertThat(written(editor).metadata().keys())
        .map(KeyMetadata::state)
        .containsExactly(ACTIVE, RETIRED, PENDING);
  }

  @Test
  void hasNoSpareWhenItWasPromotedOrCompromised() {
    long spare = first.metadata().spare().orElseThrow().id();

    assertThat(KeysetEditor.of(first).hasSpare()).isTrue();
    assertThat(KeysetEditor.of(first).promoteSpare().hasSpare()).isFalse();
    assertThat(KeysetEditor.of(first).bring(spare, COMPROMISED).hasSpare()).isFalse();
  }

  @Test
  void remembersTheLastSixteenKeysWhenMoreWereErased() {
    KeysetSnapshot keys = first;
    for (int i = 0; i < 18; i++) {
      keys = withoutActiveKey(keys);
    }

    assertThat(keys.destroyedInKms().values()).containsExactlyElementsOf(created.subList(2, 18));
  }

  @Test
  void remembersAnErasedKeyWhenTheKeysetMoves() {
    KeysetSnapshot moved =
        written(KeysetEditor.move(TOKENS, withoutActiveKey(first), Duration.ZERO));

    assertThat(moved.destroyedInKms())
        .isEqualTo(Map.of(first.metadata().active().id(), created.get(0)));
  }

  @Test
  void knowsTheKeysOfBothBranchesWhenItRestores() {
    KeysetSnapshot held = rotated(first);
    KeysetSnapshot stored = rotated(first);

    assertThat(KeysetEditor.restore(held, stored, 1, Map.of()).inKms())
        .containsExactlyInAnyOrderElementsOf(created);
  }

  @Test
  void comparesDestroyedKeysByTheirIdsAndPrintsOnlyTheirNumber() {
    KeysetSnapshot once = withoutActiveKey(first);
    DestroyedKeys one = once.metadata().destroyed();
    DestroyedKeys two = withoutActiveKey(once).metadata().destroyed();

    assertThat(one.and(two.stream())).isEqualTo(two).hasSameHashCodeAs(two).isNotEqualTo(one);
    assertThat(two).hasToString("DestroyedKeys[count=2]");
  }

  private KeysetSnapshot rotated(KeysetSnapshot keys) {
    return written(
        KeysetEditor.of(keys)
            .promoteSpare()
            .addSpare(TEMPLATE, Duration.ZERO)
            .createInKms(this::create));
  }

  private KeysetSnapshot withoutActiveKey(KeysetSnapshot keys) {
    long old = keys.metadata().active().id();
    KeysetEditor editor =
        KeysetEditor.of(rotated(keys))
            .destroy(old, "alice", "")
            .verified(old, new KeyDestruction.Receipt(NOW, List.of(), List.of()));
    return written(editor.forget(editor.erased()));
  }

  private RemoteKey create(long id, KeysetTemplate template) {
    try {
      SigningKey key =
          new SigningKey(
              "v" + created.size(),
              SigningAlgorithm.ED25519,
              KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic());
      created.add(key);
      return RemoteKey.of(key, template, id);
    } catch (GeneralSecurityException ex) {
      throw new AssertionError(ex);
    }
  }

  private static KeysetSnapshot written(KeysetEditor editor) {
    return KeysetSnapshot.of(editor.draft(false), 1, NOW);
  }
}
