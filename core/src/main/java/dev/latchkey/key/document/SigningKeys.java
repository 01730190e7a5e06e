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
 * Creates and uses signing keys whose private halves never leave a KMS. Latchkey decides when a key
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

  /** Whether the KMS has such keys. Startup refuses a template that needs others. */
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
   * Ensures that {@link #create} completes no key that exists by now. Called after a compromise,
   * since an attacker may have signed with such a key.
   */
  default void abandonIncomplete(KeysetId keyset) {}

  /**
   * How long the KMS may not know a new key, or deny its use, if it is eventually consistent.
   * Meanwhile, {@link #create} and {@link #sign} throw {@link
   * dev.latchkey.StoreUnavailableException}. Latchkey waits for such a key, and takes it neither
   * for lost nor for destroyed.
   *
   * <p>Instances then use each other's new keys instead of creating one each, and {@linkplain
   * #discard discard} none. Such a KMS must list only keys that it has stored durably.
   */
  default Duration consistencyDelay() {
    return Duration.ZERO;
  }

  /**
   * Signs a message with exactly this key. Called on the threads of the application: sends at most
   * one request if it succeeds, and holds no lock meanwhile. A server should receive only the
   * {@linkplain SigningAlgorithm#digest digest}. If the KMS is unavailable, Latchkey repeats the
   * call once, unless the call took a second or more.
   *
   * @return the signature, as {@link SigningAlgorithm#newSignature()} verifies it
   */
  byte[] sign(KeysetId keyset, SigningKey key, byte[] message);

  /**
   * The keys of a keyset that exist in the KMS and fit an algorithm, oldest first, whichever
   * instance created them.
   *
   * <p>Latchkey replaces a key that is missing here. If the KMS cannot say with authority which
   * keys exist, this method throws.
   */
  List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm);

  /**
   * Like {@link #list(KeysetId, SigningAlgorithm)}, but current only for some keys. Called at each
   * refresh. Override it if a search is expensive: look up those keys, and take the others from an
   * earlier search.
   *
   * @param known the keys that Latchkey asks about, some of which may be those of another KMS
   */
  default List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm, List<SigningKey> known) {
    return list(keyset, algorithm);
  }

  /**
   * Destroys a key permanently, and verifies the result. If the key no longer exists, only reports
   * that. Any instance can repeat it after a crash.
   *
   * @param needed keys that may still sign, and that must not be destroyed with it
   * @return what was verified, including whether the key could be exported
   * @throws OperatorNeededException if an operator must do a part of it, or it has to wait
   */
  Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed);

  /**
   * Like {@link #destroy(KeysetId, SigningKey, List)}, for a KMS that cannot verify every
   * destruction.
   *
   * @param onTrust whether an operator has confirmed what the application cannot verify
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
   * @param disabled why the key does not sign, and on a second line how to undo that; null if it
   *     signs
   * @param exportable why its private half can leave the KMS, and on a second line the fix; null if
   *     it cannot
   */
  record Listed(
      String reference,
      @Nullable PublicKey publicKey,
      @Nullable Instant createdAt,
      @Nullable String disabled,
      @Nullable String exportable) {

    /** Whether this entry describes the given key, as far as the KMS shows. */
    public boolean is(SigningKey key) {
      return reference.equals(key.reference())
          && (publicKey == null
              || Arrays.equals(publicKey.getEncoded(), key.publicKey().getEncoded()));
    }
  }
}
