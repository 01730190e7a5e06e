package dev.latchkey.command;

import dev.latchkey.command.audit.AuditCommand;
import dev.latchkey.command.encryptcolumn.internal.EncryptColumnCommand;
import dev.latchkey.command.init.internal.InitCommand;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.build.Version;
import dev.latchkey.command.migrate.MigrateCommand;
import dev.latchkey.internal.StandardStreams;
import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Prints policies, checks servers, and moves secrets, for the application in a directory.
 *
 * @since 0.1
 */
@Command(
    name = "latchkey",
    description = "Prints policies, checks servers, and moves secrets.",
    versionProvider = Version.class,
    synopsisSubcommandLabel = "COMMAND",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "0:done",
      "1:failed, or found a problem that needs attention",
      "2:invalid arguments"
    },
    subcommands = {
      InitCommand.class,
      PolicyCommand.class,
      CheckCommand.class,
      StatusCommand.class,
      DatabaseCommand.class,
      SecretCommand.class,
      BackupCommand.class,
      EncryptColumnCommand.class,
      AuditCommand.class,
      MigrateCommand.class
    })
public final class LatchkeyCommand {

  @Mixin private final Invocation.Help help = new Invocation.Help();

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Shows the version.")
  private boolean version;

  private LatchkeyCommand() {}

  public static void main(String... arguments) {
    // the runnable jar logs nothing, and SLF4J would warn of that
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    PrintWriter out = StandardStreams.outWriter();
    PrintWriter err = StandardStreams.errWriter();
    System.exit(
        new Invocation(Launcher.ofProcess(), System.getenv())
            .run(LatchkeyCommand.class, out, err, arguments));
  }

  /** Runs the command and returns its exit code. */
  public static int run(PrintWriter out, PrintWriter err, String... arguments) {
    return new Invocation(Launcher.of("latchkey"), System.getenv())
        .run(LatchkeyCommand.class, out, err, arguments);
  }

  @Command(
      description = "Prints a completion script for bash and zsh: source <(latchkey completion)")
  void completion(@Mixin Console console) {
    console.print(AutoComplete.bash("latchkey", new CommandLine(this)));
  }
}
