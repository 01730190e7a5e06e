package dev.latchkey.env.internal.raw;

import dev.latchkey.property.internal.EffectiveProperty;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.function.SingletonSupplier;

/**
 * An index of the names that an environment has at one moment, so that a question about one
 * property does not list all others. It keeps no values.
 */
final class PropertySnapshot {

  private final List<Outline> outline;
  private final List<List<String>> names = new ArrayList<>();
  private final List<Entry> selected = new ArrayList<>();
  private final Map<ConfigurationPropertyName, List<ConfigurationPropertyName>> parents =
      new ConcurrentHashMap<>();
  private final RawProperties properties;
  private final Supplier<NavigableMap<String, List<RelaxedEntry>>> byPlainName =
      SingletonSupplier.of(this::index);

  /** A property as its source spells it. */
  record Entry(PropertySource<?> source, String name) {}

  /** A property as Spring Boot binds it. */
  record RelaxedEntry(ConfigurationPropertySource source, ConfigurationPropertyName name) {}

  /** What a source shows about its names without listing them. */
  private record Outline(PropertySource<?> source, int size) {

    @SuppressWarnings("ReferenceEquality") // a source equals its replacement
    boolean describes(PropertySource<?> other) {
      return source == other && size == sizeOf(other);
    }
  }

  /**
   * @param selection chooses the names for {@link #selected}
   */
  PropertySnapshot(ConfigurableEnvironment environment, Predicate<String> selection) {
    this.outline =
        environment.getPropertySources().stream().map(it -> new Outline(it, sizeOf(it))).toList();
    for (Outline each : outline) {
      PropertySource<?> source = JasyptWrappers.unwrap(each.source);
      List<String> all = namesOf(source);
      names.add(all);
      all.stream().filter(selection).forEach(name -> selected.add(new Entry(source, name)));
    }
    this.properties = RawProperties.withCurrentNames(environment);
  }

  /** Returns whether the environment has the same sources, each of the same size. This is quick. */
  boolean fit(ConfigurableEnvironment environment) {
    int position = 0;
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (position == outline.size() || !outline.get(position++).describes(source)) {
        return false;
      }
    }
    return position == outline.size();
  }

  /**
   * Returns whether each source still has the same names, which takes listing them. A source that
   * cannot list its names is asked again.
   */
  boolean check() {
    parents.clear();
    return IntStream.range(0, outline.size())
        .allMatch(i -> names.get(i).equals(namesOf(JasyptWrappers.unwrap(outline.get(i).source))));
  }

  /** Returns the current values of these names. */
  RawProperties properties() {
    return properties;
  }

  List<Entry> selected() {
    return selected;
  }

  /** Returns the property that takes effect, with its current value. */
  @Nullable ConfigurationProperty find(ConfigurationPropertyName name) {
    return EffectiveProperty.find(name, properties.relaxed()).orElse(null);
  }

  /** Returns the parents of a name that are properties themselves. */
  List<ConfigurationPropertyName> parentsOf(ConfigurationPropertyName name) {
    ConfigurationPropertyName parent = name.getParent();
    List<ConfigurationPropertyName> found = parents.get(parent);
    if (found == null) { // outside the map's lock, since an import may have to be read
      found =
          Stream.iterate(parent, each -> !each.isEmpty(), ConfigurationPropertyName::getParent)
              .filter(each -> find(each) != null)
              .toList();
      parents.put(parent, found);
    }
    return found;
  }

  /**
   * Returns a property and its parents. Compares names without brackets, dashes and case: endpoints
   * and validation do not spell the key of a map as its property does, as in {@code
   * app.clients[Order-Data].password}.
   */
  Stream<RelaxedEntry> atOrAbove(String name) {
    String plain = Spellings.plain(name);
    return IntStream.range(0, plain.length())
        .filter(i -> plain.charAt(i) == '.')
        .mapToObj(i -> byPlainName.get().getOrDefault(plain.substring(0, i + 1), List.of()))
        .flatMap(Collection::stream);
  }

  /** Returns a property and those below it, in any spelling. */
  Stream<RelaxedEntry> atOrBelow(String name) {
    String plain = Spellings.plain(name);
    return byPlainName.get().subMap(plain, plain + Character.MAX_VALUE).values().stream()
        .flatMap(Collection::stream);
  }

  private NavigableMap<String, List<RelaxedEntry>> index() {
    NavigableMap<String, List<RelaxedEntry>> index = new TreeMap<>();
    for (ConfigurationPropertySource source : properties.relaxed()) {
      if (source instanceof IterableConfigurationPropertySource all) {
        for (ConfigurationPropertyName name : all) {
          index
              .computeIfAbsent(Spellings.plain(name.toString()), it -> new ArrayList<>(1))
              .add(new RelaxedEntry(source, name));
        }
      }
    }
    return index;
  }

  private static List<String> namesOf(PropertySource<?> source) {
    return source instanceof EnumerablePropertySource<?> all
        ? Stream.of(all.getPropertyNames()).toList()
        : List.of();
  }

  private static int sizeOf(PropertySource<?> source) {
    if (source instanceof CompositePropertySource composite) {
      return composite.getPropertySources().stream().mapToInt(PropertySnapshot::sizeOf).sum();
    }
    return source.getSource() instanceof Map<?, ?> map ? map.size() : 0;
  }
}
