package dev.latchkey.maven;

import dev.latchkey.command.internal.Applications;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.ModuleSetup;
import dev.latchkey.command.internal.ProjectLayout;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.internal.StandardStreams;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Applies the rules of {@link Applications} to the modules that a call of Maven has selected.
 *
 * @param build the model around the module for which Maven calls the goal: the root, unless {@code
 *     -pl} omits it
 * @param arguments what the user passes to the command
 */
record Reactor(
    List<MavenProject> modules, ProjectLayout layout, Build build, List<String> arguments) {

  /**
   * Returns the directories of the selected applications. If the whole build has no application,
   * returns the current module, for which the command either runs or says what is wrong.
   *
   * @throws MojoFailureException if the selection omits all applications of the build
   */
  List<Path> applications() throws MojoFailureException {
    Set<Path> selected = new HashSet<>();
    Set<Path> judged = new HashSet<>();
    Set<Path> all = new TreeSet<>();
    for (MavenProject each : modules) {
      Path module = directory(each);
      selected.add(module);
      // Maven can know a module that no POM names literally
      if (judged.add(module)) {
        judged.addAll(build.of(module).allModules());
        all.addAll(new Applications(build.of(module), layout).all());
      }
    }
    // A parent often keeps the sources that it was generated with, which no jar contains.
    modules.stream().filter(Reactor::isParent).map(Reactor::directory).forEach(all::remove);
    if (all.isEmpty() || isConfiguredRoot()) {
      all.add(build.directory());
    }
    List<Path> applications = all.stream().filter(selected::contains).toList();
    if (applications.isEmpty()) {
      throw choiceNeeded("None of the selected modules is an application.", List.copyOf(all));
    }
    return applications;
  }

  /**
   * Returns the selected modules whose configuration belongs to applications. If no application is
   * selected, the user has asked for these modules themselves, and there is none.
   */
  List<Path> configuredLibraries() {
    List<Path> selected = withoutParents();
    List<Path> applications = judge().allWith(selected);
    return selected.stream().noneMatch(applications::contains)
        ? List.of()
        : selected.stream()
            .filter(it -> !applications.contains(it) && judge().isConfigured(it))
            .toList();
  }

  /** Names the selected modules that have a main class, but are not among the applications. */
  void printStartableBeside(List<Path> applications, String purpose, PrintWriter out) {
    for (Path each : withoutParents()) {
      if (!applications.contains(each) && build.of(each).hasMainClass()) {
        out.printf(
                "Skipped %1$s: it has a main class, but was taken for a library, since another module uses it. To %2$s, add \"--project %1$s\" to -Dargs.%n",
                names(List.of(each)), purpose)
            .flush();
      }
    }
  }

  /**
   * Names the current module as a library.
   *
   * @param consequence a sentence about what serves the library instead
   */
  void printLibrary(String consequence) {
    String name = names(List.of(current()));
    String hint =
        build.hasMainClass()
            ? " If it is an application too, select it with \"-pl %s\".".formatted(name)
            : "";
    StandardStreams.outWriter()
        .printf("Skipped %s: it is a library. %s%s%n", name, consequence, hint)
        .flush();
  }

  /** An application that starts in the root reads the files there, as in {@code config}. */
  boolean isConfiguredRoot() {
    return modules.stream().anyMatch(it -> it.isExecutionRoot() && directory(it).equals(current()))
        && judge().isConfiguredRoot();
  }

  /** Returns whether a module lacks a store, which the files in the root may name. */
  boolean takesStoreFromRoot(Path module) {
    return isConfiguredRoot() && !module.equals(current()) && setup(module).lacksStore();
  }

  Applications judge() {
    return new Applications(build, layout);
  }

  /** Returns the module for which Maven calls the goal. */
  Path current() {
    return build.directory();
  }

  List<Path> withoutParents() {
    return modules.stream().filter(it -> !isParent(it)).map(Reactor::directory).toList();
  }

  List<Path> configured() {
    return modules.stream().map(Reactor::directory).filter(judge()::isConfigured).toList();
  }

  ModuleSetup setup(Path module) {
    return ModuleSetup.of(
        new Invocation(MavenLauncher.ofProcess(), System.getenv(), build),
        Stream.concat(Stream.of("--project", module.toString()), arguments.stream()).toList());
  }

  void printSkipped(List<Path> skipped, PrintWriter out) {
    for (Path each : skipped) {
      out.printf(
              "Skipped %s: it has no store, no reference and no property of Latchkey.%n",
              names(List.of(each)))
          .flush();
    }
  }

  private static boolean isParent(MavenProject module) {
    return module.getPackaging().equals("pom");
  }

  MojoFailureException choiceNeeded(String reason, List<Path> applications) {
    return new MojoFailureException(
        "%s The build has these applications: %s. Select one with \"-pl %3$s\" and without -am, or add \"--project %3$s\" to -Dargs."
            .formatted(reason, names(applications), names(applications.subList(0, 1))));
  }

  /** Names modules by their paths from the working directory. */
  String names(List<Path> directories) {
    Path here = Path.of("").toAbsolutePath();
    return directories.stream()
        .map(each -> each.startsWith(here) ? here.relativize(each) : each)
        .map(each -> each.toString().isEmpty() ? "." : each.toString())
        .collect(Collectors.joining(", "));
  }

  static Path directory(MavenProject module) {
    return module.getBasedir().toPath().toAbsolutePath().normalize();
  }
}
