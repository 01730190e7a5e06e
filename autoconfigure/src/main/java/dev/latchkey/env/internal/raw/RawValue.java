package dev.latchkey.env.internal.raw;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The raw text that a layer has for a name. */
record RawValue(
    PropertyLayer layer,
    String name,
    @Nullable ConfigurationPropertyName bound,
    String text,
    Origin origin) {

  /** Options that a start script fills from variables, as in {@code -Dkey=$KEY}. */
  private static final Pattern PASSED =
      Pattern.compile("commandLineArgs|systemProperties|spring\\.application\\.json");

  /** One variable answers several names, and several variables can answer one name. */
  boolean isSameEntry(RawValue other) {
    return layer.source().equals(other.layer.source())
        && variable().equals(other.variable())
        && (variable().isPresent()
            || Spellings.relaxed(name).equals(Spellings.relaxed(other.name)));
  }

  /** Whether it is blank, and a script or a platform has passed it, which may be by mistake. */
  boolean isEmptyVariable() {
    PropertySource<?> source = layer.source();
    return text.isBlank()
        && (source instanceof SystemEnvironmentPropertySource
            || source instanceof ConfigTreePropertySource
            || PASSED.matcher(source.getName()).matches()
            || PropertyLayers.isDotenv(source));
  }

  /** The name of its variable, or else its name and its origin. */
  String label() {
    return variable().orElseGet(() -> "%s (%s)".formatted(name, origin));
  }

  boolean repeats(RawValue variable) {
    return layer.repeats() && text.equals(variable.text) && name.equals(variable.name);
  }

  /** Whether its source may have other parts of the same list. */
  boolean sharesAList() {
    String list = name.replaceFirst("\\[\\d+].*", "");
    return !list.equals(name)
        && without(new HashMap<>(PropertyLayer.variablesOf(layer.source())))
                .orElse(layer)
                .relaxed()
                .containsDescendantOf(Spellings.relaxed(list))
            != ConfigurationPropertyState.ABSENT;
  }

  /** Asks a copy of the source in which each variable has its own name as its value. */
  private Optional<String> variable() {
    Map<String, Object> names = layer.variablesLike(name);
    names.replaceAll((variable, value) -> variable);
    return layerOf(names).find(name, bound).map(RawValue::text);
  }

  Optional<PropertyLayer> otherSpellings() {
    return without(layer.variablesLike(name));
  }

  /** Removes this variable from some variables, and returns the rest. */
  private Optional<PropertyLayer> without(Map<String, Object> variables) {
    return variable().map(variables::remove).map(value -> layerOf(variables));
  }

  private PropertyLayer layerOf(Map<String, Object> variables) {
    return PropertyLayer.of(
        new SystemEnvironmentPropertySource(layer.source().getName(), variables), false);
  }

  @Override
  public String toString() {
    return "Value from " + origin;
  }
}
