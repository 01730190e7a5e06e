package dev.latchkey.command.internal;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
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

  private static final int MAX_DEPTH = 4;

  /** Whether Spring Boot would find a configuration file for the application in a directory. */
  public boolean hasConfiguration(Path directory) {
    return LOCATIONS.stream()
        .flatMap(each -> children(directory.resolve(each)))
        .map(File::getName)
        .filter(file -> file.matches(".*\\.(?:properties|ya?ml)"))
        .anyMatch(
            file ->
                names.stream()
                    .anyMatch(it -> file.startsWith(it + ".") || file.startsWith(it + "-")));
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
        : below(root, MAX_DEPTH)
            .filter(each -> Files.isDirectory(each.resolve("src/main")) && hasConfiguration(each))
            .map(each -> root.relativize(each).toString().replace('\\', '/'))
            .sorted()
            .toList();
  }

  private static Stream<Path> below(Path directory, int depth) {
    return depth == 0
        ? Stream.empty()
        : children(directory)
            .filter(File::isDirectory)
            .filter(each -> !each.getName().matches("\\..*|src|target|build|node_modules"))
            .map(File::toPath)
            .flatMap(each -> Stream.concat(Stream.of(each), below(each, depth - 1)));
  }

  private static Stream<File> children(Path directory) {
    return Stream.of(Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]));
  }
}
