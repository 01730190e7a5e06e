package dev.latchkey.test.internal.machine;

import dev.latchkey.test.internal.process.MissingSoftwareException;
import dev.latchkey.test.internal.process.Programs;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** What a test has to do differently on Windows. */
public final class Machine {

  public static final boolean IS_WINDOWS = File.separatorChar == '\\';

  private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|'([^']*+)'");
  private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|\\S)++");

  private Machine() {}

  /** On Windows, ends a test of something that Windows lacks. The build lists it as not run. */
  public static void requireUnix(String feature) {
    if (IS_WINDOWS) {
      throw new MissingSoftwareException(feature + ": run them on Linux or macOS", "Windows");
    }
  }

  /**
   * A POSIX shell. The shell of Git for Windows does not count, since it reads the quotes and paths
   * in its arguments differently than Java writes them.
   */
  public static ProcessBuilder sh(String... arguments) {
    requireUnix("a POSIX shell");
    ProcessBuilder shell = new ProcessBuilder("sh");
    shell.command().addAll(List.of(arguments));
    return shell;
  }

  /** Splits a printed command with {@code sh}, or on Windows at the spaces outside of quotes. */
  public static List<String> words(String command) throws IOException {
    if (!IS_WINDOWS) {
      return Programs.run(sh("-c", "printf '%s\\n' " + command)).lines().toList();
    }
    return WORD.matcher(command)
        .results()
        .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2").replace("\"\"", "\""))
        .toList();
  }

  /** A word in the quotes of this machine's shell. */
  public static String quoted(Object word) {
    return IS_WINDOWS ? "\"" + word + '"' : "'" + word + "'";
  }

  /** Printed text, with {@code \n} in place of this machine's line separator. */
  public static String text(Object printed) {
    return printed.toString().replace(System.lineSeparator(), "\n");
  }
}
