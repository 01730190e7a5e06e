package dev.latchkey.key.document;

import java.util.List;

/**
 * One step of the instructions that an operator reads before destroying a key.
 *
 * @param description what happens, and who does it, in whole sentences
 * @param commands the commands for an operator, in order. Write a placeholder in capitals, such as
 *     {@code VERSION}, for a value that is only known when the step is due. A command that is run
 *     too early then destroys nothing
 * @since 0.1
 */
public record ErasureStep(String description, List<String> commands) {

  public ErasureStep {
    commands = List.copyOf(commands);
  }
}
