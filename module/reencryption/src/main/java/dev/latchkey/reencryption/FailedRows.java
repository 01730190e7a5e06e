package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the rows that a run leaves unchanged, with their IDs and never their values. */
final class FailedRows<I> {

  /** The logger that users know for runs. */
  static final String LOGGER = "dev.latchkey.reencryption.Reencryption";

  private static final Logger logger = LoggerFactory.getLogger(LOGGER);

  /** Gets what would flood the log. */
  private static final Logger further = LoggerFactory.getLogger(FailedRows.class);

  /**
   * How many rows that do not decrypt are logged. With wrong associated data, every row fails for
   * the same reason.
   */
  private static final int LOGGED_NOT_DECRYPTED = 10;

  private static final int LOGGED_NOT_WRITTEN = 1000;

  private final Rows<I> rows;
  private final String keyset;
  private final Consumer<String> listener;
  private final List<FailedRow> listed = new ArrayList<>();

  private long notDecrypted;
  private long notWritten;
  private boolean isQuiet;

  FailedRows(Rows<I> rows, String keyset, Consumer<String> listener) {
    this.listener = listener;
    this.rows = rows;
    this.keyset = keyset;
  }

  /** Leaves the warnings to a later pass through the same rows. */
  void beQuiet() {
    isQuiet = true;
  }

  void notDecrypted(I id, Exception error) {
    String reason = reason(error);
    list(
        id,
        reason == null ? "it does not decrypt with this keyset and its associated data" : reason);
    log(
        ++notDecrypted - LOGGED_NOT_DECRYPTED,
        "Cannot decrypt ID %s of the %s with keyset %s and its associated data%s"
            .formatted(rows.text(id), rows.what(), keyset, reason == null ? "" : ": " + reason));
  }

  void withoutAssociatedData(I id, RuntimeException error) {
    String reason = reason(error);
    list(id, reason == null ? "its associated data cannot be read" : reason);
    log(
        ++notDecrypted - LOGGED_NOT_DECRYPTED,
        "Cannot read the associated data of ID %s of the %s: %s"
            .formatted(
                rows.text(id), rows.what(), reason == null ? error.getClass().getName() : reason));
  }

  void notWritten(I id, String reason) {
    list(id, reason);
    log(
        ++notWritten - LOGGED_NOT_WRITTEN,
        "Cannot write ID %s of the %s: %s".formatted(rows.text(id), rows.what(), reason));
  }

  private void list(I id, String reason) {
    if (listed.size() < DataProgress.LISTED) {
      listed.add(new FailedRow(rows.position(rows.what(), id), rows.text(id), reason));
    }
  }

  List<FailedRow> listed() {
    return List.copyOf(listed);
  }

  private void log(long beyondLimit, String message) {
    if (beyondLimit > 0 || isQuiet) {
      further.debug("{}; left unchanged", message);
    } else {
      listener.accept(message);
      logger.warn(
          "{}; left unchanged{}",
          message,
          beyondLimit == 0 ? "; further ones are logged at DEBUG by " + further.getName() : "");
    }
  }

  /** Describes why a row has failed. Only our own messages are known to contain no value. */
  private static @Nullable String reason(Exception error) {
    if (error instanceof LatchkeyException) {
      return error.getMessage();
    }
    return error.getCause() instanceof LatchkeyException cause ? cause.getMessage() : null;
  }

  long count() {
    return notDecrypted + notWritten;
  }

  @Override
  public String toString() {
    return notDecrypted
        + " failed to decrypt"
        + (notWritten == 0 ? "" : ", " + notWritten + " failed to be written");
  }
}
