package dev.latchkey.command.migrate.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.build.BuildFile;
import dev.latchkey.command.internal.edit.ChangedFile;
import dev.latchkey.command.internal.edit.NewProperties;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lets properties follow their secrets, so that a refresh of Spring Cloud keeps working. */
final class FollowProperty {

  private static final String NAME = "latchkey.lookups.follow";
  private static final String CONTEXT = "org.springframework.cloud:spring-cloud-context";

  private static final Pattern REFRESH_SCOPE =
      Pattern.compile("(?m)^(?![ \\t]*+(?://|/?\\*)).*?@(?:[a-z.]++)?RefreshScope\\b");

  private static final Pattern LOOKUP =
      Pattern.compile("\\$\\{[a-z][a-z0-9-]*+@|(?:^|[\\s,:])latchkey:");

  private final List<ConfigurationFile> configuration;
  private final boolean hasRefreshScope;

  private FollowProperty(List<ConfigurationFile> configuration, boolean hasRefreshScope) {
    this.configuration = configuration;
    this.hasRefreshScope = hasRefreshScope;
  }

  /**
   * @param project the files of the project, by their names
   */
  static FollowProperty of(List<ConfigurationFile> configuration, Map<String, Path> project)
      throws IOException {
    for (Map.Entry<String, Path> each : project.entrySet()) {
      if (FileKind.of(each.getKey()) == FileKind.SOURCE) {
        String text = TextFile.read(each.getValue(), each.getKey()).text();
        if (text.contains("RefreshScope") && REFRESH_SCOPE.matcher(text).find()) {
          return new FollowProperty(configuration, true);
        }
      }
    }
    return new FollowProperty(configuration, false);
  }

  /**
   * Whether the property has to be added. A value that the application has set itself stays, also
   * if it is false.
   */
  boolean isNeeded(boolean replacesSpringCloudVault, boolean movesSecrets) {
    String name = EarlyProperties.uniform(NAME);
    boolean hasLookups = movesSecrets || settings().anyMatch(it -> hasLookup(it.value()));
    return (replacesSpringCloudVault || (hasRefreshScope && hasLookups))
        && settings().noneMatch(each -> EarlyProperties.uniform(each.name()).equals(name));
  }

  private Stream<Setting> settings() {
    return configuration.stream().flatMap(each -> each.settings().stream());
  }

  /** The starter of Spring Cloud Vault may be the only source of the annotation. */
  Optional<String> missingDependency(BuildFile build) {
    return hasRefreshScope && build.has(BuildFile.SPRING_CLOUD_VAULT) && !build.has(CONTEXT)
        ? Optional.of(
            "%s: add %s, for @RefreshScope; the BOM of Spring Cloud has its version"
                .formatted(build.file(), CONTEXT))
        : Optional.empty();
  }

  /**
   * Sets the property in a file that every profile has, preferably one that changes anyway. That
   * file is written first, so that an interrupted migration cannot lose the reason for it.
   *
   * @return what to do by hand, if no file can take it
   */
  Optional<String> addTo(List<ChangedFile> files, Project project) throws IOException {
    List<TextFile> changing = files.stream().map(ChangedFile::file).toList();
    List<TextFile> general =
        configuration.stream()
            .filter(each -> each.profile() == null && each.folder().isEmpty())
            .map(ConfigurationFile::file)
            .filter(each -> !project.build().expandedFiles().contains(each.name()))
            .sorted(Comparator.comparing(each -> !changing.contains(each)))
            .toList();
    for (TextFile file : general) {
      NewProperties properties = new NewProperties(project, files);
      try {
        properties.addTo(new NewProperties.Place(file.name(), null), NAME, "true");
      } catch (LatchkeyException ex) {
        continue; // it cannot be edited safely
      }
      files.clear();
      files.addAll(properties.files());
      files.sort(Comparator.comparing(each -> !each.file().name().equals(file.name())));
      return Optional.empty();
    }
    return Optional.of(NAME + ": set it to true, so that a refresh reads secrets again");
  }

  static boolean hasLookup(String value) {
    return LOOKUP.matcher(value).find();
  }
}
