package dev.latchkey.command.internal;

import static dev.latchkey.command.internal.file.Directories.children;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.Directories;
import dev.latchkey.command.internal.file.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the directories of a build that contain an application.
 *
 * @param names the names of configuration files, as in {@code spring.config.name}
 */
public record ProjectLayout(List<String> names) {

  private static final List<String> LOCATIONS =
      List.of("", "config", "src/main/resources", "src/main/resources/config");

  private static final List<String> BUILDS =
      List.of("pom.xml", "settings.gradle", "settings.gradle.kts");

  /**
   * Returns the directories of the applications in a whole build: the modules with a main class or
   * a configuration. A library often keeps both from its generator, so a module that others use
   * needs a main class and an executable jar.
   */
  public List<Path> applications(Build build) {
    List<Path> modules =
        build.allModules().stream()
            .filter(it -> Files.isDirectory(it.resolve("src/main")))
            .toList();
    Set<Path> used = build.usedBy(modules);
    return modules.stream()
        .map(build::of)
        .filter(
            each ->
                used.contains(each.directory())
                    ? !each.isPlainJar() && each.hasMainClass()
                    : (hasConfiguration(each.directory()) && each.mayStart())
                        || each.hasMainClass())
        .map(Build::directory)
        .sorted()
        .toList();
  }

  /** Whether Spring Boot would find a configuration file for the application in a directory. */
  public boolean hasConfiguration(Path directory) {
    return LOCATIONS.stream()
        .flatMap(each -> children(directory.resolve(each)))
        .map(File::getName)
        .anyMatch(this::isConfiguration);
  }

  /** Whether a file has the name of the main configuration file, or of that of a profile. */
  public boolean isConfiguration(String file) {
    return file.matches(".*\\.(?:properties|ya?ml)")
        && names.stream().anyMatch(it -> file.startsWith(it + ".") || file.startsWith(it + "-"));
  }

  /** The profiles that have a file, or a document in the main file. */
  public List<String> profiles(Path directory) {
    return LOCATIONS.stream()
        .flatMap(each -> children(directory.resolve(each)))
        .flatMap(file -> names.stream().flatMap(name -> profiles(file, name)))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> profiles(File file, String name) {
    Matcher parts =
        Pattern.compile(Pattern.quote(name) + "(?:-(.+))?\\.(?:properties|ya?ml)")
            .matcher(file.getName());
    if (!parts.matches()) {
      return Stream.empty();
    }
    try {
      return parts.group(1) != null
          ? Stream.of(parts.group(1))
          : TextFile.read(file.toPath(), file.getName()).settings().stream()
              .filter(each -> each.name().matches("(?i)spring\\.config\\.activate\\.on-?profile.*"))
              .flatMap(each -> Stream.of(each.value().split("[\\s,!&|()]+", -1)))
              .filter(each -> !each.isEmpty());
    } catch (IOException | RuntimeException ex) {
      return Stream.empty(); // reading the configuration reports a file that matters
    }
  }

  /** Whether a directory has files with properties, but none that Spring Boot would find. */
  boolean hasOnlyOtherNames(Path directory) {
    return !hasConfiguration(directory)
        && LOCATIONS.stream()
            .flatMap(each -> children(directory.resolve(each)))
            .anyMatch(
                file ->
                    file.getName().matches("(?!gradle\\.|.*compose\\.).*\\.(?:properties|ya?ml)"));
  }

  /** The modules with a configuration, if the directory is the root of a build and has none. */
  List<String> applicationsBelow(Path root) {
    return hasConfiguration(root) || BUILDS.stream().map(root::resolve).noneMatch(Files::exists)
        ? List.of()
        : Directories.forModules(root)
            .filter(each -> Files.isDirectory(each.resolve("src/main")) && hasConfiguration(each))
            .map(each -> root.relativize(each).toString().replace('\\', '/'))
            .sorted()
            .toList();
  }
}
