package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.key.internal.RemoteKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The signing keys of one keyset in its KMS. A keyset with only local keys never asks for them. */
final class Kms {

  private final KeysetId keyset;
  private final KeyEncryptionKeys keyEncryptionKeys;
  private volatile @Nullable SigningKeys keys;

  Kms(KeysetId keyset, KeyEncryptionKeys keyEncryptionKeys) {
    this.keyset = keyset;
    this.keyEncryptionKeys = keyEncryptionKeys;
  }

  KeysetId keyset() {
    return keyset;
  }

  /** Empty if the KMS only wraps documents. */
  Optional<SigningKeys> find() {
    if (keys == null) {
      keys = keyEncryptionKeys.signingKeys().orElse(null);
    }
    return Optional.ofNullable(keys);
  }

  SigningKeys keys() {
    return find()
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "Keyset %s needs signing keys in its KMS, but this KMS only encrypts keysets"
                        .formatted(keyset.name()),
                    "Use a KMS that signs, such as Vault's Transit engine, or set the keyset's"
                        + " property 'private-keys' to 'local'."));
  }

  /**
   * Fails if the KMS lacks an algorithm, or denies access to its keys.
   *
   * @param family the kind of templates to suggest; null for all
   */
  void requireSupported(SigningAlgorithm algorithm, @Nullable PrimitiveFamily family) {
    if (!keys().supports(algorithm)) {
      throw new LatchkeyException(
          "Keyset %s has a template for %s, which its KMS does not support"
              .formatted(keyset.name(), algorithm),
          KeysetTemplate.names().stream()
              .map(KeysetTemplate::of)
              .filter(it -> (family == null || it.family() == family) && !it.isRawVariant())
              .filter(it -> it.signingAlgorithm().filter(keys()::supports).isPresent())
              .map(KeysetTemplate::name)
              .collect(
                  Collectors.joining(
                      ", ",
                      "Set the keyset's property 'private-keys' to 'local', or use one of: ",
                      ".")));
    }
    List<Listed> ignored = list(algorithm);
  }

  List<Listed> list(SigningAlgorithm algorithm) {
    return keys().list(keyset, algorithm);
  }

  byte[] sign(RemoteKey key, byte[] message) {
    return key.sign(keys(), keyset, message);
  }

  void prove(RemoteKey key) {
    key.prove(keys(), keyset);
  }
}
