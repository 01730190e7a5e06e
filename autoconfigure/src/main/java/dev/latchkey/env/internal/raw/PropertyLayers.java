package dev.latchkey.env.internal.raw;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.secret.SecretReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.ResourcePropertySource;

/**
 * The raw values of a snapshot with their sources, as they are or without one value. Looks up no
 * secret: an imported property has the reference to its field as its text.
 */
final class PropertyLayers {

  /** A file of the application, in its jar or in its project. */
  private static final Pattern PACKAGED =
      Pattern.compile("Config resource .*(?:class ?path|src.main.resources).*");

  private static final Pattern OF_APPLICATION =
      Pattern.compile("defaultProperties|applicationInfo|random|class path resource .*");

  /** Such a file belongs to one machine, even if a build has packaged it. */
  private static final Pattern DOTENV = Pattern.compile("\\.env[\\]\\[.']");

  private final List<PropertyLayer> layers;
  private final List<RawValue> removed;

  private PropertyLayers(List<PropertyLayer> layers, List<RawValue> removed) {
    this.layers = layers;
    this.removed = removed;
  }

  /**
   * @param fields returns the fields at the path of an import that the environment has not read
   */
  static PropertyLayers of(
      Iterable<ConfigurationPropertySource> sources,
      ConfigurableEnvironment environment,
      Function<SecretReference, Set<String>> fields) {
    boolean hasPackaged =
        environment.getPropertySources().stream()
            .anyMatch(each -> PACKAGED.matcher(each.getName()).matches());
    List<PropertyLayer> layers = new ArrayList<>();
    for (ConfigurationPropertySource each : sources) {
      if (each.getUnderlyingSource() instanceof ImportedPropertySource imported) {
        layers.add(PropertyLayer.of(asReferences(imported, fields), true));
      } else if (each.getUnderlyingSource() instanceof PropertySource<?> source) {
        boolean repeats = onlyRepeatsVariables(source, environment);
        layers.add(new PropertyLayer(source, each, isOwn(source, hasPackaged), repeats));
      }
    }
    return new PropertyLayers(layers, List.of());
  }

  /** The library spring-dotenv answers with environment variables, also if it has found no file. */
  private static boolean onlyRepeatsVariables(
      PropertySource<?> source, ConfigurableEnvironment environment) {
    return isOfDotenvLibrary(source)
        && !new ClassPathResource(".env.properties").exists() // its settings before version 5
        && !environment.containsProperty("springdotenv.directory")
        && !environment.containsProperty("springdotenv.filename")
        && Files.notExists(Path.of(".env"))
        && !new ClassPathResource(".env").exists();
  }

  /** Returns whether a source has the variables of a {@code .env} file. */
  static boolean isDotenv(PropertySource<?> source) {
    return DOTENV.matcher(source.getName()).find() || isOfDotenvLibrary(source);
  }

  private static boolean isOfDotenvLibrary(PropertySource<?> source) {
    return source.getName().startsWith("dotenvPropertySource")
        || source.getClass().getName().startsWith("me.paulschwarz.springdotenv.");
  }

  private static PropertySource<?> asReferences(
      ImportedPropertySource source, Function<SecretReference, Set<String>> fields) {
    SecretImport of = source.getSource().imported();
    Map<String, Object> references = new LinkedHashMap<>();
    Stream.concat(
            Stream.of(source.getPropertyNames()),
            fields.apply(of.path()).stream().map(of.prefix()::concat))
        .forEach(name -> references.put(name, "${" + of.field(name) + "}"));
    return new OriginTrackedMapPropertySource(source.getName(), references, /* immutable= */ true);
  }

  private static boolean isOwn(PropertySource<?> source, boolean hasPackaged) {
    String name =
        (source instanceof ResourcePropertySource file ? file.withResourceName() : source)
            .getName();
    return !DOTENV.matcher(name).find()
        && (OF_APPLICATION.matcher(name).matches()
            || PACKAGED.matcher(name).matches()
            || (name.startsWith("Config resource ") && !hasPackaged));
  }

  /** The same layers without one variable, argument or line. The rest of its source stays. */
  PropertyLayers without(RawValue value) {
    return new PropertyLayers(layers, Stream.concat(removed.stream(), Stream.of(value)).toList());
  }

  /** Passes the names and texts of configuration that is in memory, also if it is overridden. */
  void forEachConfigured(BiConsumer<String, String> action) {
    for (PropertyLayer layer : layers) {
      if (layer.source() instanceof MapPropertySource map
          && !map.getName().matches("system(?:Properties|Environment)")) {
        for (String name : map.getPropertyNames()) {
          if (map.getSource().get(name) instanceof CharSequence text) {
            action.accept(name, text.toString());
          }
        }
      }
    }
  }

  /** Returns whether a value is in a layer of higher precedence than another value. */
  boolean outranks(RawValue value, RawValue other) {
    return layers.indexOf(value.layer()) < layers.indexOf(other.layer());
  }

  /** Finds a property in any spelling. Only placeholders use a name in upper case. */
  Optional<RawValue> property(String name) {
    return name.matches("[A-Z0-9_]+") ? placeholder(name) : find(name, Spellings.relaxed(name));
  }

  /** Finds the value of a placeholder, for which Spring Boot relaxes only a canonical name. */
  Optional<RawValue> placeholder(String name) {
    return Spellings.isForeignSecret(name)
        ? Optional.empty()
        : find(name, ConfigurationPropertyName.ofIfValid(name));
  }

  private Optional<RawValue> find(String name, @Nullable ConfigurationPropertyName relaxed) {
    for (PropertyLayer layer : layers) {
      Optional<RawValue> value = layer.find(name, relaxed);
      while (value.isPresent() && removed.stream().anyMatch(value.get()::isSameEntry)) {
        value = value.get().otherSpellings().flatMap(rest -> rest.find(name, relaxed));
      }
      if (value.isPresent() && removed.stream().noneMatch(value.get()::repeats)) {
        return value;
      }
    }
    return Optional.empty();
  }
}
