package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.reencryption.internal.RoutedReencryptor.Opened;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import dev.latchkey.sql.internal.syntax.Filter;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run through ciphertexts: its counts, and what to write next. */
final class Run<I> {

  private static final Logger logger = LoggerFactory.getLogger(FailedRows.LOGGER);

  private static final int LOG_INTERVAL = 100_000;

  private final Reencryptor reencryptor;
  private final Rows<I> rows;
  private final FailedRows<I> failed;
  private final Map<Long, Long> found = new HashMap<>();
  private final boolean isWhole;
  private final long startedAt = System.nanoTime();
  private @Nullable LatchkeyException hidden;
  private Filter admitted = Filter.ALL;
  private @Nullable I position;
  private @Nullable I taken;
  private long read;
  private long reencrypted;
  private long overtaken;
  private long logged;
  private boolean isInJob;
  private long joined;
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

  /** Makes this run pass over some rows, as if they were hidden. */
  void leave(RunHolds.Left left) {
    admitted = left.admitted();
    hidden = hidden == null ? left.reason() : hidden;
  }

  /** Returns the condition for the rows that this run reads. */
  Filter admitted() {
    return admitted;
  }

  /**
   * Makes this run a part of a job, which counts the remaining rows itself.
   *
   * @param written how many of its values earlier passes have written
   * @param isLast whether no further pass will read these rows, and report those that fail
   */
  void inJob(long written, boolean isLast) {
    isInJob = true;
    writtenEarlier = written;
    if (!isLast) {
      failed.beQuiet();
    }
  }

  @Nullable I position() {
    return position;
  }

  /** Moves behind rows that have no value, or whose values went along with another column. */
  void advanceTo(I id) {
    taken = id;
    position = id;
  }

  /** How many values this run has written, also in the updates of other columns. */
  long written() {
    return reencrypted + joined;
  }

  /** How many values it has read, and no pass of its job has written. */
  long unchanged() {
    return Math.max(0, read - written() - writtenEarlier);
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
    return found.hasNext() ? needsNothing(found.next()) : hidden == null;
  }

  boolean needsNothing(StoredRow<I> row) {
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
    Iterator<StoredRow<I>> all = rows.after(position, batch, admitted);
    while (!Thread.currentThread().isInterrupted()) {
      if (!hasNext(all)) {
        return end(true);
      }
      List<StoredRow<I>> some = new ArrayList<>();
      for (long bytes = 0;
          some.size() < batch && bytes < StoredRow.BATCH_BYTES && all.hasNext(); ) {
        StoredRow<I> row = all.next();
        bytes += row.size();
        some.add(row);
      }
      List<Change<I>> changes = take(some, right -> {});
      try {
        write(changes, failures -> rows.replace(changes, failures));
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

  /**
   * Decrypts all rows before the first is encrypted: Java expands an AES key whenever the key
   * changes.
   */
  List<Opened> open(List<StoredRow<I>> some) {
    return some.stream().map(this::open).toList();
  }

  private Opened open(StoredRow<I> row) {
    if (row.isObsolete() || row.failure() != null || !reencryptor.needsReencryption(row.bytes())) {
      return row::bytes;
    }
    try {
      if (reencryptor instanceof RoutedReencryptor values) {
        return values.open(row.bytes(), row.associatedData());
      }
      byte[] bytes = reencryptor.reencrypt(row.bytes(), row.associatedData());
      return () -> bytes;
    } catch (GeneralSecurityException ex) {
      return () -> {
        throw ex;
      };
    }
  }

  /**
   * Counts rows, reports those that fail, and returns what to write.
   *
   * @param right receives each row that is known to need no change
   */
  List<Change<I>> take(List<StoredRow<I>> some, Consumer<StoredRow<I>> right) {
    List<Change<I>> changes = new ArrayList<>();
    Iterator<Opened> opened = open(some).iterator();
    for (StoredRow<I> row : some) {
      count(row, /* isWritten= */ false);
      taken = row.id();
      try {
        byte[] bytes = opened.next().replacement();
        if (row.isObsolete()) {
          if (row.stored() != null) {
            changes.add(new Change<>(row, null));
          }
        } else if (row.failure() != null) {
          if (reencryptor.needsReencryption(row.bytes())) {
            failed.withoutAssociatedData(row.id(), row.failure());
          }
        } else if (Arrays.equals(bytes, row.bytes())) {
          right.accept(row);
        } else {
          changes.add(new Change<>(row, bytes));
        }
      } catch (GeneralSecurityException ex) {
        failed.notDecrypted(row.id(), ex);
      }
    }
    return changes;
  }

  /**
   * Counts a row as read.
   *
   * @param isWritten whether the update of an earlier column has replaced its value
   */
  void count(StoredRow<I> row, boolean isWritten) {
    read++;
    joined += isWritten ? 1 : 0;
    reencryptor.keyId(row.bytes()).ifPresent(key -> found.merge(key, 1L, Long::sum));
  }

  /**
   * Ends a batch.
   *
   * @param writer passes on the rows that fail, and returns how many it has replaced
   */
  void write(List<Change<I>> changes, ToIntFunction<BiConsumer<I, String>> writer) {
    if (!changes.isEmpty()) {
      long failedBefore = failed.count();
      int replaced = writer.applyAsInt(failed::notWritten);
      reencrypted += replaced;
      overtaken += changes.size() - replaced - (failed.count() - failedBefore);
    }
    position = taken;
    if (read / LOG_INTERVAL > logged) {
      if (logged == 0 && isWhole && !isInJob) { // a short run counts nothing
        OptionalLong counted = rows.totalIfKnown();
        total = counted.isPresent() ? counted.getAsLong() : null;
      }
      logged = read / LOG_INTERVAL;
      long seconds = Math.max(1, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt));
      log("so far", isInJob ? "" : ", " + JobProgress.rest(total, read, read / seconds));
    }
  }

  Progress<I> progress(boolean complete) {
    return new Progress<>(position, complete, read, reencrypted, overtaken, failed.count(), found);
  }

  Progress<I> end(boolean complete) {
    String done = hidden == null ? "done" : "done with the visible rows";
    log(complete ? done : "interrupted", "");
    return progress(complete);
  }

  private void log(String how, String rest) {
    boolean decrypts = reencryptor instanceof RoutedReencryptor values && values.decrypts();
    long earlier = writtenEarlier + joined;
    logger.info(
        "{} of the {} with keyset {}, {}: {} read, {} {}{}, {} changed by other writers during the run, {}{}",
        decrypts ? "Decryption" : "Re-encryption",
        rows.what(),
        reencryptor.keyset(),
        how,
        read,
        reencrypted,
        decrypts ? "decrypted" : "re-encrypted",
        earlier == 0
            ? ""
            : " now and %s earlier (along with a blind index or another column of the row)"
                .formatted(earlier),
        overtaken,
        failed,
        rest);
  }
}
