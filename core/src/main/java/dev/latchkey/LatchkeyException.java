package dev.latchkey;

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
