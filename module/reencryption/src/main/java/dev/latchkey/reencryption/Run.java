package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run through ciphertexts: its counts, and what to write next. */
final class Run<I> {

  private static final Logger logger = LoggerFactory.getLogger(Reencryption.class);

  private static final int LOG_INTERVAL = 100_000;

  private final Reencryptor reencryptor;
  private final Rows<I> rows;
  private final @Nullable LatchkeyException hidden;
  private final FailedRows<I> failed;
  private final List<Change<I>> pending = new ArrayList<>();
  private final Map<Long, Long> found = new HashMap<>();
  private final boolean isWhole;
  private final long startedAt = System.nanoTime();
  private @Nullable I position;
  private @Nullable I taken;
  private long read;
  private long reencrypted;
  private long overtaken;
  private long logged;
  private long writtenEarlier;
  private @Nullable Long total;

  Run(Reencryptor reencryptor, Rows<I> rows, @Nullable I position, Consumer<String> failures) {
    this.reencryptor = rows.routed(reencryptor);
    this.rows = rows;
    this.hidden = rows.hidden("read").orElse(null);
    this.failed = new FailedRows<>(rows, reencryptor.keyset(), failures);
    this.position = position;
    this.taken = position;
    this.isWhole = position == null;
  }

  /** Why there may be more rows than this run reaches, or null. */
  @Nullable LatchkeyException hidden() {
    return hidden;
  }

  /** Notes for the log how many values the passes of other columns have written. */
  void follow(long written) {
    writtenEarlier = written;
  }

  /** The first rows that have failed so far. */
  List<FailedRow> failures() {
    return failed.listed();
  }

  /** Whether a row is known to be deleted or to need nothing. Writes nothing. */
  boolean isDone(I id) {
    Iterator<StoredRow<I>> found = rows.withId(id).orElse(null);
    if (found == null) {
      return false;
    }
    if (!found.hasNext()) {
      return hidden == null;
    }
    StoredRow<I> row = found.next();
    try {
      return !row.isObsolete()
          && (!reencryptor.needsReencryption(row.bytes())
              || (row.failure() == null
                  && Arrays.equals(
                      row.bytes(), reencryptor.reencrypt(row.bytes(), row.associatedData()))));
    } catch (GeneralSecurityException ex) {
      return false;
    }
  }

  /** Goes through the visible rows, until they end or the thread is interrupted. */
  Progress<I> toEnd(int batch, Consumer<Progress<I>> listener) {
    Iterator<StoredRow<I>> all = rows.after(position, batch);
    while (!Thread.currentThread().isInterrupted()) {
      if (!hasNext(all)) {
        return end(true);
      }
      long bytes = 0;
      for (int i = 0; i < batch && bytes < StoredRow.BATCH_BYTES && hasNext(all); i++) {
        StoredRow<I> row = all.next();
        bytes += row.size();
        take(row);
        if (!pending.isEmpty() && pending.size() >= rows.mostChanges()) {
          break;
        }
      }
      try {
        write();
      } catch (CancellationException ex) {
        if (!Thread.currentThread().isInterrupted()) {
          throw ex;
        }
        break; // the position is still before this batch
      }
      listener.accept(progress(false));
    }
    return end(false);
  }

  /** Without a tenant, a data source may have no connection: that reason is the useful one. */
  private boolean hasNext(Iterator<StoredRow<I>> all) {
    try {
      return all.hasNext();
    } catch (RuntimeException ex) {
      if (hidden == null || read > 0) {
        throw ex;
      }
      hidden.addSuppressed(ex);
      return false;
    }
  }

  private void take(StoredRow<I> row) {
    read++;
    taken = row.id();
    reencryptor.keyId(row.bytes()).ifPresent(key -> found.merge(key, 1L, Long::sum));
    if (row.isObsolete()) {
      if (row.stored() != null) {
        pending.add(new Change<>(row, null));
      }
    } else if (reencryptor.needsReencryption(row.bytes())) {
      reencrypt(row);
    }
  }

  private void reencrypt(StoredRow<I> row) {
    if (row.failure() != null) {
      failed.withoutAssociatedData(row.id(), row.failure());
      return;
    }
    try {
      byte[] bytes = reencryptor.reencrypt(row.bytes(), row.associatedData());
      if (!Arrays.equals(bytes, row.bytes())) {
        pending.add(new Change<>(row, bytes));
      }
    } catch (GeneralSecurityException ex) {
      failed.notDecrypted(row.id(), ex);
    }
  }

  private void write() {
    if (!pending.isEmpty()) {
      long failedBefore = failed.count();
      int replaced = rows.replace(List.copyOf(pending), failed::notWritten);
      reencrypted += replaced;
      overtaken += pending.size() - replaced - (failed.count() - failedBefore);
      pending.clear();
    }
    position = taken;
    if (read / LOG_INTERVAL > logged) {
      if (logged == 0 && isWhole) { // a short run counts nothing
        OptionalLong counted = rows.totalIfKnown();
        total = counted.isPresent() ? counted.getAsLong() : null;
      }
      logged = read / LOG_INTERVAL;
      long seconds = Math.max(1, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt));
      log("so far", ", " + JobProgress.rest(total, read, read / seconds));
    }
  }

  private Progress<I> progress(boolean complete) {
    return new Progress<>(position, complete, read, reencrypted, overtaken, failed.count(), found);
  }

  private Progress<I> end(boolean complete) {
    String done = hidden == null ? "done" : "done with the visible rows";
    log(complete ? done : "interrupted", "");
    return progress(complete);
  }

  private void log(String how, String rest) {
    boolean decrypts = reencryptor instanceof RoutedReencryptor values && values.decrypts();
    logger.info(
        "{} of the {} with keyset {}, {}: {} read, {} {}{}, {} changed in the meantime, {}{}",
        decrypts ? "Decryption" : "Re-encryption",
        rows.what(),
        reencryptor.keyset(),
        how,
        read,
        reencrypted,
        decrypts ? "decrypted" : "re-encrypted",
        writtenEarlier == 0 ? "" : " now and %s with earlier columns".formatted(writtenEarlier),
        overtaken,
        failed,
        rest);
  }
}
