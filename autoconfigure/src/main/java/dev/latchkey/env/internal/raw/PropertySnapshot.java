package dev.latchkey.env.internal.raw;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyCaching;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The property sources of an environment with the names that they have at one moment, and every
 * index of them. A question about one property therefore does not list all others. Values and their
 * origins are read from the sources each time.
 *
 * @see RawProperties#snapshot
 */
final class PropertySnapshot {

  private final ConfigurableEnvironment environment;
  private final List<Listing> listings;
  private final RawProperties properties;

  private final Supplier<NavigableMap<String, List<RelaxedEntry>>> byPlainName = once(this::index);
  private final Supplier<PropertyLayers> layers = once(() -> layers(_ -> Set.of()));
  private final Supplier<Map<String, Set<String>>> mentions = once(this::findMentions);
  private final Supplier<ReplacedLogins> logins = once(() -> new ReplacedLogins(this));
  private final Map<Predicate<String>, List<Entry>> selections = new ConcurrentHashMap<>();
  private final Map<ConfigurationPropertyName, List<ConfigurationPropertyName>> parents =
      new ConcurrentHashMap<>();

  /** A property as its source spells it. */
  record Entry(PropertySource<?> source, String name) {}

  /** A property as Spring Boot binds it. */
  record RelaxedEntry(ConfigurationPropertySource source, ConfigurationPropertyName name) {}

  private record Listing(PropertySource<?> source, int size, List<String> names) {

    @SuppressWarnings("ReferenceEquality") // a source equals its replacement
    boolean describes(PropertySource<?> other) {
      return source == other && size == sizeOf(other);
    }

    Stream<Entry> select(Predicate<String> selection) {
      return names.stream()
          .filter(selection)
          .map(name -> new Entry(JasyptWrappers.unwrap(source), name));
    }
  }

  PropertySnapshot(ConfigurableEnvironment environment) {
    this.environment = environment;
    this.listings =
        environment.getPropertySources().stream()
            .map(each -> new Listing(each, sizeOf(each), namesOf(each)))
            .toList();
    this.properties = new RawProperties(environment, indexed(environment));
  }

  /**
   * For each name that a mutable source lacks, Spring Boot would list all its names again. An
   * immutable source keeps the index that the environment has for it.
   */
  private static List<ConfigurationPropertySource> indexed(ConfigurableEnvironment environment) {
    IdentityHashMap<Object, ConfigurationPropertySource> immutable = new IdentityHashMap<>();
    for (ConfigurationPropertySource each : ConfigurationPropertySources.get(environment)) {
      if (each.getUnderlyingSource() instanceof PropertySourceInfo source && source.isImmutable()) {
        immutable.put(source, each);
      }
    }
    List<ConfigurationPropertySource> sources = new ArrayList<>();
    for (ConfigurationPropertySource each :
        ConfigurationPropertySources.from(new RawProperties(environment))) {
      sources.add(immutable.getOrDefault(each.getUnderlyingSource(), each));
    }
    ConfigurationPropertyCaching.get(sources).enable();
    return sources;
  }

  /** Returns whether the environment has the same sources, each of the same size. This is quick. */
  boolean hasSameSources() {
    int position = 0;
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (position == listings.size() || !listings.get(position++).describes(source)) {
        return false;
      }
    }
    return position == listings.size();
  }

  /**
   * Returns whether each source still has the same names, which takes listing them. A source that
   * cannot list its names is asked again.
   */
  boolean hasSameNames() {
    parents.clear();
    return listings.stream().allMatch(each -> each.names.equals(namesOf(each.source)));
  }

  /** Returns the current values of these names. */
  RawProperties properties() {
    return properties;
  }

  PropertyLayers layers() {
    return layers.get();
  }

  /**
   * Returns layers that also have the imports that the environment has not read.
   *
   * @param fields returns the fields at the path of such an import
   */
  PropertyLayers layers(Function<SecretReference, Set<String>> fields) {
    return PropertyLayers.of(properties.relaxed(), environment, fields);
  }

  ReplacedLogins logins() {
    return logins.get();
  }

  /** Returns the properties whose written name fits, and parses no name for that. */
  List<Entry> select(Predicate<String> selection) {
    return selections.computeIfAbsent(
        selection, _ -> listings.stream().flatMap(each -> each.select(selection)).toList());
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

  /** Returns the canonical names of the properties in all sources that list theirs. */
  Stream<String> names() {
    return byPlainName.get().values().stream()
        .flatMap(Collection::stream)
        .map(each -> each.name.toString())
        .distinct();
  }

  /**
   * Returns a property in each spelling. Compares names without brackets, dashes and case:
   * endpoints and validation do not spell the key of a map as its property does, as in {@code
   * app.clients[Order-Data].password}.
   */
  Stream<RelaxedEntry> at(String name) {
    return byPlainName.get().getOrDefault(Spellings.plain(name), List.of()).stream();
  }

  /** Returns a property and its parents, in any spelling. */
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

  /** Returns the properties whose name or placeholder is a spelling of a variable's name. */
  Set<String> mentioning(String variable) {
    return mentions.get().getOrDefault(Spellings.bare(variable), Set.of());
  }

  private Map<String, Set<String>> findMentions() {
    Map<String, Set<String>> found = new HashMap<>();
    layers()
        .forEachConfigured(
            (name, text) ->
                Stream.concat(Stream.of(name), Placeholders.namesIn(text))
                    .map(Spellings::bare)
                    .forEach(
                        it -> found.computeIfAbsent(it, _ -> new LinkedHashSet<>()).add(name)));
    return found;
  }

  private NavigableMap<String, List<RelaxedEntry>> index() {
    NavigableMap<String, List<RelaxedEntry>> index = new TreeMap<>();
    for (ConfigurationPropertySource source : properties.relaxed()) {
      if (source instanceof IterableConfigurationPropertySource all) {
        for (ConfigurationPropertyName name : all) {
          index
              .computeIfAbsent(Spellings.plain(name.toString()), _ -> new ArrayList<>(1))
              .add(new RelaxedEntry(source, name));
        }
      }
    }
    return index;
  }

  /** Holds no lock, since the thread that reads an import asks for the snapshot too. */
  private static <T> Supplier<T> once(Supplier<T> computation) {
    AtomicReference<@Nullable T> known = new AtomicReference<>();
    return () -> {
      T value = known.get();
      if (value == null) {
        value = computation.get();
        known.set(value);
      }
      return value;
    };
  }

  private static List<String> namesOf(PropertySource<?> source) {
    return JasyptWrappers.unwrap(source) instanceof EnumerablePropertySource<?> all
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
