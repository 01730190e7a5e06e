package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Activation;
import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * A file that Spring Boot reads: by its name, or because another one imports it.
 *
 * @param folder where its secrets belong below the path of the application; empty if directly there
 * @param profile the profile in its name
 */
record ConfigurationFile(
    TextFile file, List<Setting> settings, String folder, @Nullable String profile) {

  /** The settings of each document. */
  Collection<List<Setting>> documents() {
    return settings.stream()
        .collect(Collectors.groupingBy(Setting::document, TreeMap::new, Collectors.toList()))
        .values();
  }

  Activation activation(Setting setting) {
    return Activation.of(
            profile,
            settings.stream().filter(each -> each.document() == setting.document()).toList())
        .in(file.name());
  }

  boolean isImported() {
    return !folder.isEmpty() && !folder.equals("/config");
  }

  Stream<ImportLocation> activeImports(Environment environment) {
    return settings.stream()
        .flatMap(
            each ->
                ImportLocation.in(each, file.name())
                    .filter(it -> activation(each).holdsIn(environment)));
  }

  boolean imports(ConfigurationFile other) {
    return importsAmong(List.of(other)).findAny().isPresent();
  }

  Stream<ConfigurationFile> importsAmong(Collection<ConfigurationFile> others) {
    return settings.stream()
        .flatMap(each -> ImportLocation.in(each, file.name()))
        .flatMap(each -> each.files().stream())
        .flatMap(names -> others.stream().filter(it -> names.matcher(it.file.name()).matches()));
  }

  /**
   * What to do about the imports of a setting that are not read.
   *
   * @param path path of the application in the store
   */
  Stream<String> unread(Setting setting, String path, Advice advice, LocalFiles local) {
    return ImportLocation.in(setting, file.name())
        .flatMap(each -> each.instead(path, advice, local).stream())
        .distinct()
        .map("an import is not read; "::concat);
  }
}
