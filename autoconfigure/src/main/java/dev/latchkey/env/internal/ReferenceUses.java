package dev.latchkey.env.internal;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.text.Placeholders;
import dev.latchkey.env.internal.text.Placeholders.Placeholder;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.env.internal.text.SecretLookupException.Place;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.MapPropertySource;

/**
 * Finds the references in the properties of an environment from their raw texts, without looking up
 * secrets.
 */
final class ReferenceUses {

  /** The whole command line, whose arguments are also properties of their own. */
  private static final String COMMAND_LINE = "sun.java.command";

  private final RawProperties properties;
  private final boolean refusesMistakes;
  private final List<ReferenceUse> uses = new ArrayList<>();
  private final List<String> paths = new ArrayList<>();
  private final List<String> fallbacks = new ArrayList<>();

  private ReferenceUses(RawProperties properties, boolean refusesMistakes) {
    this.properties = properties;
    this.refusesMistakes = refusesMistakes;
  }

  /**
   * Returns all uses in effective properties: those that are not overridden by a property source
   * with higher precedence, in any spelling.
   *
   * @throws SecretLookupException if a property is nearly a reference, or misuses one
   */
  static List<ReferenceUse> in(RawProperties properties) {
    return find(properties, true).uses;
  }

  /** Like {@link #in}, but rejects nothing: a property added later must not break a report. */
  static List<ReferenceUse> despiteMistakesIn(RawProperties properties) {
    return find(properties, false).uses;
  }

  /** Returns the effective properties that are a path, as those of rotating secrets are. */
  static List<String> pathsIn(RawProperties properties) {
    return find(properties, true).paths;
  }

  /** Returns the fallbacks of references. What they refer to is read only if it is needed. */
  static List<String> fallbacksIn(RawProperties properties) {
    return find(properties, true).fallbacks;
  }

  private static ReferenceUses find(RawProperties properties, boolean refusesMistakes) {
    ReferenceUses found = new ReferenceUses(properties, refusesMistakes);
    List<ConfigurationPropertySource> above = new ArrayList<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.from(properties)) {
      if (source instanceof IterableConfigurationPropertySource names && mayRefer(source)) {
        for (ConfigurationPropertyName name : names) {
          ConfigurationProperty property = source.getConfigurationProperty(name);
          if (property != null
              && property.getValue() instanceof CharSequence text
              && mayRefer(text)
              && !name.toString().equals(COMMAND_LINE)
              && above.stream().noneMatch(other -> overrides(other, name))) {
            found.take(text, property);
          }
        }
      }
      above.add(source);
    }
    return found;
  }

  /** Parsing all names of the system's properties and variables takes longer than this look. */
  private static boolean mayRefer(ConfigurationPropertySource source) {
    if (!(source.getUnderlyingSource() instanceof MapPropertySource map)) {
      return true;
    }
    for (String name : map.getPropertyNames()) {
      if (map.getProperty(name) instanceof CharSequence text
          && mayRefer(text)
          && !name.equals(COMMAND_LINE)) {
        return true;
      }
    }
    return false;
  }

  private static boolean mayRefer(CharSequence text) {
    return text.toString().contains("${") || text.toString().indexOf('@') > 0;
  }

  /** Like Spring's binder, takes a list from one source: the first that has an element of it. */
  private static boolean overrides(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    for (int i = 1; i < name.getNumberOfElements(); i++) {
      if (name.isNumericIndex(i)) {
        ConfigurationPropertyName list = name.chop(i);
        ConfigurationPropertyName first = list.append("[0]");
        if (source.getConfigurationProperty(list) != null
            || source.getConfigurationProperty(first) != null
            || source.containsDescendantOf(first) == ConfigurationPropertyState.PRESENT) {
          return true;
        }
      }
    }
    return source.getConfigurationProperty(name) != null;
  }

  private void take(CharSequence value, ConfigurationProperty property) {
    if (refusesMistakes) {
      refuseMistakes(value, property);
    }
    String text = value.toString();
    collect(text, property.getName().toString(), property.getOrigin());
    if (text.indexOf('@') > 0) {
      paths.add(text);
    }
  }

  private void refuseMistakes(CharSequence value, ConfigurationProperty property) {
    String text = value.toString();
    Place place = new Place(property.getName().toString(), property.getOrigin());
    if (!isImported(property)) {
      NearReferences.refuseUnresolved(value, place);
      NearReferences.refuse(text, place);
    }
    properties.refuseMisuse(text, place);
    properties.refuseOwn(text, place);
  }

  /** What is imported is data, and may look like anything. */
  private static boolean isImported(ConfigurationProperty property) {
    ConfigurationPropertySource source = property.getSource();
    return source != null && source.getUnderlyingSource() instanceof ImportedPropertySource;
  }

  private void collect(String text, String property, @Nullable Origin origin) {
    for (Placeholder placeholder : Placeholders.in(text)) {
      String name = properties.resolve(placeholder.name());
      String fallback = placeholder.fallback();
      if (SecretReference.isReference(name)) {
        uses.add(new ReferenceUse(name, fallback != null, property, origin));
        if (fallback != null) {
          fallbacks.add(fallback);
        }
      } else if (fallback != null && properties.raw(name) == null) {
        collect(fallback, property, origin);
      }
    }
  }
}
