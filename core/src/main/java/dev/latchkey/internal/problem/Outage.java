package dev.latchkey.internal.problem;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Causes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A store, KMS or source that cannot be used for now. Problems with the same outage are listed as
 * one.
 *
 * @param text names the server and the reason
 * @param expiry the end of what could not be renewed because of it, or null
 */
public record Outage(String text, @Nullable Expiry expiry) {

  public Outage(String text) {
    this(text, null);
  }

  /** The server responds, but not as it should, or it is unknown whether it responds. */
  public static Outage unavailable(Object server, String reason) {
    return new Outage(server + " is unavailable: " + reason);
  }

  /** Creates the outage of a server to which a connection failed or broke. */
  public static Outage unreachable(Object server, String reason) {
    return new Outage(server + " is not reachable: " + reason);
  }

  /** The outage behind a failure. Unless it names an attempt, its message is the outage. */
  public static Optional<Outage> of(LatchkeyException failure) {
    return Causes.of(failure)
        .flatMap(each -> LatchkeyException.detailOf(each, Outage.class).stream())
        .findFirst()
        .or(
            () ->
                Optional.of(failure)
                    .filter(StoreUnavailableException.class::isInstance)
                    .map(it -> new Outage(String.valueOf(it.getMessage()))));
  }

  /** Whether a failure is known to be that of a server, rather than the delay of one new key. */
  public static boolean isBehind(LatchkeyException failure) {
    return LatchkeyException.detailOf(failure, Outage.class).isPresent();
  }

  /** The failure of a request during this outage. */
  public StoreUnavailableException failure(String action) {
    return LatchkeyException.withDetail(new StoreUnavailableException(text, action), this);
  }

  /**
   * The failure of one attempt during this outage.
   *
   * @param attempt precedes the outage in the message, such as "Cannot read secret/db"
   */
  public StoreUnavailableException failureOf(String attempt, String action) {
    return LatchkeyException.withDetail(
        new StoreUnavailableException(attempt + ": " + text, action), this);
  }
}
