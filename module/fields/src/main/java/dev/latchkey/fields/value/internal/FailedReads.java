package dev.latchkey.fields.value.internal;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The last value of each column that the application could not read. */
public final class FailedReads {

  /** An application that has more has names that depend on its data. */
  private static final int MOST_COLUMNS = 100;

  private static final Duration SHOWN = Duration.ofHours(1);

  /** Why a value cannot be read. */
  public enum Cause {
    /** It is not encrypted, and its column refuses that. */
    PLAINTEXT,
    /** Its key is unknown, or does not decrypt in its state. */
    KEY,
    /** It is damaged, belongs to another row or column, or has another type. No count sees that. */
    CONTENT
  }

  /**
   * A read that has failed.
   *
   * @param message never contains the value
   */
  public record Failure(String keyset, String column, Cause cause, String message, Instant at) {}

  private final Map<String, Failure> last = new ConcurrentHashMap<>();

  private final Clock clock;

  public FailedReads(Clock clock) {
    this.clock = clock;
  }

  void add(String keyset, String column, Cause cause, String message) {
    if (last.containsKey(column) || recent().size() < MOST_COLUMNS) {
      last.put(column, new Failure(keyset, column, cause, message, clock.instant()));
    }
  }

  /** The failures of the last hour, by column. */
  public List<Failure> recent() {
    Instant now = clock.instant();
    forget(each -> each.at().isBefore(now.minus(SHOWN)));
    return last.values().stream().sorted(Comparator.comparing(Failure::column)).toList();
  }

  /** Removes the failures that something else has judged since. */
  public void forget(Predicate<Failure> isOutdated) {
    last.values().removeIf(isOutdated);
  }
}
