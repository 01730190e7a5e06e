package dev.latchkey.proof.fuzzing;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.aead.AesGcmKey;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import com.google.crypto.tink.util.SecretBytes;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A keyset that is the same in each run, so that recorded ciphertexts open. */
final class FixedKeyset {

  static final KeysetId ID = new KeysetId("shop", "orders");

  private FixedKeyset() {}

  /** The active key 1 and the spare 2, whose bytes are the canary. */
  static KeysetHandle handle() throws GeneralSecurityException {
    TinkKeys.register(PrimitiveFamily.AEAD);
    return KeysetHandle.newBuilder().addEntry(key(1).makePrimary()).addEntry(key(2)).build();
  }

  static KeysetRegistry registry() throws GeneralSecurityException {
    KeysetMetadata metadata =
        new KeysetMetadata(
            ID.owner(),
            ID.name(),
            "operation",
            List.of(metadata(1, KeyState.ACTIVE), metadata(2, KeyState.PENDING)));
    KeysetRegistry registry = new KeysetRegistry(Map.of(ID.name(), PrimitiveFamily.AEAD));
    registry.publish(
        ID.name(), KeysetSnapshot.of(new KeysetDraft(metadata, handle()), 1, Instant.EPOCH));
    return registry;
  }

  private static KeyMetadata metadata(long id, KeyState state) {
    return new KeyMetadata(id, state, "AES256_GCM", Duration.ZERO, 1, Map.of());
  }

  @AccessesPartialKey
  private static KeysetHandle.Builder.Entry key(int id) throws GeneralSecurityException {
    return KeysetHandle.importKey(
        AesGcmKey.builder()
            .setParameters(PredefinedAeadParameters.AES256_GCM)
            .setKeyBytes(SecretBytes.copyFrom(Canary.bytes(), InsecureSecretKeyAccess.get()))
            .setIdRequirement(id)
            .build());
  }
}
