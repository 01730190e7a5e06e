package dev.latchkey.command.internal;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges which modules of a build are applications. {@link ModuleSetup} says whether an application
 * uses Latchkey.
 *
 * <p>A library often keeps a main class and a configuration from its generator, so the result is a
 * guess. {@link #all()} takes such a module for a library, since a wrong application would fail a
 * check. The methods for {@code init} and {@code migrate} never omit a module with a main class.
 */
public record Applications(Build build, ProjectLayout layout) {

  private static final List<String> BUILDS =
      List.of("pom.xml", "settings.gradle", "settings.gradle.kts");

  /**
   * Returns the directories of the applications in the whole build: the modules with a main class
   * or a configuration. A module that others use needs a main class and a plugin that packages it.
   */
  public List<Path> all() {
    List<Path> modules = build.allModules().stream().filter(Applications::hasSources).toList();
    Set<Path> used = build.usedBy(modules);
    return modules.stream()
        .filter(
            it -> used.contains(it) ? build.of(it).isPackaged() && hasMainClass(it) : mayStart(it))
        .sorted()
        .toList();
  }

  /** Returns the applications among some modules, which include each module with a main class. */
  public List<Path> among(List<Path> modules) {
    List<Path> candidates =
        modules.stream().filter(it -> layout.hasConfiguration(it) || hasMainClass(it)).toList();
    List<Path> libraries = librariesAmong(candidates);
    return candidates.stream().filter(it -> !libraries.contains(it)).toList();
  }

  /** Returns the modules that have no main class, and that another of these modules uses. */
  public List<Path> librariesAmong(List<Path> modules) {
    Set<Path> used = build.usedBy(modules);
    return modules.stream().filter(it -> used.contains(it) && !hasMainClass(it)).toList();
  }

  /**
   * Returns the libraries whose configuration belongs to applications. If the modules include no
   * application, there is none.
   *
   * @param modules those that are not parents, since a configured root is never a library
   */
  public List<Path> configuredLibrariesAmong(List<Path> modules) {
    List<Path> applications = among(modules).stream().filter(this::mayStart).toList();
    return modules.stream()
        .filter(it -> !applications.isEmpty() && !applications.contains(it))
        .filter(layout::hasConfiguration)
        .toList();
  }

  /** Returns whether the project has a main class, and uses one of some libraries. */
  public boolean startsWithAny(List<Path> libraries) {
    return libraries.stream().anyMatch(it -> build.modules().contains(it)) && build.hasMainClass();
  }

  /** Returns whether the project has files for an application that starts in its directory. */
  public boolean isConfiguredRoot() {
    return layout.hasConfiguration(build.directory())
        && !layout.hasConfiguration(build.directory().resolve(Build.RESOURCES));
  }

  /** Returns the applications below the project, if it is only the root of their build. */
  List<Path> below() {
    Path root = build.directory();
    if (layout.hasConfiguration(root)
        || BUILDS.stream().map(root::resolve).noneMatch(Files::exists)
        || (build.hasMainClass() && !build.runtimeModules().isEmpty())) {
      return List.of();
    }
    // a script of Gradle can compute its modules, so the model may not list them
    Stream<Path> found = Directories.forModules(root).filter(Applications::hasSources);
    List<Path> modules = found.sorted().toList();
    return modules.stream().anyMatch(layout::hasConfiguration) ? among(modules) : List.of();
  }

  private boolean mayStart(Path module) {
    return (layout.hasConfiguration(module) && build.of(module).mayStart()) || hasMainClass(module);
  }

  private boolean hasMainClass(Path module) {
    return build.of(module).hasMainClass();
  }

  private static boolean hasSources(Path module) {
    return Files.isDirectory(module.resolve("src/main"));
  }
}
