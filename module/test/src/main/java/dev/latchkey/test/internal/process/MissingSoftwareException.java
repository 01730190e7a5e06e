package dev.latchkey.test.internal.process;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Software that a test needs is not on the {@code PATH}, and could not be installed. */
public final class MissingSoftwareException extends IllegalStateException {

  private static final Pattern MESSAGE = Pattern.compile("These tests need (.+?)\\. Cause: ");

  /**
   * @param need the software, and how to get it
   * @param cause why it could not be installed
   */
  public MissingSoftwareException(String need, String cause) {
    super("These tests need %s. Cause: %s".formatted(need, cause));
  }

  /**
   * Finds the need in a text that quotes the message. After a static initializer has failed, the
   * JVM keeps only the message.
   */
  public static Optional<String> needIn(String text) {
    Matcher matcher = MESSAGE.matcher(text);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
