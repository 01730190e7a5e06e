package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.reencryption.internal.Route;
import java.util.function.BooleanSupplier;

/** A check of a table that a run has to pass before its first write to that table. */
public interface RunGate {

  /**
   * Examines the rows of one tenant, and writes nothing.
   *
   * @param decrypts whether the run takes the way back
   * @return what the run has to apply to the rows that it reads
   * @throws dev.latchkey.LatchkeyException if the run must leave the table as it is
   */
  RowReview require(Route route, boolean decrypts, BooleanSupplier isStopped);

  /** Completes the way back for one tenant, once the column has been decrypted. */
  void afterDecrypting(Route route, BooleanSupplier isStopped);
}
