package dev.latchkey.command.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.internal.Shell;
import java.io.File;
import java.util.List;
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

  /** Creates a launcher for a program that takes its arguments unchanged. */
  static Launcher of(String... program) {
    return arguments -> line(Stream.concat(Stream.of(program), arguments.stream()).toList());
  }

  /** The script or the jar that started this process. */
  static Launcher ofProcess() {
    String script = System.getProperty("latchkey-command.launcher");
    if (script != null) {
      // PowerShell takes a line that begins with quotes for a text
      boolean isQuoted = File.separatorChar == '\\' && !quotedForWindows(script).equals(script);
      return isQuoted ? of("cmd", "/c", "call", script) : of(script);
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
