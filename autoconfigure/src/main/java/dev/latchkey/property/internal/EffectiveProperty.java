package dev.latchkey.property.internal;

import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.Environment;

/** Finds the property that takes effect: that of the first property source that has it. */
public final class EffectiveProperty {

  private EffectiveProperty() {}

  public static Optional<ConfigurationProperty> find(String property, Environment environment) {
    return find(ConfigurationPropertyName.of(property), environment);
  }

  public static Optional<ConfigurationProperty> find(
      ConfigurationPropertyName name, Environment environment) {
    return find(name, ConfigurationPropertySources.get(environment));
  }

  public static Optional<ConfigurationProperty> find(
      ConfigurationPropertyName name, Iterable<ConfigurationPropertySource> sources) {
    for (ConfigurationPropertySource source : sources) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property != null) {
        return Optional.of(property);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the text of a property, which is empty if the property is not set. A placeholder that
   * does not resolve stays in the text, so that such a property counts as set.
   */
  public static String text(String property, Environment environment) {
    return Binder.get(environment).bind(property, String.class).orElse("");
  }

  /** Returns the names in all sources that list theirs, once for each source. Reads no value. */
  public static Stream<ConfigurationPropertyName> names(Environment environment) {
    return names(ConfigurationPropertySources.get(environment));
  }

  public static Stream<ConfigurationPropertyName> names(
      Iterable<ConfigurationPropertySource> sources) {
    return StreamSupport.stream(sources.spliterator(), false)
        .flatMap(
            each ->
                each instanceof IterableConfigurationPropertySource all
                    ? all.stream()
                    : Stream.empty());
  }

  /** Whether any property source has a property below a name. Reads no value. */
  public static boolean existsBelow(String group, Environment environment) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(group);
    return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
        .anyMatch(
            source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }

  /** Returns whether a property is set in an earlier property source than another one, if any. */
  public static boolean outranks(String property, String other, Environment environment) {
    return rank(property, environment) < rank(other, environment);
  }

  private static long rank(String property, Environment environment) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
    return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
        .takeWhile(source -> source.getConfigurationProperty(name) == null)
        .count();
  }

  /** A text about a property, with the origin of its value: file and line, or variable. */
  public static String withOrigin(String text, String property, Environment environment) {
    return withOrigin(
        text, find(property, environment).map(ConfigurationProperty::getOrigin).orElse(null));
  }

  public static String withOrigin(String text, @Nullable Origin origin) {
    return origin != null ? "%s (%s)".formatted(text, origin) : text;
  }
}
