package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;

/**
 * A newer version of Latchkey wrote something that this one cannot read. It is never written over,
 * and the keyset that it belongs to is frozen until it can be read.
 */
public final class NewerFormatException extends LatchkeyException {

  private static final String UPGRADE =
      "Upgrade Latchkey in this application. Nothing was changed.";

  public NewerFormatException(String description) {
    super(description, UPGRADE);
  }

  /**
   * Creates the exception for a document in plaintext, which anyone with write access may have
   * changed.
   *
   * @param otherwise what to do in that case
   */
  public NewerFormatException(String description, String otherwise) {
    super(description, "%s If no newer version wrote it: %s".formatted(UPGRADE, otherwise));
  }
}
