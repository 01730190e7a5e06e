package dev.latchkey.command.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.PropertyPlaceholderHelper;

/**
 * The paths in the store whose fields become properties, in any profile of an application. A new
 * field in such a path can outrank the value that a server reads today.
 *
 * <p>Only a server knows the value of a variable. A placeholder that nothing defines therefore
 * matches any text. If it has a default, it matches that default, or any one name.
 */
public final class ImportedPaths {

  private static final Pattern PROPERTY = Pattern.compile("(?i)spring[._]config[._]import.*");

  /** Matches the locations of Latchkey and of Spring Cloud Vault. */
  private static final Pattern LOCATION =
      Pattern.compile("(?<![^\\s,;])(?:optional:)?(?:latchkey:(?:vault@)?|vault:/*+)([^\\s,;?]++)");

  private static final PropertyPlaceholderHelper PLACEHOLDERS =
      new PropertyPlaceholderHelper("${", "}");

  private final Set<String> resolved = new HashSet<>();
  private final Set<String> withAnyName = new HashSet<>();

  private ImportedPaths() {}

  /**
   * Reads the imports of each profile.
   *
   * @param further values of {@code spring.config.import} that no single profile may activate
   */
  public static ImportedPaths of(Project project, List<String> further) {
    ImportedPaths paths = new ImportedPaths();
    List<String> unseen = new ArrayList<>(further);
    for (ConfigurableEnvironment environment : environments(project)) {
      List<String> imports = importsIn(environment);
      imports.forEach(it -> paths.add(it, environment));
      unseen.removeAll(imports);
    }
    unseen.forEach(it -> paths.add(it, project.environment()));
    return paths;
  }

  private static List<ConfigurableEnvironment> environments(Project project) {
    List<ConfigurableEnvironment> environments = new ArrayList<>(List.of(project.environment()));
    for (String profile :
        Stream.concat(Stream.of("default"), project.configuredProfiles().stream()).toList()) {
      try {
        environments.add(
            project.environment(new Selection(List.of(profile), project.selection().platform())));
      } catch (RuntimeException ex) {
        // the application does not start with that profile on this machine
      }
    }
    return environments;
  }

  private static List<String> importsIn(ConfigurableEnvironment environment) {
    List<String> imports = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> properties) {
        Stream.of(properties.getPropertyNames())
            .filter(ImportedPaths::isImport)
            .forEach(name -> imports.add(String.valueOf(properties.getProperty(name))));
      }
    }
    return imports;
  }

  /** Returns whether a property or a variable lists imports. */
  public static boolean isImport(String name) {
    return PROPERTY.matcher(name).matches();
  }

  private void add(String locations, ConfigurableEnvironment environment) {
    resolved.addAll(
        pathsIn(
            PLACEHOLDERS.replacePlaceholders(
                environment.resolvePlaceholders(locations), it -> "*")));
    withAnyName.addAll(
        pathsIn(
            PLACEHOLDERS.replacePlaceholders(
                locations,
                it -> definition(it.replaceFirst("(?s):.*", ""), environment).orElse("*"))));
  }

  private static Optional<String> definition(String name, ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream()
        .flatMap(it -> Stream.ofNullable(it.getProperty(name)))
        .map(Object::toString)
        .findFirst();
  }

  private static List<String> pathsIn(String locations) {
    return LOCATION
        .matcher(locations)
        .results()
        .map(it -> it.group(1).replaceFirst("/+$", ""))
        .toList();
  }

  /** Returns whether the application imports a path, or may do so on a server. */
  public boolean contains(String path) {
    return resolved.stream().anyMatch(it -> PatternMatchUtils.simpleMatch(it, path))
        || withAnyName.stream().anyMatch(it -> new AntPathMatcher().match(it, path));
  }
}
