package dev.latchkey.command.internal;

import dev.latchkey.property.internal.EffectiveProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Reads and overrides the properties of a project. */
public final class Environments {

  private static final List<String> OF_USER =
      List.of(
          StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
          StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);

  private Environments() {}

  /** A copy in which properties or variables have other values. */
  public static ConfigurableEnvironment overridden(
      ConfigurableEnvironment environment, Map<String, Object> values) {
    ConfigurableEnvironment copy = new AbstractEnvironment() {};
    copy.setActiveProfiles(environment.getActiveProfiles());
    MutablePropertySources sources = copy.getPropertySources();
    environment.getPropertySources().stream()
        .filter(each -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(each))
        .forEach(sources::addLast);
    sources.addFirst(new SystemEnvironmentPropertySource("command-" + sources.size(), values));
    ConfigurationPropertySources.attach(copy);
    return copy;
  }

  /**
   * A copy with only the configuration files, since the variables of this shell are not deployed.
   */
  public static ConfigurableEnvironment onlyFiles(ConfigurableEnvironment environment) {
    ConfigurableEnvironment copy = new AbstractEnvironment() {};
    copy.setActiveProfiles(environment.getActiveProfiles());
    environment.getPropertySources().stream()
        .filter(OriginTrackedMapPropertySource.class::isInstance)
        .forEach(copy.getPropertySources()::addLast);
    ConfigurationPropertySources.attach(copy);
    return copy;
  }

  /** The value of a property, in which unknown placeholders remain; empty if it is not set. */
  public static String text(String property, ConfigurableEnvironment environment) {
    return EffectiveProperty.find(property, environment)
        .map(each -> text(each, environment))
        .orElse("");
  }

  public static String text(ConfigurationProperty property, ConfigurableEnvironment environment) {
    return environment.resolvePlaceholders(property.getValue().toString()).strip();
  }

  /** The properties below a name that take effect. */
  public static List<ConfigurationProperty> below(
      String group, ConfigurableEnvironment environment) {
    ConfigurationPropertyName parent = ConfigurationPropertyName.of(group);
    return EffectiveProperty.names(environment)
        .filter(parent::isAncestorOf)
        .distinct()
        .map(name -> EffectiveProperty.find(name, environment))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Whether Spring Boot has loaded a file, given its name without directory and extension. */
  public static boolean hasFile(String name, Environment environment) {
    Pattern file = Pattern.compile("[\\[/\\\\]" + Pattern.quote(name) + "\\.\\w+]");
    return environment instanceof ConfigurableEnvironment loaded
        && loaded.getPropertySources().stream()
            .map(PropertySource::getName)
            .anyMatch(file.asPredicate());
  }

  /** Whether the user set a property for this process, as opposed to a file of the project. */
  static boolean isOfUser(ConfigurationProperty property) {
    ConfigurationPropertySource source = property.getSource();
    return source != null
        && source.getUnderlyingSource() instanceof PropertySource<?> underlying
        && OF_USER.contains(underlying.getName());
  }
}
