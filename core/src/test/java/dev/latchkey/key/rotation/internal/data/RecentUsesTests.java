package dev.latchkey.key.rotation.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the uses of a key on this instance prevent its end. */
class RecentUsesTests {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final byte[] TEXT = {1};

  private final TestData orders = new TestData(PrimitiveFamily.AEAD);
  private final KeysetRegistry registry =
      new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
  private final RecentUses uses =
      new RecentUses("orders", registry, HOUR, /* servesRequests= */ true, orders.clock);

  @BeforeEach
  void publish() {
    registry.publish("orders", orders.held);
  }

  @Test
  void objectsWhenAKeyHasDecryptedRecently() throws GeneralSecurityException {
    assertThat(uses.isKnownToBeUnused(1)).isTrue();
    assertThat(uses.text(1)).contains("has not decrypted or verified");

    decryptWithTheRetiredKey();

    assertThat(uses.isKnownToBeUnused(1)).isFalse();
    assertThat(uses.objection(1).orElseThrow().until()).isEqualTo(TestData.START.plus(HOUR));
    orders.clock.advance(HOUR);
    assertThat(uses.objection(1)).isEmpty();
  }

  @Test
  void ignoresUsesWhenARunExplainsThem() throws GeneralSecurityException {
    decryptWithTheRetiredKey();

    uses.rowsMoved();

    assertThat(uses.objection(1)).isEmpty();
    decryptWithTheRetiredKey();
    assertThat(uses.objection(1).orElseThrow().reason()).contains("2 times with key 1");
  }

  @Test
  void takesNoKeyForUnusedWhenTheProcessServesNoRequests() {
    RecentUses action =
        new RecentUses("orders", registry, HOUR, /* servesRequests= */ false, orders.clock);

    assertThat(action.isKnownToBeUnused(1)).isFalse();
    assertThat(action.servesRequests()).isFalse();
  }

  private void decryptWithTheRetiredKey() throws GeneralSecurityException {
    byte[] ciphertext =
        KeysetHandle.newBuilder()
            .addEntry(KeysetHandle.importKey(orders.held.handle().getAt(0).getKey()).makePrimary())
            .build()
            .getPrimitive(RegistryConfiguration.get(), Aead.class)
            .encrypt(TEXT, TEXT);
    assertThat(registry.primitive("orders", Aead.class).decrypt(ciphertext, TEXT)).isEqualTo(TEXT);
  }
}
