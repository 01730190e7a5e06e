package dev.latchkey.key.document;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The keys that wrap keyset documents (key-encryption keys, NIST SP 800-57 Part 1 Rev. 5, section
 * 5.1.1). They never leave their KMS.
 *
 * @since 0.1
 */
public interface KeyEncryptionKeys {

  /**
   * The key-encryption key of one keyset. Its calls may use the network. They throw {@link
   * dev.latchkey.LatchkeyException} if the KMS denies a request or fails, and {@link
   * java.security.GeneralSecurityException} only if a ciphertext does not open with this key and
   * associated data.
   */
  Aead forKeyset(KeysetId keyset);

  /**
   * Creates the keyset's key-encryption key if there is none, and proves that it binds associated
   * data. Called before the first document is written, and only if the keyset may be created.
   *
   * @throws dev.latchkey.LatchkeyException if it is missing and may not be created, with the
   *     command that creates it
   */
  void createIfAbsent(KeysetId keyset);

  /**
   * The commands with which an operator creates the keyset's key-encryption key. Asked for the
   * error of a keyset that does not exist and may not be created.
   *
   * @return empty if the key exists, or the KMS does not say
   */
  default List<String> commandsToCreate(KeysetId keyset) {
    return List.of();
  }

  /**
   * Another instance wrote the first document. What {@link #createIfAbsent} created may be removed,
   * once a document opens that names another key.
   */
  default void createdByAnother(KeysetId keyset) {}

  /**
   * Called when the store has accepted a document. Until then, the key that wrapped the previous
   * one is still needed.
   *
   * @param wrapped what {@link #forKeyset} encrypted for it
   */
  default void stored(KeysetId keyset, byte[] wrapped) {}

  /**
   * The version of the key-encryption key that wrapped a generation. Sends no request.
   *
   * @param wrapped a generation, as wrapped by the key-encryption key
   * @return empty if the keys have no names
   */
  default Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
    return Optional.empty();
  }

  /**
   * The version of the key-encryption key that wraps the next generation. Sends one small request.
   * If it is not {@link #versionOf} the newest generation, Latchkey writes that again.
   *
   * @return empty if there is never another version
   */
  default Optional<KekVersion> newestVersion(KeysetId keyset) {
    return Optional.empty();
  }

  /**
   * Checks that a new process would find a key that this one has read once, for example from a
   * file. Called at each refresh, so it must send no request.
   *
   * @throws dev.latchkey.LatchkeyException if it would not
   */
  default void requireUsableAfterRestart(KeysetId keyset) {}

  /**
   * Ensures that from now on the key-encryption key wraps with a newer version than it did for any
   * generation so far. Any instance can repeat it after a crash.
   *
   * @param wrapped the newest generation, as wrapped by the key-encryption key
   * @return what identifies the versions before the fence: such as their names, or a ciphertext of
   *     nothing secret that the version of {@code wrapped} encrypted, and that still opens; empty
   *     if the key-encryption key has one version only
   * @throws OperatorNeededException if an operator must do a part of it
   */
  default String fence(KeysetId keyset, byte[] wrapped) {
    return "";
  }

  /**
   * Whether a generation was wrapped after a fence was set.
   *
   * @param retained what {@link #fence} returned
   */
  default boolean isBeyond(String retained, byte[] wrapped) {
    return true;
  }

  /**
   * Ends the versions of the key-encryption key before a fence, so that no copy of an older
   * generation opens, and verifies the result. Any instance can repeat it after a crash.
   *
   * @param retained what {@link #fence} returned
   * @param onTrust whether to assume done what the application may not verify
   * @throws OperatorNeededException if an operator must do a part of it
   * @throws dev.latchkey.LatchkeyException if it cannot be done or verified
   */
  default Erased end(KeysetId keyset, String retained, boolean onTrust) {
    return new Erased(
        List.of(),
        List.of(
            "copies of older documents: their key-encryption key has one version, which still opens"
                + " them"));
  }

  /** What {@link #fence} may need from an operator. Changes nothing. */
  default List<ErasureStep> stepsToFence(KeysetId keyset) {
    return List.of();
  }

  /** What {@link #end} may need from an operator. Changes nothing. */
  default List<ErasureStep> stepsToEnd(KeysetId keyset) {
    return List.of();
  }

  /**
   * Whether a generation from before a time could still be restored, for example one in which a
   * compromised key is a good one. By default, nothing prevents it.
   *
   * @param before by the store's clock
   * @param wrapped the newest generation, as wrapped by the key-encryption key
   * @throws dev.latchkey.LatchkeyException if it cannot be determined
   */
  default Closing closing(KeysetId keyset, Instant before, byte[] wrapped) {
    return new Closing(false, List.of());
  }

  /**
   * A key of the same KMS that does not belong to a keyset, by its name there: for importing what
   * was encrypted with it.
   *
   * @return empty if the KMS only has keys of keysets
   */
  default Optional<Aead> named(String name) {
    return Optional.empty();
  }

  /**
   * The signing keys of the same KMS, for keysets whose private keys stay there. Called only for
   * such keysets, and sends no request.
   *
   * @return empty if the KMS only wraps documents
   */
  default Optional<SigningKeys> signingKeys() {
    return Optional.empty();
  }
}
