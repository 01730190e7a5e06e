package dev.latchkey.command.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.internal.Shell;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How the user starts the command, and therefore how advice spells it. */
public interface Launcher {

  /**
   * The line to type.
   *
   * @param arguments the subcommand and its arguments, each option apart from its value
   */
  String command(List<String> arguments);

  /** Whether standard output contains only what the command prints. */
  default boolean canPipe() {
    return true;
  }

  /** Names this launcher in advice that says {@code latchkey}, as that of the library does. */
  default String namedIn(String advice) {
    return advice;
  }

  /** What a user must know before the command waits for a secret without a prompt. */
  default Optional<String> noteBeforeInput() {
    return Optional.empty();
  }

  /** Creates a launcher for a program that takes its arguments unchanged. */
  static Launcher of(String... program) {
    return arguments -> line(Stream.concat(Stream.of(program), arguments.stream()).toList());
  }

  /** The script or the jar that started this process. */
  static Launcher ofProcess() {
    String script = System.getProperty("latchkey-command.launcher");
    if (script != null) {
      return new Script(script, System.getProperty("latchkey-command.task-project"));
    }
    String jar = System.getProperty("java.class.path", "");
    return jar.endsWith(".jar") && !jar.contains(File.pathSeparator)
        ? of("java", "-jar", jar)
        : of("latchkey");
  }

  /** Words as a line for the shell of this machine. */
  static String line(List<String> words) {
    return words.stream()
        .map(File.separatorChar == '\\' ? Launcher::quotedForWindows : Shell::quote)
        .collect(joining(" "));
  }

  private static String quotedForWindows(String word) {
    return word.matches("[\\w.:/\\\\-]+") ? word : '"' + word.replace("\"", "\"\"") + '"';
  }
}
