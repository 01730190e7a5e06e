package dev.latchkey.command.internal;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.vault.internal.shell.HomeDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The circumstances in which the command runs.
 *
 * @param variables the environment variables
 * @param build the model of the build that several runs share, if they change no build file
 */
public record Invocation(Launcher launcher, Map<String, String> variables, @Nullable Build build) {

  public Invocation(Launcher launcher, Map<String, String> variables) {
    this(launcher, variables, null);
  }

  /** Runs a command and returns its exit code. */
  public int run(Class<?> command, PrintWriter out, PrintWriter err, String... arguments) {
    try {
      return execute(command, out, err, arguments);
    } catch (OutOfMemoryError | StackOverflowError ex) {
      Failures.print(ex, launcher, err);
      return CommandLine.ExitCode.SOFTWARE;
    }
  }

  private int execute(Class<?> command, PrintWriter out, PrintWriter err, String... arguments) {
    return model(command, arguments.length == 0 ? "" : arguments[0])
        .registerConverter(Path.class, HomeDirectory.of(variables)::expand)
        .setOut(out)
        .setErr(err)
        .setExecutionExceptionHandler(
            (ex, failed, parsed) -> {
              Failures.print(ex, launcher, err);
              return ex instanceof InvalidArgumentException
                  ? failed.getCommandSpec().exitCodeOnInvalidInput()
                  : failed.getCommandSpec().exitCodeOnExecutionException();
            })
        .execute(arguments);
  }

  /** Picocli is slow to read the annotations of all subcommands, and a run needs only its own. */
  private CommandLine model(Class<?> command, String subcommand) {
    Command root = command.getAnnotation(Command.class);
    for (Class<?> each : root == null ? new Class<?>[0] : root.subcommands()) {
      if (each.getAnnotation(Command.class).name().equals(subcommand)) {
        return new CommandLine(new Help(), new Factory(this))
            .setCommandName(root.name())
            .addSubcommand(each);
      }
    }
    return new CommandLine(command, new Factory(this));
  }

  /** Returns a parser that sets the options of an object, which can then ask this invocation. */
  CommandLine parser(Object options) {
    return new CommandLine(options, new Factory(this));
  }

  /** Returns the invocation of a running subcommand. */
  static Invocation of(CommandSpec command) {
    return ((Factory) command.root().commandLine().getFactory()).invocation;
  }

  /** The variables can contain secrets. */
  @Override
  public String toString() {
    return "Invocation";
  }

  /** The one option that a subcommand inherits from the root. */
  public static final class Help {
    @Option(
        names = {"-h", "--help"},
        usageHelp = true,
        scope = ScopeType.INHERIT,
        description = "Shows this help.")
    @SuppressWarnings("UnusedVariable") // picocli sets it, and shows the help
    private boolean help;
  }

  /** The factory is the one object of ours that picocli passes on to all subcommands. */
  private record Factory(Invocation invocation) implements CommandLine.IFactory {

    @Override
    public <K> K create(Class<K> type) throws Exception {
      return CommandLine.defaultFactory().create(type);
    }
  }
}
