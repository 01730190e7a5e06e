package dev.latchkey.fields.internal.value;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The last value of each column that the application could not read. */
public final class FailedReads {

  /**
   * The maximum number of columns to track. An application with more columns derives their names
   * from its data.
   */
  private static final int MOST_COLUMNS = 100;

  /** More unreadable values than this are not strays. */
  private static final int MOST_STRAYS = 10;

  private static final Duration SHOWN = Duration.ofHours(1);

  /** Why a value cannot be read. */
  public enum Cause {
    /** The value is not encrypted, and its column refuses that. */
    PLAINTEXT,
    /** The value's key is unknown, or does not decrypt in its state. */
    KEY,
    /**
     * The value is damaged, belongs to another row or column, or has another type. No count sees
     * that.
     */
    CONTENT
  }

  /**
   * A read that has failed.
   *
   * @param message never contains the value
   * @param isWidespread whether many different values of the column have failed
   */
  public record Failure(
      String keyset,
      String column,
      Cause cause,
      String message,
      Instant at,
      boolean isWidespread) {}

  /** The last failure of a column, and the hashes of its first unreadable values. */
  private record Failures(Failure last, Set<Integer> values) {}

  private final Map<String, Failures> columns = new ConcurrentHashMap<>();

  private final Clock clock;

  public FailedReads(Clock clock) {
    this.clock = clock;
  }

  void add(String keyset, String column, byte[] stored, Cause cause, String message) {
    if (columns.containsKey(column) || recent().size() < MOST_COLUMNS) {
      columns.compute(
          column,
          (name, before) -> {
            Set<Integer> values = before == null ? new HashSet<>() : before.values;
            if (values.size() <= MOST_STRAYS) {
              values.add(Arrays.hashCode(stored));
            }
            boolean isWidespread = values.size() > MOST_STRAYS;
            return new Failures(
                new Failure(keyset, column, cause, message, clock.instant(), isWidespread), values);
          });
    }
  }

  /** The failures of the last hour, by column. */
  public List<Failure> recent() {
    Instant now = clock.instant();
    forget(each -> each.at().isBefore(now.minus(SHOWN)));
    return columns.values().stream()
        .map(Failures::last)
        .sorted(Comparator.comparing(Failure::column))
        .toList();
  }

  /** Removes the failures that something else has judged since. */
  public void forget(Predicate<Failure> isOutdated) {
    columns.values().removeIf(each -> isOutdated.test(each.last));
  }
}
