package dev.latchkey.command.internal;

import static dev.latchkey.command.internal.file.Directories.children;

import dev.latchkey.command.internal.file.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the configuration files in the directory of a module.
 *
 * @param names the names of configuration files, as in {@code spring.config.name}
 */
public record ProjectLayout(List<String> names) {

  private static final List<String> LOCATIONS =
      List.of("", "config", "src/main/resources", "src/main/resources/config");

  /** Whether Spring Boot would find a configuration file for the application in a directory. */
  public boolean hasConfiguration(Path directory) {
    return files(directory).findAny().isPresent();
  }

  /** Lists the configuration files that Spring Boot would find in a directory. */
  Stream<Path> files(Path directory) {
    return LOCATIONS.stream()
        .flatMap(each -> children(directory.resolve(each)))
        .filter(file -> isConfiguration(file.getName()))
        .map(File::toPath);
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
}
