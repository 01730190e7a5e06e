package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;

/** An argument that turns out to be invalid after parsing. The command ends with exit code 2. */
public final class InvalidArgumentException extends LatchkeyException {

  private static final long serialVersionUID = 1L;

  public InvalidArgumentException(String problem, String action) {
    super(problem, action);
  }
}
