package dev.latchkey.vault.internal.keyset;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.vault.internal.client.VaultConnection;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Ends older versions of Transit keys, which could decrypt copies of older documents. Only trimming
 * the key is permanent, because an operator can lower its minimum version again.
 */
final class TransitFence {

  private static final byte[] NOTHING_SECRET = "retained".getBytes(US_ASCII);

  private final VaultConnection connection;
  private final String mount;

  TransitFence(VaultConnection connection, String mount) {
    this.connection = connection;
    this.mount = mount;
  }

  /** See {@link TransitKeyEncryptionKeys#fence}. */
  String set(KeysetId keyset, byte[] wrapped) {
    int stored = version(wrapped);
    TransitKey key = key(keyset);
    TransitVersions versions = versions(keyset);
    if (newestVersion(key) <= stored) {
      if (!versions.rotate()) {
        Text need =
            Text.of(
                "The %s needs a new version to encrypt the document without the destroyed key",
                Text.detail("Transit key " + key, "Transit key"));
        throw need.attachTo(
            new OperatorNeededException(need.toString(), List.of(versions.commandToRotate())));
      }
      if (newestVersion(key) <= stored) {
        throw new StoreUnavailableException(
            "%s created a new version of the Transit key %s but does not use it yet"
                .formatted(connection, key),
            "A standby lags. Try again.");
      }
    }
    return retained(key, stored);
  }

  ErasureStep stepToSet(KeysetId keyset) {
    return new ErasureStep(
        "An operator rotates the Transit key. Latchkey then writes the keyset without the key, and"
            + " encrypts it with the new version.",
        List.of(versions(keyset).commandToRotate()));
  }

  ErasureStep stepToEnd(KeysetId keyset) {
    return new ErasureStep(
        "An operator removes the older versions of the Transit key, which could decrypt a copy of"
            + " an older document.",
        List.of(
            versions(keyset).commandToRaiseMinimum("VERSION"),
            versions(keyset).commandToTrim("VERSION")));
  }

  private static int newestVersion(TransitKey key) {
    return TransitVersions.of(key.encrypt(NOTHING_SECRET, NOTHING_SECRET));
  }

  /** A ciphertext of the old version, which must be rejected once that version is erased. */
  private static String retained(TransitKey key, int version) {
    String ciphertext = key.encryptWith(version, NOTHING_SECRET, NOTHING_SECRET);
    try {
      key.decrypt(ciphertext, NOTHING_SECRET);
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "The Transit key %s cannot decrypt what its version %s encrypted".formatted(key, version),
          "Check the server's log.",
          ex);
    }
    return ciphertext;
  }

  static boolean isBeyond(String retained, byte[] wrapped) {
    return version(wrapped) > TransitVersions.of(retained);
  }

  /** See {@link TransitKeyEncryptionKeys#end}. */
  Erased end(KeysetId keyset, String retained, boolean onTrust) {
    TransitKey key = key(keyset);
    int first = TransitVersions.of(retained) + 1;
    RaiseMinimumVersion raise =
        new RaiseMinimumVersion(
            versions(keyset),
            first,
            () -> rejects(key, retained) && rejectsVersion(key, first - 1));
    TrimVersions trim = new TrimVersions(versions(keyset), first, onTrust);
    OperatorStep.performAll(List.of(raise, trim), connection);
    if (!rejects(key, retained)) {
      throw new LatchkeyException(
          "The Transit key %s can again decrypt the ciphertexts of its version %s"
              .formatted(key, first - 1),
          "An operator lowered its minimum version. Check the server's audit log, and try again.");
    }
    return new Erased(
        List.of(
            trim.evidence(),
            "A ciphertext of version %s of %s is rejected as too old.".formatted(first - 1, key)),
        connection.copies());
  }

  /** See {@link TransitKeyEncryptionKeys#closing}. */
  Closing closing(KeysetId keyset, Instant before, byte[] wrapped) {
    return versions(keyset).closing(before, version(wrapped));
  }

  private static boolean rejects(TransitKey key, String retained) {
    return key.rejectsAsTooOld(retained, NOTHING_SECRET);
  }

  /** Trimming requires the minimum version for encryption, too. */
  private static boolean rejectsVersion(TransitKey key, int version) {
    return key.rejectsEncryptionWith(version, NOTHING_SECRET, NOTHING_SECRET);
  }

  private static int version(byte[] wrapped) {
    return TransitVersions.of(new String(wrapped, US_ASCII));
  }

  private TransitKey key(KeysetId keyset) {
    return new TransitKey(connection, mount, TransitKeyEncryptionKeys.name(keyset));
  }

  private TransitVersions versions(KeysetId keyset) {
    return new TransitVersions(
        connection, mount + "/keys/" + TransitKeyEncryptionKeys.name(keyset));
  }

  /**
   * Disables older versions of a key. An operator can lower the minimum again.
   *
   * @param first first version to keep
   * @param isOlderRejected whether Vault rejects the previous version for encryption and decryption
   */
  private record RaiseMinimumVersion(
      TransitVersions versions, int first, BooleanSupplier isOlderRejected)
      implements OperatorStep {

    @Override
    public boolean isDone() {
      return isOlderRejected.getAsBoolean();
    }

    @Override
    public boolean attempt() {
      return versions.raiseMinimum(first);
    }

    @Override
    public String command() {
      return versions.commandToRaiseMinimum(first);
    }

    @Override
    public Text requirement() {
      return Text.of(
          "%s must reject %s",
          Text.detail(versions.path(), "the Transit key"),
          Text.detail("versions before " + first, "older versions"));
    }
  }
}
