package dev.latchkey.command.encryptcolumn.internal;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.edit.ListProperty;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The value of {@code spring.flyway.locations} in one document of a project's configuration.
 *
 * @param elements one setting, or those of a list
 * @param isConditional whether its document is only for some profiles or platforms
 */
record LocationsSetting(TextFile file, List<Setting> elements, boolean isConditional) {

  static final String PROPERTY = "spring.flyway.locations";

  private static final String FILES =
      "(?:src/\\w+/resources/.*|config/.*|[^/]+)\\.(?:properties|ya?ml)";

  /** Those of all profiles, and of the tests. */
  static List<LocationsSetting> in(Path project) {
    List<LocationsSetting> found = new ArrayList<>();
    ProjectFiles.below(project, path -> false)
        .read(name -> name.matches(FILES), file -> found.addAll(in(file)));
    return found;
  }

  private static List<LocationsSetting> in(TextFile file) {
    Collection<List<Setting>> documents =
        settings(file).stream()
            .collect(groupingBy(Setting::document, TreeMap::new, toList()))
            .values();
    return documents.stream()
        .map(
            all ->
                new LocationsSetting(
                    file,
                    all.stream().filter(LocationsSetting::isLocation).toList(),
                    all.stream().anyMatch(it -> it.name().startsWith("spring.config.activate."))))
        .filter(each -> !each.elements.isEmpty())
        .toList();
  }

  private static List<Setting> settings(TextFile file) {
    try {
      return file.text().contains("flyway") ? file.settings() : List.of();
    } catch (YAMLException ex) {
      return List.of(); // such as a template, which Spring Boot cannot read either
    }
  }

  private static boolean isLocation(Setting setting) {
    return setting.name().replaceFirst("\\[\\d+]$", "").equals(PROPERTY);
  }

  List<String> locations() {
    return elements.stream()
        .flatMap(
            each -> Stream.of(isList() ? new String[] {each.value()} : each.value().split(",", -1)))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /**
   * Adds a location at the end, and changes nothing else. Earlier documents of the file keep their
   * positions, so append to the last document first.
   *
   * @return false if the value is written in a way that this cannot continue
   */
  boolean append(String location, Changes changes) throws IOException {
    return new ListProperty(file, PROPERTY, elements).append(location, changes);
  }

  private boolean isList() {
    return !elements.get(0).name().equals(PROPERTY);
  }

  @Override
  public String toString() {
    return file.name() + ":" + elements.get(0).line();
  }
}
