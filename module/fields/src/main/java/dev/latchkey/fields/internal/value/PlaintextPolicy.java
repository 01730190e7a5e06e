package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.annotation.Plaintext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which columns accept or write plaintext, and how often the application has read some. */
public final class PlaintextPolicy {

  /** The property that makes all columns accept plaintext. */
  public static final String PROPERTY = "latchkey.fields.accept-plaintext";

  /** The prefix of the properties that set the mode of one column. */
  public static final String MODES = "latchkey.fields.plaintext";

  private static final Logger logger = LoggerFactory.getLogger(PlaintextPolicy.class);

  private final boolean acceptsAll;
  private final boolean warns;
  private final ConfiguredModes modes;
  private final Set<String> written = new HashSet<>();
  private final Map<String, LongAdder> reads = new ConcurrentHashMap<>();
  private final List<BiConsumer<String, LongAdder>> listeners = new ArrayList<>();

  /**
   * Creates the policy of an application.
   *
   * @param warns whether to log each column that accepts plaintext
   * @param modes the properties under {@link #MODES}, in the order of their precedence
   */
  public PlaintextPolicy(boolean acceptsAll, boolean warns, Map<String, Plaintext> modes) {
    this.modes = new ConfiguredModes(modes);
    this.acceptsAll = acceptsAll;
    this.warns = warns;
  }

  /** Creates the policy of a tool, which follows the mode of each column and logs no warning. */
  public static PlaintextPolicy ofTool(Map<String, Plaintext> modes) {
    return new PlaintextPolicy(/* acceptsAll= */ false, /* warns= */ false, modes);
  }

  /**
   * The mode of a column.
   *
   * @param declared what its annotation or its code says
   */
  public Plaintext mode(String column, Plaintext declared) {
    Plaintext configured = modes.of(column);
    if (configured != null) {
      return configured;
    }
    return acceptsAll && declared == Plaintext.REFUSE ? Plaintext.ACCEPT : declared;
  }

  /** Returns whether {@link #PROPERTY} is set, as it is for the seed data of tests. */
  public boolean acceptsAll() {
    return acceptsAll;
  }

  /** Fails if a property sets the mode of a column that was not created. */
  public void requireKnownColumns() {
    modes.requireKnown();
  }

  /** The counter of the plaintext reads of a column in a mode; null if it refuses plaintext. */
  @Nullable LongAdder reads(String column, Plaintext mode) {
    if (mode == Plaintext.REFUSE) {
      return null;
    }
    LongAdder known = reads.get(column);
    return known != null ? known : accept(column, mode);
  }

  private synchronized LongAdder accept(String column, Plaintext mode) {
    LongAdder counter = new LongAdder();
    LongAdder other = reads.putIfAbsent(column, counter);
    if (other != null) {
      return other;
    }
    if (mode == Plaintext.WRITE) {
      written.add(column);
    } else if (warns) {
      logger.warn(
          "Column {} accepts plaintext, so a user who can write the table can forge values."
              + " Keep {} until the rows are encrypted in every database that it applies to, including production. Then remove it",
          column,
          modes.of(column) != null
              ? MODES + "." + column
              : acceptsAll ? PROPERTY : "Plaintext.ACCEPT");
    }
    listeners.forEach(listener -> listener.accept(column, counter));
    return counter;
  }

  /** Warns of each column that is written as plaintext, now or later, unless a problem names it. */
  public void warnOfWrites(Predicate<String> isListed) {
    forEachColumn(
        (column, counter) -> {
          if (warns && written.remove(column) && !isListed.test(column)) {
            logger.warn(
                "Column {} is in Plaintext.WRITE, so its values are saved without encryption",
                column);
          }
        });
  }

  /** Passes on the counter of each column that accepts plaintext, now or later. */
  public synchronized void forEachColumn(BiConsumer<String, LongAdder> listener) {
    listeners.add(listener);
    reads.forEach(listener);
  }
}
