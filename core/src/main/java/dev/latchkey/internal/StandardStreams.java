package dev.latchkey.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BooleanSupplier;

/**
 * Writes UTF-8 to files and pipes, and leaves a terminal its own encoding. Java would use the code
 * page of Windows, or ASCII in a container without a locale, and replace other characters with '?'.
 */
public final class StandardStreams {

  private StandardStreams() {}

  /** Standard output, for a result that an application prints. */
  public static PrintStream out() {
    return isRedirected("stdout") ? new PrintStream(System.out, true, UTF_8) : System.out;
  }

  public static PrintWriter outWriter() {
    return writer(System.out, "stdout");
  }

  public static PrintWriter errWriter() {
    return writer(System.err, "stderr");
  }

  @SuppressWarnings("DefaultCharset") // it is the encoding of the terminal
  private static PrintWriter writer(PrintStream stream, String name) {
    return isRedirected(name)
        ? new PrintWriter(stream, true, UTF_8)
        : new PrintWriter(stream, true);
  }

  private static boolean isRedirected(String name) {
    return isRedirected(name, System.getProperties(), () -> terminal().isPresent());
  }

  /** A redirected stream has the native encoding, as a terminal outside of Windows does. */
  static boolean isRedirected(String name, Properties system, BooleanSupplier hasTerminal) {
    return system.getProperty(name + ".encoding", "").equals(system.getProperty("native.encoding"))
        && !hasTerminal.getAsBoolean();
  }

  /** The terminal, if both standard input and standard output are connected to one. */
  public static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }
}
