package dev.latchkey.key.envelope;

import com.google.crypto.tink.KmsClient;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.envelope.internal.KmsClientKeys;
import java.util.stream.Stream;

/**
 * Encrypts keysets with any KMS that Tink has a client for, such as Google Cloud KMS. Latchkey
 * encrypts a keyset locally with a data key of 32 bytes, and sends only that data key to the KMS,
 * so the size of the keyset does not matter.
 *
 * <p>A {@link KmsClient} shows no key versions and cannot prove a deletion. To destroy a key of a
 * keyset, an operator therefore configures another URI, deletes the former KMS key, and confirms
 * that.
 *
 * @since 0.1
 */
public final class TinkKms {

  private TinkKms() {}

  /**
   * Returns key-encryption keys that use the KMS key at a URI. In the URI, {@code {owner}} and
   * {@code {keyset}} are placeholders for the owner and the name of each keyset. An operator has to
   * create the KMS keys. This method sends no request.
   *
   * <p>Latchkey also decrypts a stored keyset that one of these KMS keys has encrypted directly,
   * without a data key, and then encrypts that keyset again with a data key.
   *
   * @param keyUri the KMS key that encrypts keysets
   * @param otherKeyUris KMS keys that only decrypt keysets, which Latchkey then encrypts again with
   *     {@code keyUri}. A stored keyset names the URI of its KMS key, but Latchkey uses that URI
   *     only if you pass it to this method
   * @throws dev.latchkey.LatchkeyException if a URI is invalid
   */
  public static KeyEncryptionKeys keys(KmsClient client, String keyUri, String... otherKeyUris) {
    return new KmsClientKeys(
        client, Stream.concat(Stream.of(keyUri), Stream.of(otherKeyUris)).toList());
  }
}
