package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.RemoteKey;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tries what the owner of a keyset needs of its KMS, and changes nothing. */
public final class SigningRehearsal {

  private final Kms kms;

  public SigningRehearsal(KeysetId keyset, KeyEncryptionKeys keyEncryptionKeys) {
    this.kms = new Kms(keyset, keyEncryptionKeys, Clock.systemUTC());
  }

  /**
   * Checks that the KMS can hold new keys.
   *
   * @throws LatchkeyException if startup would fail
   */
  public void requireSupported(SigningAlgorithm algorithm) {
    kms.requireSupported(algorithm, null);
  }

  /**
   * Signs with the active key and the spare if they are in the KMS.
   *
   * @return whether the active key is there
   * @throws LatchkeyException if one of them does not sign, or a trusted key can be exported
   */
  public boolean signs(KeysetSnapshot keyset) {
    Map<Long, RemoteKey> keys = keyset.remoteKeys();
    Stream.concat(Stream.of(keyset.metadata().active()), keyset.metadata().spare().stream())
        .flatMap(key -> Stream.ofNullable(keys.get(key.id())))
        .forEach(kms::prove);
    List<SigningKey> known = keys.values().stream().map(RemoteKey::inKms).toList();
    Inventory inventory = Inventory.of(kms, known.stream().map(SigningKey::algorithm), known);
    if (!inventory.failures().isEmpty()) {
      throw inventory.failures().get(0);
    }
    List<String> exportable = inventory.exportable(keyset).toList();
    if (!exportable.isEmpty()) {
      throw new LatchkeyException(
          "its private keys can be exported", String.join("\n", exportable));
    }
    return keys.containsKey(keyset.metadata().active().id());
  }
}
