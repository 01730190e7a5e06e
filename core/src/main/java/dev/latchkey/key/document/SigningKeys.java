package dev.latchkey.key.document;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates and uses signing keys whose private keys never leave a KMS. Latchkey decides when a key
 * is created, used and destroyed, and verifies every signature before it returns it.
 *
 * <p>Implementations are thread-safe. Their methods throw {@link
 * dev.latchkey.StoreUnavailableException} if the KMS does not respond within a few seconds, and
 * {@link dev.latchkey.LatchkeyException} with a fix for any other failure.
 *
 * @see KeyEncryptionKeys#signingKeys()
 * @since 0.1
 */
public interface SigningKeys {

  /**
   * Returns whether the KMS can create keys for an algorithm. Startup fails if a keyset's template
   * needs an algorithm that is not supported.
   */
  default boolean supports(SigningAlgorithm algorithm) {
    return true;
  }

  /**
   * Creates a key that cannot be exported. Other instances may do so at the same time, and the
   * keyset may not exist yet.
   *
   * <p>If a call fails after the KMS has created the key, the next call should complete that key
   * instead of creating another one.
   */
  SigningKey create(KeysetId keyset, SigningAlgorithm algorithm);

  /**
   * Ensures that later calls of {@link #create} do not complete a key that an earlier, failed call
   * has left in the KMS. Latchkey calls this method after a compromise, because an attacker may
   * have signed with such a key.
   */
  default void abandonIncomplete(KeysetId keyset) {}

  /**
   * Returns how long an eventually consistent KMS may report a new key as missing, or deny its use.
   * During that time, {@link #create} and {@link #sign} throw {@link
   * dev.latchkey.StoreUnavailableException}. Latchkey waits for such a key, and does not treat it
   * as lost or destroyed.
   *
   * <p>If the delay is not zero, an instance uses a new key that another instance has just created,
   * instead of creating a second key, and never calls {@link #discard}. {@code list} must then
   * return only keys that the KMS has stored durably.
   */
  default Duration consistencyDelay() {
    return Duration.ZERO;
  }

  /**
   * Signs a message with exactly this key. This method runs on the application's threads, so a
   * successful call must send at most one request, and must not hold a lock while it waits. Send
   * the server only the message's {@linkplain SigningAlgorithm#digest digest}, if the algorithm
   * allows that. If the KMS is unavailable, Latchkey repeats the call once, unless the call took a
   * second or more.
   *
   * @return the signature, as {@link SigningAlgorithm#newSignature()} verifies it
   */
  byte[] sign(KeysetId keyset, SigningKey key, byte[] message);

  /**
   * Returns the keys that the KMS has for a keyset and an algorithm, oldest first. The list
   * includes the keys that other instances have created.
   *
   * <p>Latchkey replaces a key that is missing from the list. Therefore, throw an exception if you
   * cannot be sure that the list is complete.
   */
  List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm);

  /**
   * Returns the same list as {@link #list(KeysetId, SigningAlgorithm)}, but only the entries of the
   * {@code known} keys have to be up to date. Latchkey calls this method at each refresh. Override
   * it if listing all keys is expensive: look up the known keys, and take the other entries from an
   * earlier listing.
   *
   * @param known the keys whose current state Latchkey needs; some of them may belong to another
   *     KMS
   */
  default List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm, List<SigningKey> known) {
    return list(keyset, algorithm);
  }

  /**
   * Destroys a key permanently, and verifies the result. If the key no longer exists, the call
   * still succeeds, so that any instance can repeat it after a crash.
   *
   * @param needed keys that may still sign, and that must not be destroyed together with {@code
   *     key}
   * @return what was verified, including whether the key could be exported
   * @throws OperatorNeededException if an operator must do a part of the destruction, or if the
   *     destruction has to wait
   */
  Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed);

  /**
   * Destroys a key as {@link #destroy(KeysetId, SigningKey, List)} does. Override this method if
   * the application cannot always verify that the KMS has destroyed a key.
   *
   * @param onTrust whether an operator has confirmed the destruction, so that it needs no
   *     verification
   */
  default Erased destroy(
      KeysetId keyset, SigningKey key, List<SigningKey> needed, boolean onTrust) {
    return destroy(keyset, key, needed);
  }

  /**
   * Removes a key that this instance created and that no keyset will ever contain, if the
   * application can do so on its own. Otherwise, the endpoint lists the key as unused.
   */
  default void discard(KeysetId keyset, SigningKey key) {}

  /**
   * A key that exists in the KMS.
   *
   * @param publicKey null if the KMS does not show it while the key is disabled
   * @param createdAt null if it is unknown
   * @param disabled a message that says why the key cannot sign, with the fix on a second line;
   *     null if the key can sign
   * @param exportable a message that says why the private key can be exported from the KMS, with
   *     the fix on a second line; null if it cannot be exported
   */
  record Listed(
      String reference,
      @Nullable PublicKey publicKey,
      @Nullable Instant createdAt,
      @Nullable String disabled,
      @Nullable String exportable) {

    /**
     * Returns whether this entry describes the given key. If the entry has no public key, only the
     * references are compared.
     */
    public boolean is(SigningKey key) {
      return reference.equals(key.reference())
          && (publicKey == null
              || Arrays.equals(publicKey.getEncoded(), key.publicKey().getEncoded()));
    }
  }
}
