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
 * @param current the module for which Maven calls the goal: the root, unless {@code -pl} omits it
 */
record Reactor(List<MavenProject> modules, ProjectLayout layout, Path current) {

  /**
   * Returns the directories of the selected applications. If the whole build has no application,
   * returns the current module, for which the command either runs or says what is wrong.
   *
   * @throws MojoFailureException if the selection omits all applications of the build
   */
  List<Path> applications() throws MojoFailureException {
    Build build = Build.in(current);
    List<Path> selected = modules.stream().map(Reactor::directory).toList();
    Set<Path> judged = new HashSet<>();
    Set<Path> all = new TreeSet<>();
    for (Path module : selected) {
      // Maven can know a module that no POM names literally
      if (judged.add(module)) {
        judged.addAll(build.of(module).allModules());
        all.addAll(layout.applications(build.of(module)));
      }
    }
    if (all.isEmpty()) {
      return List.of(current);
    }
    List<Path> applications = all.stream().filter(selected::contains).toList();
    if (applications.isEmpty()) {
      throw choiceNeeded("None of the selected modules is an application.", List.copyOf(all));
    }
    return applications;
  }

  /**
   * Returns the directory of the only selected application. Among several applications, a root with
   * a configuration of its own is chosen, as by the command in that directory.
   */
  Path onlyApplication() throws MojoFailureException {
    List<Path> applications = applications();
    if (applications.size() == 1) {
      return applications.get(0);
    }
    if (layout.hasConfiguration(current) && modules.stream().anyMatch(this::isCurrentRoot)) {
      return current;
    }
    throw choiceNeeded("This goal runs for one application.", applications);
  }

  private boolean isCurrentRoot(MavenProject module) {
    return module.isExecutionRoot() && directory(module).equals(current);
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
