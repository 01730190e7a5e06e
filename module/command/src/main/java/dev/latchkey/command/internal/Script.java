package dev.latchkey.command.internal;

import dev.latchkey.internal.CommandName;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Spells a command for the archive's script or for {@code latchkeyw}, which Gradle's task advises
 * too.
 *
 * @param path the script as the user types it
 * @param taskProject if Gradle's task has started the command, the way from the user's directory to
 *     that of the task
 */
record Script(String path, @Nullable String taskProject) implements Launcher {

  private static final String PROJECT = "--project";

  @Override
  public String command(List<String> arguments) {
    List<String> words = new ArrayList<>(arguments);
    if (taskProject != null && !taskProject.isEmpty() && !words.contains(PROJECT)) {
      words.addAll(List.of(PROJECT, taskProject));
    }
    return program() + " " + Launcher.line(words);
  }

  @Override
  public String namedIn(String advice) {
    return CommandName.replaceIn(advice, program());
  }

  @Override
  public Optional<String> noteBeforeInput() {
    return Optional.ofNullable(taskProject)
        .map(
            it ->
                "Waiting for standard input, which Gradle cannot hide. End it with Enter and Ctrl+D. For a hidden prompt, run the command with %s instead."
                    .formatted(program()));
  }

  /** PowerShell takes a line that begins with quotes for a text. */
  private String program() {
    String quoted = Launcher.line(List.of(path));
    return File.separatorChar == '\\' && !quoted.equals(path) ? "cmd /c call " + quoted : quoted;
  }
}
