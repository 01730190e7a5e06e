package dev.latchkey.command.init.internal;

import static dev.latchkey.property.internal.StoreChoice.STORE;
import static dev.latchkey.property.internal.StoreChoice.VAULT;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Environments;
import dev.latchkey.command.internal.PolicyName;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.Selection;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.sealed.internal.SealedSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * What the files of a project configure for a profile. The variables of this shell do not count,
 * since they are not deployed.
 *
 * @param shared what a profile without any configuration gets
 */
record Profile(String name, ConfigurableEnvironment environment, ConfigurableEnvironment shared) {

  static final String NAME = "spring.application.name";
  static final String OWNER = "latchkey.owner";
  static final String SEALED = SealedSettings.FILE;

  static Profile of(Project project, String name) {
    return new Profile(name, files(project, name), files(project, name + "-unused"));
  }

  /** Empty if the profile needs variables or files that this machine lacks. */
  static Optional<Profile> ifReadable(Project project, String name) {
    try {
      return Optional.of(of(project, name));
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
  }

  /** The profiles that have a file or a document. */
  static List<String> namesIn(Project project) {
    return project.configuredProfiles();
  }

  private static ConfigurableEnvironment files(Project project, String profile) {
    return Environments.onlyFiles(
        project.environment(new Selection(List.of(profile), project.selection().platform())));
  }

  String text(String property) {
    return Environments.text(property, environment);
  }

  boolean has(String property) {
    return EffectiveProperty.find(property, environment).isPresent();
  }

  /**
   * Whether a property is set, and not merely inherited. A variable can differ in each environment.
   */
  boolean owns(String property) {
    return EffectiveProperty.find(property, environment)
        .filter(each -> each.getValue().toString().contains("${") || !isIn(shared, each))
        .isPresent();
  }

  /**
   * Whether a property has a value that another profile takes from the same line: in the main file,
   * in a common document, or in a member of this profile's group.
   */
  boolean inherits(String property, Project project) {
    Stream<Profile> others =
        namesIn(project).stream().flatMap(each -> ifReadable(project, each).stream());
    return Stream.concat(
            Stream.of(shared),
            others.filter(each -> !each.activates(name)).map(Profile::environment))
        .anyMatch(each -> shares(property, each));
  }

  /** Whether a member of this profile's group sets a property, and so outranks the profile. */
  boolean isSetByMember(String property, Project project) {
    return !shares(property, shared)
        && Stream.of(environment.getActiveProfiles())
            .filter(each -> !each.equals(name))
            .flatMap(each -> ifReadable(project, each).stream())
            .anyMatch(each -> shares(property, each.environment));
  }

  private boolean shares(String property, ConfigurableEnvironment other) {
    return EffectiveProperty.find(property, environment)
        .filter(each -> isIn(other, each))
        .filter(each -> Environments.text(each, other).equals(text(property)))
        .isPresent();
  }

  private static boolean isIn(ConfigurableEnvironment other, ConfigurationProperty property) {
    ConfigurationPropertySource source = property.getSource();
    return source != null
        && source.getUnderlyingSource() instanceof PropertySource<?> document
        && other.getPropertySources().contains(document.getName());
  }

  boolean namesStore() {
    return has(STORE) || has(VAULT) || has(SEALED);
  }

  /** Returns whether its keysets are in Vault, or in another store that is not for development. */
  boolean namesServerStore() {
    return has(STORE) ? !text(STORE).matches("(?i)file|memory") : has(VAULT);
  }

  boolean activates(String other) {
    return List.of(environment.getActiveProfiles()).contains(other);
  }

  /** The name of the application, or else of its directory, in the characters of an owner. */
  String application(Path directory) {
    return PolicyName.running(environment, directory).application().replace('.', '-');
  }
}
