package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Activation;
import dev.latchkey.command.internal.ImportedProfiles;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.Selection;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.scan.GitHistory;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;

/**
 * The imported files of which each machine has its own: a {@code .env} file, or one that Git
 * ignores. Their values say nothing about a server, and Git could not restore them.
 *
 * @param names their paths, relative to the application
 */
record LocalFiles(Path directory, Set<String> names) {

  static final String ADVICE =
      "each machine has its own file, so keep this one; to move a server's values, add --env-file"
          + " with that server's variables, and its profile";

  static LocalFiles in(Project project, List<ConfigurationFile> configuration) {
    Path directory = project.directory();
    Set<String> names = new HashSet<>();
    for (ConfigurationFile importer : configuration) {
      for (Setting setting : importer.settings()) {
        for (ImportLocation each : ImportLocation.in(setting, importer.file().name()).toList()) {
          boolean isNeeded =
              !each.isOptional()
                  || (isForADeployment(importer.activation(setting), project)
                      && !isForDevelopment(each.resolvedIn(project), configuration));
          Stream.concat(each.paths(), each.resolvedIn(project).paths())
              .distinct()
              .filter(file -> isDotenv(file) || isPrivate(directory, file, isNeeded))
              .forEach(names::add);
        }
      }
    }
    return new LocalFiles(directory, names);
  }

  /** Whether only a profile has the import. A development profile counts only if it is selected. */
  private static boolean isForADeployment(Activation importer, Project project) {
    List<Selection> selections = importer.selections(new ImportedProfiles(project));
    return !selections.contains(Selection.DEFAULT)
        && (!selections.stream().allMatch(Selection::isForDevelopment)
            || importer.holdsIn(project.environment()));
  }

  /** The file of a development profile is not deployed, whichever profile imports it. */
  private static boolean isForDevelopment(
      ImportLocation location, List<ConfigurationFile> configuration) {
    return configuration.stream()
        .filter(it -> it.profile() != null && ProcessKind.DEVELOPER_PROFILES.contains(it.profile()))
        .anyMatch(it -> location.paths().anyMatch(it.file().name()::equals));
  }

  private static boolean isDotenv(String file) {
    String withDefaults = file.replaceAll("\\$\\{[\\w.-]+:?|}", "");
    return FileKind.of(withDefaults.replaceFirst(ImportLocation.EXTENSION + "$", ""))
        == FileKind.VARIABLES;
  }

  /** A resource that the jar needs, to start or for a profile, has the values that are deployed. */
  private static boolean isPrivate(Path directory, String file, boolean isNeeded) {
    if (file.startsWith(ImportLocation.RESOURCES) && isNeeded) {
      return false;
    }
    try {
      return GitHistory.ignores(directory.resolve(file)).orElse(false)
          && !GitHistory.ignores(directory).orElse(false);
    } catch (InvalidPathException ex) {
      return false;
    }
  }

  boolean contains(String file) {
    return names.contains(file);
  }

  /** Whether a source has a property from such a file. */
  boolean supply(PropertySource<?> source, String property) {
    Resource file =
        OriginLookup.getOrigin(source, property) instanceof TextResourceOrigin origin
            ? origin.getResource()
            : null;
    try {
      return file != null
          && (isDotenv(file.getFile().getName())
              || contains(
                  directory
                      .relativize(file.getFile().toPath().normalize())
                      .toString()
                      .replace('\\', '/')));
    } catch (IOException | IllegalArgumentException ex) {
      return false; // it is in a jar, or on another drive
    }
  }
}
