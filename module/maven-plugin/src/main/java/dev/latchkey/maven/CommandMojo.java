package dev.latchkey.maven;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.ProjectLayout;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.internal.StandardStreams;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/** Runs one subcommand of {@code latchkey} for the project. */
abstract class CommandMojo extends AbstractMojo {

  private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

  private final String name;

  /** Further arguments of the command, separated by spaces. Quotes keep spaces in one. */
  @Parameter(property = "args")
  private @Nullable String args;

  @Parameter(defaultValue = "${basedir}", readonly = true)
  private @Nullable File directory;

  @Parameter(defaultValue = "${reactorProjects}", readonly = true)
  private List<MavenProject> reactor = List.of();

  @Parameter(defaultValue = "${mojoExecution}", readonly = true)
  private @Nullable MojoExecution execution;

  CommandMojo(String name) {
    this.name = name;
  }

  /** What the configuration of the goal adds to the arguments. */
  List<String> options() {
    return List.of();
  }

  /** Returns what the goal adds to the arguments for the application in a directory. */
  List<String> options(Path project) throws MojoFailureException {
    return options();
  }

  /** Returns whether one call covers all applications of a build, instead of needing a choice. */
  boolean coversEachApplication() {
    return false;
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
    List<String> given =
        ARGUMENT
            .matcher(args == null ? "" : args)
            .results()
            .map(each -> each.group(each.group(3) != null ? 3 : each.group(1) != null ? 1 : 2))
            .toList();
    Path project = Path.of(String.valueOf(directory));
    Optional<String> named = value("--project", given);
    if (reactor.size() > 1 && isCalledOnce()) {
      if (named.isEmpty() && !given.contains("--help") && !given.contains("-h")) {
        runForApplications(new Reactor(reactor, layout(given), Build.in(project)), given);
        return;
      }
    } else if (!name.equals("audit") && reactor.size() > 1 && !isApplication(project, given)) {
      // audit runs once, for all modules
      getLog().info("Skipped: the module has no configuration of an application");
      return;
    }
    requireSuccess(run(named.map(Path::of).orElse(project), null, given));
  }

  /** On the command line, Maven calls a goal that needs no project for the first module only. */
  private boolean isCalledOnce() {
    return execution != null
        && execution.getSource() == MojoExecution.Source.CLI
        && !execution.getMojoDescriptor().isProjectRequired();
  }

  private void runForApplications(Reactor modules, List<String> given) throws MojoFailureException {
    List<Path> applications =
        coversEachApplication() ? modules.applications() : List.of(modules.onlyApplication());
    if (applications.size() == 1) {
      requireSuccess(run(applications.get(0), modules.build(), given));
      return;
    }
    List<Path> failed = new ArrayList<>();
    for (Path each : applications) {
      PrintWriter out = StandardStreams.outWriter(); // mvn -q hides Maven's log
      out.printf("%nModule %s%n", modules.names(List.of(each))).flush();
      if (run(each, modules.build(), given) != 0) {
        failed.add(each);
      }
    }
    if (!failed.isEmpty()) {
      throw new MojoFailureException(
          "latchkey %s failed for %s".formatted(name, modules.names(failed)));
    }
  }

  private int run(Path project, @Nullable Build build, List<String> given)
      throws MojoFailureException {
    List<String> arguments = new ArrayList<>(List.of(name));
    arguments.addAll(options(project));
    arguments.addAll(given);
    if (value("--project", given).isEmpty()) {
      arguments.addAll(List.of("--project", project.toString()));
    }
    Invocation invocation = new Invocation(MavenLauncher.ofProcess(), System.getenv(), build);
    return new CommandThreads()
        .run(
            () ->
                invocation.run(
                    LatchkeyCommand.class,
                    StandardStreams.outWriter(),
                    StandardStreams.errWriter(),
                    arguments.toArray(String[]::new)));
  }

  private void requireSuccess(int code) throws MojoFailureException {
    if (code != 0) {
      throw new MojoFailureException("latchkey %s ended with exit code %s".formatted(name, code));
    }
  }

  private static ProjectLayout layout(List<String> given) {
    String names = value("--config-name", given).orElse("application");
    return new ProjectLayout(List.of(names.split(",", -1)));
  }

  /** If no module has a configuration, none is skipped, so that the command says what is wrong. */
  private boolean isApplication(Path project, List<String> given) {
    ProjectLayout layout = layout(given);
    List<Path> configured =
        reactor.stream()
            .map(each -> each.getBasedir().toPath())
            .filter(layout::hasConfiguration)
            .toList();
    return configured.isEmpty()
        || (layout.hasConfiguration(project)
            && configured.stream().noneMatch(each -> isPartOf(each, project)));
  }

  /** Whether the run for an application also covers another module. */
  boolean isPartOf(Path application, Path module) {
    return false;
  }

  private static Optional<String> value(String option, List<String> arguments) {
    int index = arguments.indexOf(option);
    return index >= 0
        ? arguments.stream().skip(index + 1L).findFirst()
        : arguments.stream()
            .filter(each -> each.startsWith(option + "="))
            .map(each -> each.substring(option.length() + 1))
            .findFirst();
  }
}
