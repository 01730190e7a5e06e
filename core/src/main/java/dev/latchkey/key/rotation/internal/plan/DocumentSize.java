package dev.latchkey.key.rotation.internal.plan;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import java.util.Optional;

/**
 * The size of a keyset's document, which the store limits.
 *
 * @param bytes its size as stored
 * @param limit the size that the store accepts
 */
public record DocumentSize(long bytes, long limit) {

  private static final ProblemKind KEYSET_SIZE = ProblemKind.warning("keyset-size");

  private static final String FIX =
      "Destroy keys that no data needs, or set decrypt-for and destroy-after. If the"
          + " store accepts larger values, raise max-document-size.";

  /**
   * Whether the rest is reserved for emergencies. To mark, schedule and destroy every key, a
   * document can grow by almost half.
   */
  boolean isFull() {
    return bytes > limit / 3 * 2;
  }

  /** Prevents steps that add keys, except in an emergency. */
  Step.Block block() {
    return new Step.Block(
        this
            + ", and the remaining space is reserved for the actions 'compromise' and"
            + " 'destroy'",
        FIX);
  }

  /** What an operator should know from half of the limit on. */
  public Optional<Problem> warning() {
    return bytes < limit / 2
        ? Optional.empty()
        : Optional.of(
            KEYSET_SIZE.of("%s%s", this, isFull() ? ", and it no longer rotates" : "").act(FIX));
  }

  @Override
  public String toString() {
    return "its document takes %s KB of the %s KB that the store accepts"
        .formatted(bytes / 1024, limit / 1024);
  }
}
