package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Where a subcommand prints to, and reads secrets from. */
@Command
public final class Console {

  private static final String INPUT = "The standard input";

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  /** Prints a result or a user's text, unchanged. */
  public void print(String text) {
    PrintWriter out = Objects.requireNonNull(command).commandLine().getOut();
    out.print(text);
    out.flush();
  }

  /** Prints a line of a report, whose advice names the command as the user has started it. */
  public void line(String format, Object... arguments) {
    print(launcher().namedIn(format.formatted(arguments)) + System.lineSeparator());
  }

  /** Prints a line to standard error, so that it is not part of a result in a pipe. */
  public void note(String text) {
    PrintWriter err = Objects.requireNonNull(command).commandLine().getErr();
    err.println(launcher().namedIn(text));
    err.flush();
  }

  private Launcher launcher() {
    return Invocation.of(Objects.requireNonNull(command)).launcher();
  }

  /** Shows the steps of a long task on standard error, if that is a terminal. */
  public Progress progress() {
    PrintWriter err = Objects.requireNonNull(command).commandLine().getErr();
    return new Progress(err, Console::showsErrors, Clock.systemUTC());
  }

  /** Java's console is about input and output. Only a shell knows about standard error. */
  private static boolean showsErrors() {
    try {
      return new ProcessBuilder("sh", "-c", "test -t 2")
              .redirectError(Redirect.INHERIT)
              .start()
              .waitFor()
          == 0;
    } catch (IOException ex) {
      return Questions.terminal().isPresent(); // Windows has no such shell
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Reads one secret, as {@link #prompt(List)} does. */
  public String prompt(String name) {
    return prompt(List.of(name)).get(0);
  }

  /**
   * Reads secrets without showing them, from the terminal or else from standard input.
   *
   * @see SecretInput
   */
  public List<String> prompt(List<String> names) {
    List<String> values =
        Questions.terminal()
            .map(terminal -> SecretInput.typed(terminal, names))
            .orElseGet(() -> SecretInput.piped(input(), names.size()));
    for (int i = 0; i < names.size(); i++) {
      if (i >= values.size() || values.get(i).isEmpty()) {
        throw new LatchkeyException(
            "No value for " + names.get(i), "Type it at the prompt, or pass one line per value.");
      }
    }
    return values;
  }

  /** Reads all of standard input, which must be a pipe or a file. */
  public String piped() throws IOException {
    if (isTyped()) {
      throw new InvalidArgumentException(
          "Nothing is piped to standard input",
          "Put the command that prints the input, and `|`, before this command.");
    }
    return TextFiles.readEntries(standardInput(), INPUT);
  }

  private InputStream standardInput() {
    launcher().noteBeforeInput().ifPresent(this::note);
    return System.in;
  }

  /** Java has no console if only the input is a terminal. */
  private static boolean isTyped() throws InterruptedIOException {
    try {
      Process test =
          new ProcessBuilder("sh", "-c", "test -t 0").redirectInput(Redirect.INHERIT).start();
      return test.waitFor() == 0;
    } catch (IOException ex) {
      return false; // unknown on Windows
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private String input() {
    try {
      if (isTyped()) {
        throw new LatchkeyException(
            "Cannot prompt for a secret: the terminal would show it, since the output is"
                + " redirected",
            "Run the command without `>` and `|`, or pass the secret as standard input.");
      }
      return TextFiles.read(standardInput(), INPUT);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
