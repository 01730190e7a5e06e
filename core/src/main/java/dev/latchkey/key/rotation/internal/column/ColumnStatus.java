package dev.latchkey.key.rotation.internal.column;

import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far a column is on its way from plaintext to ciphertext.
 *
 * @param data the name of the column in the keyset's data, such as {@code rows of customer.iban}
 * @param plaintext the last count of its plaintext rows, or null if this instance has none
 * @param nextStep what to do next, or that nothing is left to do, in whole sentences
 * @param request the request to the keyset that takes the step, or null
 * @param converter the converter whose text the column has instead of plaintext, or null
 */
public record ColumnStatus(
    String data,
    Mode mode,
    @Nullable Count plaintext,
    Text nextStep,
    @Nullable Request request,
    @Nullable String converter) {

  /** Whether the column refuses plaintext, and is not known to have any. */
  public boolean isFinished() {
    return mode == Mode.REFUSE && (plaintext == null || plaintext.rows() == 0);
  }

  /** What the application does with plaintext, named as in the annotation. */
  public enum Mode {
    WRITE,
    ACCEPT,
    REFUSE
  }

  /**
   * A count of rows.
   *
   * @param complete whether all rows were read; otherwise, there may be more
   */
  public record Count(long rows, Instant countedAt, boolean complete) {}
}
