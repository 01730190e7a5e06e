package dev.latchkey.key.document;

import dev.latchkey.key.KeysetId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores keyset documents: one per keyset, each write a check-and-set on its generation.
 * Implementations must be safe for use by several threads.
 *
 * @since 0.1
 */
public interface KeysetStore {

  /**
   * Loads the newest document.
   *
   * @return empty only if the store itself says, with authority and by a proven answer, that the
   *     document never existed. A deleted document and a denied or failed read are errors. Only the
   *     store can prove that its response is {@link StoredDocument#proved() proven}.
   * @throws dev.latchkey.StoreUnavailableException if the store does not answer
   * @throws dev.latchkey.LatchkeyException for any other answer that is not a document
   */
  Optional<StoredDocument> load(KeysetId keyset);

  /**
   * Writes a document as generation {@code expectedGeneration + 1}.
   *
   * @param expectedGeneration the generation that the store must hold now; 0 if the document never
   *     existed
   * @return what the store holds now: {@code content} at {@code expectedGeneration + 1}
   * @throws dev.latchkey.WriteConflictException if the store holds another generation; nothing was
   *     written
   * @throws dev.latchkey.ValueTooLargeException if the store does not accept documents of this size
   * @throws dev.latchkey.StoreUnavailableException if the store does not answer; the write may have
   *     succeeded
   * @throws dev.latchkey.LatchkeyException for any other answer
   */
  StoredDocument save(KeysetId keyset, String content, long expectedGeneration);

  /**
   * Erases every generation before one, and verifies the result. It checks the current state before
   * it changes anything, so that any instance can repeat it after a crash.
   *
   * @param generation the first generation to keep
   * @throws OperatorNeededException if an operator must do a part of it
   * @throws dev.latchkey.LatchkeyException if it cannot be done or verified
   */
  default Erased erase(KeysetId keyset, long generation) {
    return new Erased(List.of(), List.of("older generations in the store: " + location(keyset)));
  }

  /** What {@link #erase} may need from an operator. Sends no request. */
  default List<ErasureStep> stepsToErase(KeysetId keyset) {
    return List.of();
  }

  /**
   * Shows by one small request which documents of an owner changed, so that an instance at rest
   * need not read each of them. The response only saves reads: it proves nothing about the keys,
   * and Latchkey still reads each keyset at intervals.
   *
   * @return empty if the store cannot show that, or may not: Latchkey then reads each document, and
   *     asks again after up to 30 minutes
   * @throws dev.latchkey.LatchkeyException if the store does not answer, or cannot prove that its
   *     response is current
   */
  default Optional<DocumentVersions> versions(String owner) {
    return Optional.empty();
  }

  /**
   * Since when instances notice a generation by {@link #versions}. By default, since it was
   * written. Sends no request.
   *
   * @param writtenAt when the generation was written, by the store's clock
   * @return empty if this instance does not know that others notice it before they read the
   *     document
   */
  default Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
    return Optional.of(writtenAt);
  }

  /**
   * Whether the store's times come from another clock than those of this process, so that each can
   * confirm the other. Where they do not, as in a database that runs in this process, a clock that
   * jumps ends the use of no key for a day.
   */
  default boolean hasOwnClock() {
    return true;
  }

  /**
   * Where the keyset's document is stored, such as {@code secret/latchkey/shop/orders}. Used in
   * messages, and bound into the document, so that a document that was moved does not open.
   */
  String location(KeysetId keyset);
}
