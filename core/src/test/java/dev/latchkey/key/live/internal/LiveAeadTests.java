package dev.latchkey.key.live.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.aead.AesGcmKey;
import com.google.crypto.tink.aead.AesGcmParameters;
import com.google.crypto.tink.aead.AesGcmParameters.Variant;
import com.google.crypto.tink.util.SecretBytes;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.internal.TinkKeys;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LiveAeadTests {

  private static final byte[] TEXT = {1, 2, 3};
  private static final byte[] CONTEXT = {4};

  @BeforeAll
  static void register() {
    TinkKeys.register(PrimitiveFamily.AEAD);
  }

  @Test
  void decryptsWhatEachKeyEncrypted() throws GeneralSecurityException {
    AesGcmKey first = key(Variant.TINK, 7);
    AesGcmKey raw = key(Variant.NO_PREFIX, null);
    Aead aead = aead(key(Variant.TINK, 8), first, raw);

    assertThat(aead.decrypt(aead.encrypt(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
    assertThat(aead.decrypt(aead(first).encrypt(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
    assertThat(aead.decrypt(aead(raw).encrypt(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
  }

  @Test
  void decryptsWhatAKeyWithoutIdEncryptedAlthoughItBeginsWithThatOfThePrimaryKey()
      throws GeneralSecurityException {
    AesGcmKey raw = key(Variant.NO_PREFIX, null);
    byte[] ciphertext;
    do {
      ciphertext = aead(raw).encrypt(TEXT, CONTEXT);
    } while (ciphertext[0] != 1);
    int id = ByteBuffer.wrap(ciphertext).getInt(1);

    assertThat(aead(key(Variant.TINK, id), raw).decrypt(ciphertext, CONTEXT)).isEqualTo(TEXT);
  }

  @Test
  void refusesWhatADisabledKeyEncrypted() throws GeneralSecurityException {
    AesGcmKey disabled = key(Variant.TINK, 7);
    KeysetHandle.Builder keys = keyset(key(Variant.TINK, 8), disabled);
    keys.getAt(1).setStatus(KeyStatus.DISABLED);
    Aead aead = aead(keys.build());
    byte[] ciphertext = aead(disabled).encrypt(TEXT, CONTEXT);

    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> aead.decrypt(ciphertext, CONTEXT));
  }

  @Test
  void writesAndReadsWhatTinkDoesWithEachPrefix() throws GeneralSecurityException {
    for (AesGcmKey key :
        List.of(key(Variant.TINK, -7), key(Variant.CRUNCHY, 7), key(Variant.NO_PREFIX, null))) {
      Aead tink = TinkKeys.primitive(keyset(key).build(), Aead.class);
      assertThat(tink.decrypt(aead(key).encrypt(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
      assertThat(aead(key).decrypt(tink.encrypt(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
    }
  }

  @Test
  void findsKeysWhoseIdsEndAlike() throws GeneralSecurityException {
    KeyIndex index =
        new KeyIndex(
            keyset(key(Variant.TINK, 0x1FF), key(Variant.TINK, -1), key(Variant.TINK, 0)).build(),
            new UsageCounters());

    assertThat(List.of(0x1FFL, 0xFFFF_FFFFL, 0L)).allMatch(id -> index.find(id).id() == id);
    assertThat(index.find(0x2FF)).isNull();
    assertThat(index.find(KeyIds.NONE)).isNull();
  }

  @Test
  void countsADecryptionThatSucceedsAfterARefresh() throws GeneralSecurityException {
    AesGcmKey newer = key(Variant.TINK, 8);
    KeysetHandle next = keyset(newer).build();
    AtomicReference<LiveKeyset> live = new AtomicReference<>();
    BooleanSupplier refresh =
        () -> {
          live.get().swap(next, KeyIds.NONE);
          return true;
        };
    live.set(new LiveKeyset(PrimitiveFamily.AEAD, List.of(Aead.class), refresh, id -> {}));
    live.get().swap(keyset(key(Variant.TINK, 7)).build(), KeyIds.NONE);

    live.get().primitive(Aead.class).decrypt(aead(newer).encrypt(TEXT, CONTEXT), CONTEXT);

    assertThat(live.get().usage().usage().get(8L).processedCount()).isEqualTo(1);
  }

  @Test
  void refusesWhatWasChanged() throws GeneralSecurityException {
    Aead aead = aead(key(Variant.TINK, 7));
    byte[] ciphertext = aead.encrypt(TEXT, CONTEXT);
    ciphertext[ciphertext.length - 1] ^= 1;

    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> aead.decrypt(ciphertext, CONTEXT));
  }

  private static AesGcmKey key(Variant variant, @Nullable Integer id)
      throws GeneralSecurityException {
    return AesGcmKey.builder()
        .setParameters(
            AesGcmParameters.builder()
                .setKeySizeBytes(32)
                .setIvSizeBytes(12)
                .setTagSizeBytes(16)
                .setVariant(variant)
                .build())
        .setKeyBytes(SecretBytes.randomBytes(32))
        .setIdRequirement(id)
        .build();
  }

  /** The primitive of a keyset with these keys, of which the first is the primary one. */
  private static Aead aead(AesGcmKey... keys) throws GeneralSecurityException {
    return aead(keyset(keys).build());
  }

  private static Aead aead(KeysetHandle keys) {
    LiveKeyset live =
        new LiveKeyset(PrimitiveFamily.AEAD, List.of(Aead.class), () -> false, id -> {});
    live.swap(keys, KeyIds.NONE);
    return live.primitive(Aead.class);
  }

  private static KeysetHandle.Builder keyset(AesGcmKey... keys) {
    KeysetHandle.Builder keyset = KeysetHandle.newBuilder();
    for (int i = 0; i < keys.length; i++) {
      KeysetHandle.Builder.Entry entry = KeysetHandle.importKey(keys[i]);
      if (keys[i].getIdRequirementOrNull() == null) {
        entry.withFixedId(1000 + i);
      }
      keyset.addEntry(i == 0 ? entry.makePrimary() : entry);
    }
    return keyset;
  }
}
