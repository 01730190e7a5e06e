package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the files that need jasypt even after the application's configuration has moved. */
final class JasyptUsers {

  private static final Pattern CLASS =
      Pattern.compile("\\b(?:org\\.jasypt|com\\.ulisesbocchio\\.jasyptspringboot)\\.");

  private static final Pattern COMMENT = Pattern.compile("\\s*+(?:[#!]|//|/?\\*|<!--)");

  private JasyptUsers() {}

  /** A step to do by hand for each such file, including those of tests. */
  static List<String> in(
      Path directory,
      List<TextFile> ofModules,
      List<ConfigurationFile> configuration,
      JasyptMarkers markers) {
    List<String> migrated = configuration.stream().map(each -> each.file().name()).toList();
    List<String> steps = new ArrayList<>();
    ProjectFiles.below(directory, path -> false)
        .read(
            name ->
                !migrated.contains(name)
                    && !FileKind.isExample(name)
                    && (FileKind.of(name) != FileKind.OTHER || name.contains("/resources/")),
            file -> step(file, markers).ifPresent(steps::add));
    ofModules.forEach(file -> step(file, markers).ifPresent(steps::add));
    return steps;
  }

  private static Optional<String> step(TextFile file, JasyptMarkers markers) {
    List<String> lines = file.text().lines().toList();
    boolean isCode = file.name().matches("(?:.*/)?src/.*\\.(?:java|kt|groovy|xml)");
    for (int i = 0; i < lines.size(); i++) {
      String line = COMMENT.matcher(lines.get(i)).lookingAt() ? "" : lines.get(i);
      boolean isEncrypted = markers.occurInText(line);
      if (isEncrypted || (isCode && CLASS.matcher(line).find())) {
        String remedy =
            isEncrypted
                ? "move the encrypted values to the application's configuration"
                : "remove this use of its classes";
        return Optional.of(
            "%s:%s: needs jasypt, so the dependency stays; %s, and run the command again"
                .formatted(file, i + 1, remedy));
      }
    }
    return Optional.empty();
  }
}
