package dev.latchkey.env.internal.raw;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.env.internal.text.Placeholders;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Finds the references that have no effect, because the deployment supplies a value that Spring
 * prefers. A value in one of the application's own files is a visible decision, and does not count.
 */
public final class HiddenReferences {

  private static final Logger logger = LoggerFactory.getLogger(HiddenReferences.class);

  private static final Pattern OF_DEPLOYMENT =
      Pattern.compile(
          "systemProperties|systemEnvironment|commandLineArgs|spring\\.application\\.json"
              + "|(?:Config tree |configserver:|bootstrapProperties-).*");

  /** A file of the application, in its jar or in its project. */
  private static final Pattern PACKAGED =
      Pattern.compile("Config resource .*(?:class ?path|src.main.resources).*");

  private final ConfigurableEnvironment environment;
  private final RawProperties properties;
  private final Iterable<ConfigurationPropertySource> sources;
  private final Map<String, PropertySource<?>> importOf = new HashMap<>();

  public HiddenReferences(ConfigurableEnvironment environment) {
    this.environment = environment;
    this.properties = new RawProperties(environment);
    this.sources = ConfigurationPropertySources.from(properties);
  }

  /** Logs the findings for an application whose imports have been read. */
  public static void warnIn(ConfigurableEnvironment environment) {
    new HiddenReferences(environment)
        .describe(path -> Set.of())
        .forEach(each -> logger.warn("{}", each));
  }

  /**
   * Describes each hidden reference, without any value. Tests and development have none.
   *
   * @param fields returns the fields at the path of an import that the environment has not read
   */
  public List<String> describe(Function<SecretReference, Set<String>> fields) {
    if (!properties.isEnabled()
        || InMemory.isSelected(environment)
        || InMemory.isTestWithAnyStore(environment)
        || environment.matchesProfiles("dev", "development", "local", "test")) {
      return List.of();
    }
    Map<String, String> references = new LinkedHashMap<>();
    for (PropertySource<?> source : properties) {
      if (source instanceof ImportedPropertySource imported) {
        SecretImport of = imported.getSource().imported();
        Stream.concat(
                Stream.of(imported.getPropertyNames()),
                fields.apply(of.path()).stream().map(of.prefix()::concat))
            .forEach(
                name -> {
                  references.putIfAbsent(name, of.field(name).toString());
                  importOf.putIfAbsent(name, source);
                });
      } else if (source instanceof EnumerablePropertySource<?> file && !is(OF_DEPLOYMENT, source)) {
        for (String name : file.getPropertyNames()) {
          if (file.getProperty(name) instanceof String text
              && text.contains("${")
              && !Placeholders.isTooDeep(text)) {
            properties.references(text).forEach(each -> references.putIfAbsent(name, each));
          }
        }
      }
    }
    if (!environment.containsProperty("latchkey.vault.uri")
        && !environment.containsProperty("latchkey.sealed-file")
        && !environment.containsProperty("latchkey.store.type")) {
      // a developer's embedded store
      references.values().removeIf(each -> each.startsWith("vault@"));
    }
    List<String> findings = new ArrayList<>();
    references.forEach(
        (name, reference) ->
            find(name)
                .flatMap(this::hiding)
                .ifPresent(
                    value ->
                        findings.add(
                            Printable.text(
                                "%s does not use %s, because %s takes precedence. To use the secret, first store that value in it, at a path that only this environment uses. Then remove that value from the deployment"
                                    .formatted(name, reference, value.origin())))));
    return findings;
  }

  private Optional<Value> hiding(Value effective) {
    return hides(effective)
        ? Optional.of(effective)
        : variables(effective.text(), properties.mayLeadToSecret(effective.text())).findFirst();
  }

  private boolean hides(Value value) {
    return (is(OF_DEPLOYMENT, value.source()) || isExternalFile(value.source()))
        && !properties.mayLeadToSecret(value.text());
  }

  /**
   * The deployment's values for the placeholders of a text.
   *
   * @param refers whether only a placeholder counts whose fallback is a reference
   */
  private Stream<Value> variables(String text, boolean refers) {
    return Placeholders.in(text).stream()
        .flatMap(
            placeholder -> {
              String fallback = Objects.requireNonNullElse(placeholder.fallback(), "");
              if (SecretReference.isReference(placeholder.name())
                  || (refers && !properties.leadsToSecret(fallback))) {
                return Stream.empty();
              }
              Optional<Value> value = find(placeholder.name());
              return value.isEmpty()
                  ? variables(fallback, refers)
                  : value.filter(this::hides).stream();
            });
  }

  /** Finds the effective value in any spelling of the name, unless it is an imported secret. */
  private Optional<Value> find(String name) {
    ConfigurationPropertyName bound =
        ConfigurationPropertyName.adapt(DataObjectPropertyName.toDashedForm(name), '.');
    for (ConfigurationPropertySource each : sources) {
      if (each.getUnderlyingSource() instanceof PropertySource<?> source) {
        if (source.equals(importOf.get(name))) {
          return Optional.empty();
        }
        ConfigurationProperty property = each.getConfigurationProperty(bound);
        Object value = property != null ? property.getValue() : source.getProperty(name);
        if (value != null) {
          return Optional.of(
              new Value(
                  source,
                  value.toString(),
                  property != null
                      ? property.getOrigin()
                      : PropertySourceOrigin.get(source, name)));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isExternalFile(PropertySource<?> source) {
    return source.getName().startsWith("Config resource ")
        && !is(PACKAGED, source)
        && environment.getPropertySources().stream().anyMatch(each -> is(PACKAGED, each));
  }

  private static boolean is(Pattern names, PropertySource<?> source) {
    return names.matcher(source.getName()).matches();
  }

  private record Value(PropertySource<?> source, String text, @Nullable Origin origin) {

    @Override
    public String toString() {
      return "Value from " + origin;
    }
  }
}
