package dev.latchkey.key.document;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import java.security.PublicKey;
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
   */
  SigningKey create(KeysetId keyset, SigningAlgorithm algorithm);

  /**
   * Signs a message with exactly this key. Called on the threads of the application: sends at most
   * one request if it succeeds, and holds no lock meanwhile. A server should receive only the
   * {@linkplain SigningAlgorithm#digest digest}.
   *
   * @return the signature, as {@link SigningAlgorithm#newSignature()} verifies it
   */
  byte[] sign(KeysetId keyset, SigningKey key, byte[] message);

  /**
   * The keys of a keyset that exist in the KMS and fit an algorithm, oldest first, whichever
   * instance created them. Called at each refresh.
   *
   * <p>Latchkey replaces a key that is missing here. If the KMS cannot say with authority which
   * keys exist, this method throws.
   */
  List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm);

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
   * Removes a key that this instance created and that no keyset will ever contain, if the
   * application can do so on its own. Otherwise, the endpoint lists the key as unused.
   */
  default void discard(KeysetId keyset, SigningKey key) {}

  /**
   * A key that exists in the KMS.
   *
   * @param publicKey null if the KMS does not show it while the key is disabled
   * @param createdAt null if it is unknown
   * @param disabled why the key does not sign, and how to undo that; null if it signs
   * @param exportable why its private half can leave the KMS, and the fix; null if it cannot
   */
  record Listed(
      String reference,
      @Nullable PublicKey publicKey,
      @Nullable Instant createdAt,
      @Nullable String disabled,
      @Nullable String exportable) {

    /** Whether this is that key, as far as the KMS shows. */
    public boolean is(SigningKey key) {
      return reference.equals(key.reference())
          && (publicKey == null
              || Arrays.equals(publicKey.getEncoded(), key.publicKey().getEncoded()));
    }
  }
}
