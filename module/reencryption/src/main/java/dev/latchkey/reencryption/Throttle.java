package dev.latchkey.reencryption;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a run at its rate, by waiting between batches. Time in which the database was slow is not
 * made up for.
 */
final class Throttle {

  private static final double NANOS = 1e9;

  /** What it costs to check a value that was written with an earlier column of its row. */
  private static final double CHECK = 0.1;

  private final LongSupplier nanoTime;
  private long rate;
  private long batchBegan;
  private boolean isStopped;

  Throttle(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.batchBegan = nanoTime.getAsLong();
  }

  /**
   * Returns what waits after each batch of a pass. It receives the progress of each of its columns.
   *
   * @param writtenEarlier how many of their values other passes have written
   */
  Consumer<List<? extends Progress<?>>> forPass(int columns, long writtenEarlier) {
    AtomicLong read = new AtomicLong();
    AtomicLong changed = new AtomicLong();
    return all -> {
      long values = all.stream().mapToLong(Progress::read).sum();
      long updates = all.stream().mapToLong(Progress::reencrypted).sum();
      await(
          rows(
              values - read.getAndSet(values),
              updates - changed.getAndSet(updates),
              columns,
              values <= writtenEarlier));
    };
  }

  /**
   * For how many rows a batch counts. A run reads each column of a table, so a value that is only
   * read counts as its share of a row.
   *
   * @param columns how many columns of the table the run reads
   * @param isCheck whether the pass of an earlier column has written these values
   */
  static double rows(long read, long changed, int columns, boolean isCheck) {
    return Math.max((double) changed, (isCheck ? CHECK : 1) * read / columns);
  }

  /** Sets the rows per second, also for a wait that has begun. 0 means no limit. */
  synchronized void limit(long rowsPerSecond) {
    rate = rowsPerSecond;
    notifyAll();
  }

  /** Ends this wait and all later ones. */
  synchronized void stop() {
    isStopped = true;
    notifyAll();
  }

  /** Waits until the batch that has just ended has taken the time of its rows. */
  synchronized void await(double rows) {
    try {
      while (nanosLeft(rows) > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, nanosLeft(rows));
      }
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    }
    batchBegan = nanoTime.getAsLong();
  }

  synchronized long nanosLeft(double rows) {
    return isStopped || rate <= 0
        ? 0
        : Math.max(0, (long) (rows * NANOS / rate) - (nanoTime.getAsLong() - batchBegan));
  }
}
