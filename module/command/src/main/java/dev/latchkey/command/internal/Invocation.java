package dev.latchkey.command.internal;

import dev.latchkey.vault.internal.shell.HomeDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The circumstances in which the command runs.
 *
 * @param variables the environment variables
 */
public record Invocation(Launcher launcher, Map<String, String> variables) {

  /** Runs a command and returns its exit code. */
  public int run(Class<?> command, PrintWriter out, PrintWriter err, String... arguments) {
    return new CommandLine(command, new Factory(this))
        .registerConverter(Path.class, HomeDirectory.of(variables)::expand)
        .setOut(out)
        .setErr(err)
        .setExecutionExceptionHandler(
            (ex, failed, parsed) -> {
              Failures.print(ex, err);
              return ex instanceof InvalidArgumentException
                  ? failed.getCommandSpec().exitCodeOnInvalidInput()
                  : failed.getCommandSpec().exitCodeOnExecutionException();
            })
        .execute(arguments);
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

  /** The factory is the one object of ours that picocli passes on to all subcommands. */
  private record Factory(Invocation invocation) implements CommandLine.IFactory {

    @Override
    public <K> K create(Class<K> type) throws Exception {
      return CommandLine.defaultFactory().create(type);
    }
  }
}
