package dev.latchkey.actuate.internal.text;

/** A request names an unknown action, or has parameters that do not fit its action. */
public final class InvalidRequestException extends RuntimeException {

  public InvalidRequestException(String reason) {
    super(reason);
  }

  /** Throws this exception unless a condition holds. */
  public static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new InvalidRequestException(otherwise);
    }
  }

  /** What is wrong, in whole sentences. */
  public String reason() {
    return String.valueOf(getMessage());
  }
}
