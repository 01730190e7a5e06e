package dev.latchkey.maven;

import dev.latchkey.command.internal.ProjectLayout;
import dev.latchkey.command.internal.build.Build;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/**
 * Finds the applications among the modules that a call of Maven has selected.
 *
 * @param build the model around the module for which Maven calls the goal: the root, unless {@code
 *     -pl} omits it
 */
record Reactor(List<MavenProject> modules, ProjectLayout layout, Build build) {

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
        all.addAll(layout.applications(build.of(module)));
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

  /** Returns the directory of the only selected application. */
  Path onlyApplication() throws MojoFailureException {
    List<Path> applications = isConfiguredRoot() ? List.of(build.directory()) : applications();
    if (applications.size() > 1) {
      throw choiceNeeded("This goal runs for one application.", applications);
    }
    return applications.get(0);
  }

  /** An application that starts in the root reads the files there, as in {@code config}. */
  private boolean isConfiguredRoot() {
    Path root = build.directory();
    return modules.stream().anyMatch(it -> it.isExecutionRoot() && directory(it).equals(root))
        && layout.hasConfiguration(root)
        && !layout.hasConfiguration(root.resolve(Build.RESOURCES));
  }

  private static boolean isParent(MavenProject module) {
    return module.getPackaging().equals("pom");
  }

  private MojoFailureException choiceNeeded(String reason, List<Path> applications) {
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
