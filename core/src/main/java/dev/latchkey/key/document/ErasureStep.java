package dev.latchkey.key.document;

import java.util.List;

/**
 * A step in the destruction of a key, as it is shown beforehand.
 *
 * @param description what happens, and who does it, in whole sentences
 * @param commands the commands for an operator, in order. A word in capitals replaces what is only
 *     known then, so that a command that is run too early destroys nothing
 * @since 0.1
 */
public record ErasureStep(String description, List<String> commands) {

  public ErasureStep {
    commands = List.copyOf(commands);
  }
}
