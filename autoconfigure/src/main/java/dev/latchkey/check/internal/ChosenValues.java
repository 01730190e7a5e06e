package dev.latchkey.check.internal;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Placeholders;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Judges whether a value was <em>chosen for an environment</em>. It was, unless every environment
 * gets it: from a packaged document that is active for all profiles, and without another
 * placeholder than the application's name.
 */
final class ChosenValues {

  private static final String ON_PROFILE = "spring.config.activate.on-profile";

  private ChosenValues() {}

  /** Returns whether a property is set, and its value was chosen for this environment. */
  static boolean has(String property, Environment environment) {
    return EffectiveProperty.find(property, environment)
        .filter(
            it -> !(it.getOrigin() instanceof PropertySourceOrigin at && isShared(at, environment)))
        .isPresent();
  }

  /** An imported document is active for the same profiles as the line that imports it. */
  private static boolean isShared(PropertySourceOrigin line, Environment environment) {
    PropertySource<?> document = line.getPropertySource();
    String name = document.getName().replace('\\', '/');
    Origin parent = line.getParent();
    // the command reads the sources of what will be packaged
    return (name.contains("class path resource [") || name.contains("src/main/resources/"))
        && !isFileOfProfile(name, environment)
        && !hasCondition(document)
        && Placeholders.in(String.valueOf(document.getProperty(line.getPropertyName()))).stream()
            .allMatch(it -> it.name().equals("spring.application.name"))
        && !(parent instanceof PropertySourceOrigin importing
            && importing.getPropertyName().startsWith("spring.config.import")
            && !isShared(importing, environment));
  }

  private static boolean isFileOfProfile(String document, Environment environment) {
    return Stream.of(environment.getActiveProfiles(), environment.getDefaultProfiles())
        .flatMap(Stream::of)
        .anyMatch(it -> document.matches(".*-" + Pattern.quote(it) + "\\.\\w+].*"));
  }

  private static boolean hasCondition(PropertySource<?> document) {
    ConfigurationPropertySource relaxed = ConfigurationPropertySource.from(document);
    return relaxed != null
        && Stream.of(ON_PROFILE, ON_PROFILE + "[0]")
            .anyMatch(
                it -> relaxed.getConfigurationProperty(ConfigurationPropertyName.of(it)) != null);
  }
}
