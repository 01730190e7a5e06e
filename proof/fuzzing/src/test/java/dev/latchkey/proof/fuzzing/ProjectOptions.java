package dev.latchkey.proof.fuzzing;

import static java.util.Objects.requireNonNull;

import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.Project;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only parses {@code --project}, since picocli has to create a {@link Project}. */
@Command(name = "migrate")
final class ProjectOptions implements Runnable {

  @Mixin private final Project project = new Project();

  @Spec private @Nullable CommandSpec command;

  /** The project in a directory, for a user without environment variables. */
  static Project of(Path directory) {
    Capture out = new Capture();
    new Invocation(Launcher.of("latchkey"), Map.of())
        .run(ProjectOptions.class, out, out, "--project", directory.toString());
    return requireNonNull(out.project, "project");
  }

  @Override
  public void run() {
    ((Capture) requireNonNull(command).commandLine().getOut()).project = project;
  }

  /** An invocation creates the command itself, and shares only its output with the caller. */
  private static final class Capture extends PrintWriter {

    private @Nullable Project project;

    private Capture() {
      super(Writer.nullWriter());
    }
  }
}
