package dev.latchkey.autoconfigure.key;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;

/** Refuses {@code private-keys=kms} for a keyset that no KMS can hold, and says why. */
final class KeysInKms {

  private KeysInKms() {}

  static void requirePossible(KeysetId id, KeysetTemplate template, KeysetAccess access) {
    String prefix = "latchkey.keysets." + id.name();
    String setting = prefix + ".private-keys is 'kms', but ";
    if (template.family() != PrimitiveFamily.SIGNATURE
        && template.family() != PrimitiveFamily.JWT_SIGNATURE) {
      throw new LatchkeyException(
          setting + "keys of %s do not create public-key signatures".formatted(template.name()),
          "Remove the property, or use a template such as JWT_ES256 or ECDSA_P256. A signature is"
              + " verified without the KMS. With other keys there, each value that is decrypted or"
              + " verified would need a request, and an outage of the KMS would stop every read.");
    }
    if (template.signingAlgorithm().isEmpty()) {
      throw new LatchkeyException(
          setting + "keys of %s can only be local".formatted(template.name()),
          "Remove the property, or use a template for ECDSA, RSA or Ed25519, such as JWT_ES256.");
    }
    if (access == KeysetAccess.READ) {
      throw new LatchkeyException(
          setting + "its access is 'read': only the owner signs with keys in the KMS",
          "To verify, set %1$s.access=public, and remove %1$s.private-keys.".formatted(prefix));
    }
    if (access == KeysetAccess.PUBLIC) {
      throw new LatchkeyException(
          setting + "its access is 'public'",
          "Remove %s.private-keys: only %s, the owner of the keyset, configures it."
              .formatted(prefix, id.owner()));
    }
  }
}
