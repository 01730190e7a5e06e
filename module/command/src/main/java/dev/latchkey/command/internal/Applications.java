package dev.latchkey.command.internal;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.Directories;
import dev.latchkey.command.internal.scan.GitHistory;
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
 * guess. All goals make the same guess, and name the modules that they leave out.
 */
public record Applications(Build build, ProjectLayout layout) {

  private static final List<String> BUILDS =
      List.of("pom.xml", "settings.gradle", "settings.gradle.kts");

  /** Returns the directories of the applications in the whole build. */
  public List<Path> all() {
    return allWith(List.of());
  }

  /** Returns the applications in the whole build, and among the modules that Maven has found. */
  public List<Path> allWith(List<Path> modules) {
    return among(
        Stream.concat(
                build.allModules().stream().filter(Applications::hasSources),
                modules.stream().filter(it -> hasSources(it) || isConfigured(it)))
            .distinct()
            .toList());
  }

  /**
   * Returns the applications among some modules: those with a main class or a configuration. A
   * module that another of them uses must be a WAR, or have a main class and a plugin that packages
   * it.
   */
  public List<Path> among(List<Path> modules) {
    Set<Path> used = build.usedBy(modules);
    return modules.stream().filter(it -> isApplication(it, used.contains(it))).sorted().toList();
  }

  private boolean isApplication(Path directory, boolean isUsed) {
    Build module = build.of(directory);
    if (module.isWar()) {
      return layout.hasConfiguration(directory) || module.hasMainClass();
    }
    return isUsed
        ? module.isPackaged() && module.hasMainClass()
        : (layout.hasConfiguration(directory) && module.mayStart()) || module.hasMainClass();
  }

  /** Returns whether a module has a configuration. A parent's local files are none. */
  public boolean isConfigured(Path module) {
    return hasSources(module) ? layout.hasConfiguration(module) : hasSharedFiles(module);
  }

  /** Returns whether the project has files for an application that starts in its directory. */
  public boolean isConfiguredRoot() {
    return !layout.hasConfiguration(build.directory().resolve(Build.RESOURCES))
        && hasSharedFiles(build.directory());
  }

  /** A file that Git ignores belongs to one developer, and says nothing about the build. */
  private boolean hasSharedFiles(Path directory) {
    return layout
        .files(directory)
        .anyMatch(
            it ->
                !GitHistory.ignores(it).orElse(false)
                    || GitHistory.ignores(directory).orElse(false));
  }

  /** Returns the applications below the project, if it is only the root of their build. */
  List<Path> below() {
    Path root = build.directory();
    if (BUILDS.stream().map(root::resolve).noneMatch(Files::exists)
        || isConfigured(root)
        || (build.hasMainClass() && !build.runtimeModules().isEmpty())) {
      return List.of();
    }
    // a script of Gradle can compute its modules, so the model may not list them
    Stream<Path> found = Directories.forModules(root).filter(Applications::hasSources);
    List<Path> modules = found.sorted().toList();
    return modules.stream().anyMatch(layout::hasConfiguration) ? among(modules) : List.of();
  }

  private static boolean hasSources(Path module) {
    return Files.isDirectory(module.resolve("src/main"));
  }
}
