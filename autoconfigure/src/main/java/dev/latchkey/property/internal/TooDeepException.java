package dev.latchkey.property.internal;

import dev.latchkey.LatchkeyException;

/** A text has more nested placeholders than Latchkey follows. */
public final class TooDeepException extends LatchkeyException {

  public TooDeepException() {
    super(
        "More than %s placeholders are nested".formatted(Placeholders.MAX_DEPTH),
        "Move some of them into a property of their own.");
  }
}
