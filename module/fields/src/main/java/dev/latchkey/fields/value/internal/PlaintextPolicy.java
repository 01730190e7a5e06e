package dev.latchkey.fields.value.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which columns accept plaintext, and how often the application has read some. */
public final class PlaintextPolicy {

  /** The property that makes all columns accept plaintext. */
  public static final String PROPERTY = "latchkey.fields.accept-plaintext";

  private static final Logger logger = LoggerFactory.getLogger(PlaintextPolicy.class);

  private final boolean acceptsAll;
  private final boolean warns;
  private final Map<String, LongAdder> reads = new ConcurrentHashMap<>();
  private final List<BiConsumer<String, LongAdder>> listeners = new ArrayList<>();

  /**
   * Creates the policy of an application.
   *
   * @param warns whether to log each column that accepts plaintext
   */
  public PlaintextPolicy(boolean acceptsAll, boolean warns) {
    this.acceptsAll = acceptsAll;
    this.warns = warns;
  }

  /**
   * The counter of a column's plaintext reads; null if it refuses plaintext.
   *
   * @param accepts whether the column itself accepts plaintext
   */
  public @Nullable LongAdder reads(String column, boolean accepts) {
    if (!accepts && !acceptsAll) {
      return null;
    }
    LongAdder known = reads.get(column);
    return known != null ? known : accept(column);
  }

  private synchronized LongAdder accept(String column) {
    LongAdder counter = new LongAdder();
    LongAdder other = reads.putIfAbsent(column, counter);
    if (other != null) {
      return other;
    }
    if (warns) {
      logger.warn(
          "Column {} accepts plaintext, so a user who can write the table can forge values."
              + " Re-encrypt its rows, then remove {}",
          column,
          acceptsAll ? PROPERTY : "Plaintext.ACCEPT");
    }
    listeners.forEach(listener -> listener.accept(column, counter));
    return counter;
  }

  /** Passes on the counter of each column that accepts plaintext, now or later. */
  public synchronized void forEachColumn(BiConsumer<String, LongAdder> listener) {
    listeners.add(listener);
    reads.forEach(listener);
  }
}
