package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.raw.JasyptWrappers;
import dev.latchkey.env.internal.raw.NotEmptyProperties;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReferenceUse;
import dev.latchkey.env.internal.raw.ReferenceUses;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.internal.NearestName;
import dev.latchkey.secret.SecretReference;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * The references in the configuration of an application. To find them, nothing is looked up.
 *
 * @param lookups references that startup looks up
 * @param optional those of them that have a fallback wherever they are used, or are still hidden
 * @param followed values in the form of a rotating secret's path, with any prefix. Before one is
 *     shown, see {@link #answeredBy}
 */
public record ConfiguredReferences(
    ConfigurableEnvironment environment,
    Set<SecretReference> lookups,
    Set<SecretReference> optional,
    Set<SecretReference> followed) {

  /**
   * Finds all references that are not overridden.
   *
   * @throws LatchkeyException if one is mistyped, unless the application runs: a property that is
   *     added later must not break a report
   */
  public static ConfiguredReferences in(ConfigurableEnvironment environment) {
    ConfigurableEnvironment known = withoutSecrets(environment);
    RawProperties properties = new RawProperties(known);
    Set<SecretReference> lookups = new LinkedHashSet<>();
    Set<SecretReference> required = new HashSet<>();
    ReferenceUses uses = ReferenceUses.in(properties);
    boolean isStrict =
        PropertyLookups.in(environment)
            .map(PropertyLookups::reader)
            .filter(StartupReader::isComplete)
            .isEmpty();
    if (isStrict) {
      uses.refuseMistakes();
    }
    for (ReferenceUse use : uses.all()) {
      SecretReference reference = isStrict ? SecretReference.parse(use.reference()) : use.parsed();
      if (reference != null && properties.override(reference) == null) {
        lookups.add(reference);
        if (!use.hasFallback()) {
          required.add(reference);
        }
      }
    }
    for (ImportedPropertySource each : new RawProperties(environment).imports()) {
      lookups.add(each.getSource().imported().path());
      if (!each.getSource().mayBeMissing()) {
        required.add(each.getSource().imported().path());
      }
    }
    // policies and backups must be complete before the variables are removed
    lookups.addAll(new NotEmptyProperties(known).references());
    lookups.addAll(ReplacedLogins.in(properties).referencesInDoubt());
    Set<SecretReference> optional = new HashSet<>(lookups);
    optional.removeAll(required);
    Set<SecretReference> followed = new LinkedHashSet<>();
    for (String path : uses.paths()) {
      try {
        followed.add(SecretReference.parsePath(path));
      } catch (LatchkeyException ex) {
        // some other text, such as an email address
      }
    }
    return new ConfiguredReferences(known, lookups, optional, followed);
  }

  /**
   * Leaves out the values that only have the form of a path, such as email addresses and passwords:
   * they are meant for no source, and {@code latchkey.secrets} does not declare them.
   */
  public ConfiguredReferences answeredBy(Set<String> prefixes) {
    Collection<String> declared =
        Binder.get(environment)
            .bind("latchkey.secrets", Bindable.mapOf(String.class, String.class))
            .orElse(Map.of())
            .values();
    Set<SecretReference> paths = new LinkedHashSet<>(followed);
    paths.removeIf(it -> !isMeantFor(prefixes, it) && !declared.contains(it.toString()));
    return new ConfiguredReferences(environment, lookups, optional, paths);
  }

  /** A prefix counts as mistyped only before a path with a slash, which an address never has. */
  private static boolean isMeantFor(Set<String> prefixes, SecretReference value) {
    return prefixes.contains(value.prefix())
        || (value.path().contains("/") && NearestName.of(value.prefix(), prefixes).isPresent());
  }

  /** Returns the names of the properties by the lookup or the rotating secret that they contain. */
  public Map<SecretReference, Set<String>> properties() {
    ReferenceUses uses = ReferenceUses.in(new RawProperties(environment));
    Map<SecretReference, Set<String>> names = new HashMap<>();
    BiConsumer<@Nullable SecretReference, String> add =
        (reference, name) -> {
          if (reference != null) {
            names.computeIfAbsent(reference, key -> new LinkedHashSet<>()).add(name);
          }
        };
    uses.all().forEach(each -> add.accept(each.parsed(), each.property()));
    Map<String, SecretReference> paths = new HashMap<>();
    followed.forEach(each -> paths.put(each.toString(), each));
    uses.texts().forEach((name, text) -> add.accept(paths.get(text), name));
    return names;
  }

  /** Returns which lookups are polled while the application runs. */
  public Predicate<SecretReference> following() {
    boolean isWanted = FollowedReferences.areWantedIn(environment);
    return reference -> isWanted && reference.version() == null;
  }

  private static ConfigurableEnvironment withoutSecrets(ConfigurableEnvironment environment) {
    AbstractEnvironment known = new AbstractEnvironment() {};
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (!source.getName().equals(RawProperties.REFERENCES)
          && !(JasyptWrappers.unwrap(source) instanceof ImportedPropertySource)
          && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
        known.getPropertySources().addLast(source);
      }
    }
    known.setIgnoreUnresolvableNestedPlaceholders(true);
    ConfigurationPropertySources.attach(known);
    return known;
  }
}
