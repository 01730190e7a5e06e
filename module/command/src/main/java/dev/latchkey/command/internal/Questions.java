package dev.latchkey.command.internal;

import dev.latchkey.internal.StandardStreams;
import java.util.Optional;

/** Asks the user at a terminal. A script has none, and passes options instead. */
public final class Questions {

  private Questions() {}

  /** Empty without a terminal, and at the end of its input. */
  public static Optional<String> ask(String question) {
    return terminal().map(each -> each.readLine("%s ", question)).map(String::strip);
  }

  public static Optional<java.io.Console> terminal() {
    return StandardStreams.terminal();
  }
}
