package dev.latchkey.env.internal.raw;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.function.SingletonSupplier;

/**
 * A property source as one of the {@link PropertyLayers}.
 *
 * @param isOwn whether the source is part of the application's own configuration
 * @param repeats whether the source loses a value when its environment variable is removed
 * @param spellings the names of the source's variables, by their letters and digits
 */
record PropertyLayer(
    PropertySource<?> source,
    ConfigurationPropertySource relaxed,
    boolean isOwn,
    boolean repeats,
    SingletonSupplier<Map<String, List<String>>> spellings) {

  PropertyLayer(
      PropertySource<?> source,
      ConfigurationPropertySource relaxed,
      boolean isOwn,
      boolean repeats) {
    this(
        source,
        relaxed,
        isOwn,
        repeats,
        SingletonSupplier.of(
            () ->
                variablesOf(source).keySet().stream()
                    .collect(Collectors.groupingBy(Spellings::bare))));
  }

  static Map<String, Object> variablesOf(PropertySource<?> source) {
    return source instanceof SystemEnvironmentPropertySource all ? all.getSource() : Map.of();
  }

  /** Returns a copy of the variables that may answer a name. */
  Map<String, Object> variablesLike(String name) {
    Map<String, Object> alike = new HashMap<>();
    for (String each : spellings.obtain().getOrDefault(Spellings.bare(name), List.of())) {
      alike.put(each, variablesOf(source).getOrDefault(each, ""));
    }
    return alike;
  }

  static PropertyLayer of(PropertySource<?> source, boolean isOwn) {
    return new PropertyLayer(
        source, requireNonNull(ConfigurationPropertySource.from(source)), isOwn, false);
  }

  Optional<RawValue> find(String name, @Nullable ConfigurationPropertyName bound) {
    ConfigurationProperty found = bound == null ? null : relaxed.getConfigurationProperty(bound);
    Object value = found != null ? found.getValue() : source.getProperty(name);
    if (value == null) {
      return Optional.empty();
    }
    Origin origin =
        Objects.requireNonNullElseGet(
            found != null ? found.getOrigin() : null, () -> PropertySourceOrigin.get(source, name));
    return Optional.of(new RawValue(this, name, bound, value.toString(), origin));
  }
}
