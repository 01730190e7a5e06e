package dev.latchkey.command.migrate.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.command.internal.Activation;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * The {@code vault:} imports of one document, and the imports that mean the same in Latchkey.
 * Spring Cloud Vault ignores a missing path, and so do the new imports. They are never optional:
 * after an outage at startup, the application would run with placeholders as its secrets.
 */
final class VaultImports {

  private static final Pattern LOCATION =
      Pattern.compile("(?<![^\\s,;])(?:optional:)?vault:/*+([^\\s,;]*+)");
  private static final String PREFIX = "spring.cloud.vault.";

  private final ConfigurationFile file;
  private final Activation activation;
  private final List<Setting> settings;

  /** The unresolved properties of the deployments that use the document, by their profiles. */
  private final Map<List<String>, Binder> deployments = new LinkedHashMap<>();

  VaultImports(
      ConfigurationFile file, List<Setting> document, List<ConfigurableEnvironment> environments) {
    this.file = file;
    this.activation = Activation.of(file.profile(), document);
    this.settings = document.stream().filter(VaultImports::isImport).toList();
    for (ConfigurableEnvironment each : environments) {
      if (activation.holdsIn(each)) {
        deployments.putIfAbsent(
            Stream.of(each.getActiveProfiles()).filter(it -> !it.equals("default")).toList(),
            visibleIn(each));
      }
    }
  }

  /** Spring Boot resolves the imports of a general file before it reads the files of profiles. */
  private Binder visibleIn(ConfigurableEnvironment environment) {
    List<PropertySource<?>> sources =
        new ArrayList<>(environment.getPropertySources().stream().toList());
    if (file.profile() == null) {
      for (String profile : environment.getActiveProfiles()) {
        Pattern name =
            Pattern.compile(Pattern.quote("-" + profile) + ImportLocation.EXTENSION + "]");
        sources.removeIf(each -> name.matcher(each.getName()).find());
      }
    }
    return new Binder(ConfigurationPropertySources.from(sources));
  }

  private static boolean isImport(Setting setting) {
    return setting.name().startsWith("spring.config.import");
  }

  static boolean areIn(Setting setting) {
    return isImport(setting) && LOCATION.matcher(setting.value()).find();
  }

  /** The value of an import that needs no work {@linkplain #byHand by hand}. */
  static String translate(Setting setting) {
    return LOCATION
        .matcher(setting.value())
        .replaceAll(each -> Matcher.quoteReplacement(location(each.group(1))));
  }

  /** What to write, if replacing each location would change the values. */
  Optional<String> byHand(List<ConfigurationFile> configuration) {
    Setting first = settings.stream().filter(VaultImports::areIn).findFirst().orElseThrow();
    return obstacle(configuration)
        .map(
            why ->
                "%s:%s %s: not translated, since %s. Remove the vault: imports, add these lines after their document, without the paths that the policy denies, and migrate again:\n%s"
                    .formatted(
                        file.file(),
                        first.line(),
                        first.name(),
                        why,
                        documents().indent(4).stripTrailing()));
  }

  private Optional<String> obstacle(List<ConfigurationFile> configuration) {
    if (written().anyMatch(String::isEmpty)) {
      return Optional.of(
          "vault:// reads paths for every active profile, also for those that no file names");
    }
    if (deployments.values().stream()
        .anyMatch(it -> !text("enabled", "true", it).equalsIgnoreCase("true"))) {
      return Optional.of(PREFIX + "enabled depends on the deployment");
    }
    List<ImportLocation> all =
        settings.stream().flatMap(each -> ImportLocation.in(each, file.file().name())).toList();
    Predicate<ImportLocation> isOther = each -> !LOCATION.matcher(each.text()).matches();
    return all.stream()
            .dropWhile(isOther)
            .filter(isOther)
            .anyMatch(each -> each.mayExist(configuration))
        ? Optional.of("the imports after it would take precedence")
        : Optional.empty();
  }

  /** A document for each known set of profiles, and one for all others. */
  private String documents() {
    Map<String, String> imports = new LinkedHashMap<>();
    deployments.forEach(
        (profiles, properties) ->
            imports.put(
                String.join(" & ", profiles),
                paths(profiles, properties).map(VaultImports::location).collect(joining(","))));
    String general = imports.remove("");
    imports.values().removeIf(each -> each.equals(general));
    if (general != null) {
      Stream<String> own =
          Stream.of(String.join(") | (", activation.expressions()))
              .filter(each -> !each.isEmpty())
              .map("((%s))"::formatted);
      Stream<String> others =
          imports.keySet().stream()
              .map(each -> each.contains("&") ? "!(" + each + ")" : "!" + each);
      imports.put(Stream.concat(own, others).collect(joining(" & ")), general);
    }
    return imports.entrySet().stream()
        .filter(each -> !each.getValue().isEmpty())
        .map(
            each ->
                (isYaml() ? "---\n" : "#---\n")
                    + line("activate.on-cloud-platform", activation.platform())
                    + line("activate.on-profile", each.getKey())
                    + line("import", each.getValue()))
        .collect(joining());
  }

  private String line(String name, String value) {
    return value.isEmpty()
        ? ""
        : "spring.config." + name + (isYaml() ? ": \"" + value + "\"" : "=" + value) + "\n";
  }

  private boolean isYaml() {
    return file.file().kind() == FileKind.YAML;
  }

  /** The paths that any deployment reads. */
  Stream<String> paths() {
    return deployments.entrySet().stream().flatMap(each -> paths(each.getKey(), each.getValue()));
  }

  /** The paths that one deployment reads. The last takes precedence. */
  private Stream<String> paths(List<String> profiles, Binder properties) {
    return isOn("enabled", "true", properties)
        ? written()
            .flatMap(path -> path.isEmpty() ? contexts(profiles, properties) : Stream.of(path))
            .distinct()
        : Stream.empty();
  }

  private Stream<String> written() {
    return settings.stream()
        .flatMap(each -> LOCATION.matcher(each.value()).results())
        .map(each -> each.group(1));
  }

  private static Stream<String> contexts(List<String> active, Binder properties) {
    String application =
        properties.bind("spring.application.name", String.class).orElseGet(() -> "");
    String names =
        text("kv.default-context", "application", properties)
            + ","
            + text(
                "kv.application-name",
                text("application-name", application, properties),
                properties);
    List<String> profiles =
        properties
            .bind(PREFIX + "kv.profiles", Bindable.listOf(String.class))
            .orElseGet(() -> active);
    String separator = text("kv.profile-separator", "/", properties);
    return Stream.of(names.split(","))
        .filter(name -> !name.isBlank() && isOn("kv.enabled", "true", properties))
        .map(name -> text("kv.backend", "secret", properties) + "/" + name.strip())
        .flatMap(
            path ->
                Stream.concat(
                    Stream.of(path), profiles.stream().map(each -> path + separator + each)));
  }

  private static String location(String path) {
    return "latchkey:" + path + (path.contains("?") ? "&" : "?") + "if-exists";
  }

  /** A placeholder counts as true, so that no deployment starts without its secrets. */
  private static boolean isOn(String name, String fallback, Binder properties) {
    return !text(name, fallback, properties).matches("(?i)false|off|no|0");
  }

  private static String text(String name, String fallback, Binder properties) {
    return properties.bind(PREFIX + name, String.class).orElseGet(() -> fallback).strip();
  }
}
