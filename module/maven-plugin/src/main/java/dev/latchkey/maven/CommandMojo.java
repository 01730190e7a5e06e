package dev.latchkey.maven;

import dev.latchkey.command.LatchkeyCommand;
import java.io.File;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/** Runs one subcommand of {@code latchkey} for the project. */
abstract class CommandMojo extends AbstractMojo {

  private final String name;

  /** Further arguments of the command, separated by spaces. */
  @Parameter(property = "args")
  private @Nullable String args;

  @Parameter(defaultValue = "${basedir}", readonly = true)
  private @Nullable File directory;

  CommandMojo(String name) {
    this.name = name;
  }

  /** What the configuration of the goal adds to the arguments. */
  List<String> options() {
    return List.of();
  }

  /** The option with the class path of modules, whose metadata describes properties. */
  static List<String> classPath(List<MavenProject> modules) {
    Set<String> entries = new LinkedHashSet<>();
    for (MavenProject module : modules) {
      entries.add(module.getBuild().getOutputDirectory());
      module.getArtifacts().forEach(each -> entries.add(String.valueOf(each.getFile())));
    }
    return List.of("--class-path", String.join(File.pathSeparator, entries));
  }

  @Override
  public void execute() throws MojoFailureException {
    List<String> arguments = new ArrayList<>(List.of(name));
    arguments.addAll(options());
    if (args != null) {
      arguments.addAll(List.of(args.strip().split("\\s+")));
    }
    arguments.addAll(List.of("--project", String.valueOf(directory)));
    int code =
        LatchkeyCommand.run(
            new PrintWriter(System.out, true),
            new PrintWriter(System.err, true),
            arguments.toArray(String[]::new));
    if (code != 0) {
      throw new MojoFailureException("latchkey %s ended with exit code %s".formatted(name, code));
    }
  }
}
