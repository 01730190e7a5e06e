package dev.latchkey;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An error that a user can act on: what happened and where ({@link #getMessage()}), and how to fix
 * it ({@link #action()}). Neither text ever contains a secret, a token or key bytes.
 *
 * <p>If the connection to a server broke, the original failure is a suppressed exception of the
 * cause. As a cause, Spring MVC and WebFlux would mistake it for a client that has disconnected.
 *
 * @since 0.1
 */
public class LatchkeyException extends RuntimeException {

  private final String action;

  private transient volatile @Nullable List<Object> details;

  public LatchkeyException(String description, String action) {
    this(description, action, null);
  }

  public LatchkeyException(String description, String action, @Nullable Throwable cause) {
    super(description, ServerConnectionException.insteadOf(cause, description));
    this.action = action;
  }

  /** How to fix it: sentences or commands to run. */
  public final String action() {
    return action;
  }

  /** Keeps a value with a failure, for Latchkey's own status. Applications do not need this. */
  public static <E extends LatchkeyException> E withDetail(E failure, Object detail) {
    LatchkeyException carrier = failure;
    carrier.details = Stream.concat(detailsOf(failure), Stream.of(detail)).toList();
    return failure;
  }

  /** Returns the first value of a type that was {@linkplain #withDetail kept} with a failure. */
  public static <T> Optional<T> detailOf(Throwable failure, Class<T> type) {
    return detailsOf(failure).filter(type::isInstance).map(type::cast).findFirst();
  }

  private static Stream<Object> detailsOf(Throwable failure) {
    List<Object> all = failure instanceof LatchkeyException known ? known.details : null;
    return all == null ? Stream.empty() : all.stream();
  }

  /**
   * Includes the first paragraph of the fix, and a command of one line that follows it, for stack
   * traces of failures that no failure analyzer shows.
   */
  @Override
  public String toString() {
    String[] paragraphs = action.split("\\R\\R", 3);
    boolean isCommandNext = paragraphs.length > 1 && paragraphs[1].lines().count() == 1;
    return super.toString()
        + ". "
        + paragraphs[0]
        + (isCommandNext ? " " + paragraphs[1].strip() : "");
  }
}
