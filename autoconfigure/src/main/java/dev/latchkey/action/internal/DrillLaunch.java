package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.backup.internal.Drill;
import dev.latchkey.backup.internal.DrillDatabases;
import dev.latchkey.backup.internal.DrillVerdict;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.internal.Printable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/** The steps that the startup of a drill has in addition to those of {@link ActionLaunch}. */
record DrillLaunch(Drill drill, ActionProcess process) {

  /** Opens the file, before the application reads its configuration. */
  static DrillLaunch begin(
      Arguments arguments,
      ActionProcess process,
      BootstrapRegistry bootstrap,
      ConfigurableEnvironment environment) {
    try {
      Recovery file =
          Recovery.open(
              readable(Option.BACKUP_FILE, arguments), readable(Option.PRIVATE_KEY, arguments));
      return new DrillLaunch(Drill.begin(file, bootstrap, environment), process);
    } catch (IOException ex) {
      throw process.exit(
          Report.error(
              ExitCode.FAILED,
              "The backup file or its private key cannot be read: " + ex.getClass().getSimpleName(),
              "Copy both files again."));
    } catch (LatchkeyException ex) {
      throw process.exit(Report.of(ex, UnaryOperator.identity()));
    }
  }

  /** Does not repeat the value, which may be the private key itself. */
  private static Path readable(Option option, Arguments arguments) {
    File file = new File(arguments.get(option).orElseThrow());
    if (!file.canRead() || file.isDirectory()) {
      throw new LatchkeyException(
          option.flag() + " does not name a readable file",
          "Correct the path, which is relative to %s.".formatted(Path.of("").toAbsolutePath()));
    }
    return file.toPath();
  }

  void prepare(ConfigurableApplicationContext context) {
    List<String> replaced = drill.overrideVariables(context.getEnvironment());
    requireChosenDatabases(context);
    // not through the log, which the application may filter or send to a file
    replaced.forEach(it -> System.err.println(Printable.text(it)));
    drill.join(context);
    // annotations and imported secrets add properties later
    context.addBeanFactoryPostProcessor(beans -> requireChosenDatabases(context));
  }

  private void requireChosenDatabases(ConfigurableApplicationContext context) {
    LatchkeyException refusal = DrillDatabases.refusalIn(context.getEnvironment()).orElse(null);
    if (refusal != null) {
      throw process.exit(
          Report.error(ExitCode.INVALID, String.valueOf(refusal.getMessage()), refusal.action()));
    }
  }

  /** Exits with a verdict if the file is the cause of a failed startup. */
  void failed(Throwable failure) {
    Optional<DrillVerdict> verdict = drill.explain(failure);
    if (verdict.isPresent()) {
      throw process.exit(report(verdict.get()));
    }
  }

  /**
   * The usual fix of a failure can be a command, which an operator could run against production.
   */
  static Report withoutAdvice(Report failure) {
    return failure.body() instanceof Report.Refusal refusal
        ? Report.error(
            ExitCode.FAILED,
            refusal.error(),
            "The drill has checked nothing, so keep your other backup files. Check that the jar, its configuration and the copy of the database fit the backup file. Change nothing in production.")
        : failure;
  }

  static Report report(DrillVerdict verdict) {
    return new Report(
        verdict.passed() ? ExitCode.DONE : ExitCode.ATTENTION, verdict.text(), verdict);
  }
}
