package dev.latchkey.maven;

import static java.util.Objects.requireNonNull;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.ProjectLayout;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.internal.StandardStreams;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.codehaus.plexus.util.cli.CommandLineUtils;
import org.eclipse.aether.SessionData;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.graph.DependencyNode;
import org.jspecify.annotations.Nullable;

/** Runs one subcommand of {@code latchkey} for the project. */
abstract class CommandMojo extends AbstractMojo {

  private static final String GROUP = "dev.latchkey";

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

  @Parameter(defaultValue = "${session}", readonly = true)
  private @Nullable MavenSession session;

  @Inject private @Nullable ProjectDependenciesResolver resolver;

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
    List<String> given = split(args == null ? "" : args);
    Path project = Path.of(String.valueOf(directory));
    Optional<String> named = value("--project", given);
    Reactor modules = new Reactor(reactor, layout(given), Build.in(project), given);
    if (reactor.size() > 1 && isCalledOnce()) {
      if (named.isEmpty() && !given.contains("--help") && !given.contains("-h")) {
        runForApplications(modules);
        return;
      }
    } else if (!name.equals("audit") && reactor.size() > 1 && !isServed(modules)) {
      // audit runs once, for all modules
      getLog().info("Skipped: the module has no configuration of an application");
      return;
    }
    requireSuccess(run(named.map(Path::of).orElse(project), null, given));
  }

  /** One model judges all modules of a call, since each new model would read all POMs again. */
  private boolean isServed(Reactor modules) {
    if (session == null || !isOnCommandLine()) {
      return serves(modules);
    }
    SessionData data = session.getRepositorySession().getData();
    Object key = List.of(Build.class, name); // modules can have different class loaders
    data.set(key, null, modules.build());
    Build model = (Build) data.get(key);
    synchronized (model) {
      return serves(
          new Reactor(reactor, modules.layout(), model.of(modules.current()), modules.arguments()));
    }
  }

  /** In a POM, the arguments can be on several lines. */
  static List<String> split(String arguments) throws MojoFailureException {
    try {
      return List.of(CommandLineUtils.translateCommandline(arguments.replaceAll("\\s", " ")));
    } catch (Exception ex) { // its message quotes the arguments
      throw new MojoFailureException(
          "A quote in -Dargs is not closed. Put an argument with an apostrophe between double quotes.");
    }
  }

  /** On the command line, Maven calls a goal that needs no project for the first module only. */
  private boolean isCalledOnce() {
    return isOnCommandLine() && !requireNonNull(execution).getMojoDescriptor().isProjectRequired();
  }

  boolean isOnCommandLine() {
    return execution != null && execution.getSource() == MojoExecution.Source.CLI;
  }

  /**
   * Runs the command for the only application that may use Latchkey. A new application has only the
   * dependency, and its first secret must not go to the store of another one.
   */
  void runForApplications(Reactor modules) throws MojoFailureException {
    List<Path> all =
        modules.isConfiguredRoot() ? List.of(modules.current()) : modules.applications();
    List<Path> skipped = new ArrayList<>();
    for (Path each : all) {
      if (all.size() > 1 && modules.setup(each).ignoresLatchkey() && !hasLatchkey(modules, each)) {
        skipped.add(each);
      }
    }
    List<Path> left = all.stream().filter(it -> !skipped.contains(it)).toList();
    if (left.size() != 1) {
      throw modules.choiceNeeded(
          "This goal runs for one application.", left.isEmpty() ? all : left);
    }
    modules.printSkipped(skipped, StandardStreams.errWriter());
    if (!modules.isConfiguredRoot()) {
      modules.printStartableBeside(all, "run the goal for it", StandardStreams.errWriter());
    }
    requireSuccess(run(left.get(0), modules.build(), modules.arguments()));
  }

  /** The POMs show inactive profiles, and Maven knows what a library from a repository brings. */
  private boolean hasLatchkey(Reactor modules, Path module) throws MojoFailureException {
    try {
      return modules.build().of(module).hasInAnyScope(GROUP)
          || libraries(module).anyMatch(it -> it.getGroupId().equals(GROUP));
    } catch (IOException ex) {
      throw new MojoFailureException(ex.getMessage(), ex);
    }
  }

  boolean isOtherModule(Path module) {
    return reactor.size() > 1
        && !module.toFile().equals(directory)
        && reactor.stream().map(Reactor::directory).anyMatch(module::equals);
  }

  /** Returns the runtime dependencies of a selected module, and downloads no jar. */
  Stream<Artifact> libraries(Path directory) throws MojoFailureException {
    for (MavenProject module : reactor) {
      if (session != null && resolver != null && Reactor.directory(module).equals(directory)) {
        try {
          return below(
              resolver
                  .resolve(
                      new DefaultDependencyResolutionRequest(module, session.getRepositorySession())
                          .setResolutionFilter((node, parents) -> false))
                  .getDependencyGraph());
        } catch (DependencyResolutionException ex) {
          throw new MojoFailureException(ex.getMessage(), ex);
        }
      }
    }
    return Stream.empty();
  }

  private static Stream<Artifact> below(DependencyNode node) {
    return node.getChildren().stream()
        .filter(each -> each.getDependency().getScope().matches("compile|runtime"))
        .flatMap(each -> Stream.concat(Stream.of(each.getArtifact()), below(each)));
  }

  int run(Path project, @Nullable Build build, List<String> given) throws MojoFailureException {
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
  boolean serves(Reactor modules) {
    return modules.judge().isConfigured(modules.current()) || modules.configured().isEmpty();
  }

  /** Finds some modules only once, although Maven calls the goal for each module. */
  @SuppressWarnings("unchecked")
  List<Path> once(Supplier<List<Path>> modules) {
    if (session == null) {
      return modules.get();
    }
    SessionData data = session.getRepositorySession().getData();
    String key = GROUP + " " + name + " " + args;
    if (data.get(key) == null) {
      data.set(key, modules.get());
    }
    return (List<Path>) data.get(key);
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
