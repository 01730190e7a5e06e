package dev.latchkey.env.internal;

import static java.util.stream.Collectors.groupingBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.follow.FixedProperties;
import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReferenceUse;
import dev.latchkey.env.internal.raw.ReferenceUses;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.function.SingletonSupplier;

/** Decides which references and imports follow their source, and knows their properties. */
final class FollowedReferences {

  static final String PROPERTY = "latchkey.lookups.follow";

  private final RawProperties properties;
  private final Set<SecretReference> annotated = ConcurrentHashMap.newKeySet();
  private final Map<SecretReference, Set<SecretReference>> namedByPath = new ConcurrentHashMap<>();
  private final Map<SecretImport, Boolean> imports = new ConcurrentHashMap<>();

  private volatile FixedProperties fixed = new FixedProperties(List.of(), Set.of());

  /**
   * The references that only fixed properties use. A property source does not know which property
   * asks.
   */
  private volatile Set<SecretReference> ofFixed = Set.of();

  /** The references of properties by their paths. Spares most polls a search of all properties. */
  private volatile Supplier<Map<SecretReference, List<SecretReference>>> ofProperties = Map::of;

  FollowedReferences(RawProperties properties) {
    this.properties = properties;
  }

  /** Finds the references in the current property sources. */
  void survey() {
    fixed = FixedProperties.in(ConfigurationPropertySources.from(properties));
    Set<SecretReference> found = new HashSet<>();
    Set<SecretReference> ofOthers = new HashSet<>();
    for (ReferenceUse use : ReferenceUses.in(properties).all()) {
      parse(use.reference()).ifPresent((fixed.contain(use.property()) ? found : ofOthers)::add);
    }
    found.removeAll(ofOthers);
    ofFixed = found;
    imports.clear();
    searchAgain();
  }

  /** Lets the next question for the {@link #needed} fields of a path search the properties. */
  void searchAgain() {
    ofProperties =
        SingletonSupplier.of(
            () -> properties().keySet().stream().collect(groupingBy(each -> each.at(null))));
  }

  /** A secret in the property is not looked up: startup refuses it later. */
  static boolean areWantedIn(ConfigurableEnvironment environment) {
    RawProperties properties = new RawProperties(environment);
    String raw = properties.raw(PROPERTY);
    return raw != null
        && !properties.leadsToSecret(raw)
        && environment.getProperty(PROPERTY, Boolean.class, false);
  }

  FixedProperties fixed() {
    return fixed;
  }

  /** Notes the references in a text that is not a property, for example in an annotation. */
  void noteIn(String text) {
    Placeholders.in(text).forEach(each -> parse(each.name()).ifPresent(annotated::add));
    if (!properties.imports().isEmpty()) {
      properties.references(text).forEach(each -> parse(each).ifPresent(this::note));
    }
  }

  /** Notes a reference that was resolved. */
  void note(SecretReference reference) {
    namedByPath
        .computeIfAbsent(reference.at(null), path -> ConcurrentHashMap.newKeySet())
        .add(reference.withoutOptions());
  }

  /** Returns the references that were resolved, or that an annotation names. */
  Stream<SecretReference> named() {
    return namedByPath.values().stream().flatMap(Set::stream);
  }

  /** Returns the fields of a path that a placeholder names, and that a new version must have. */
  Stream<SecretReference> needed(SecretReference path) {
    return Stream.concat(
        ofProperties.get().getOrDefault(path, List.of()).stream(),
        namedByPath.getOrDefault(path, Set.of()).stream());
  }

  boolean contain(SecretReference reference) {
    SecretReference plain = reference.withoutOptions();
    return reference.version() == null && (!ofFixed.contains(plain) || annotated.contains(plain));
  }

  boolean contain(SecretImport imported) {
    return imports.computeIfAbsent(
        imported,
        each ->
            each.path().version() == null
                && !fixed.contain(each.prefix())
                && properties.overrides(each.path()).isEmpty());
  }

  List<SecretConfigDataResource> imports() {
    return allImports().filter(each -> contain(each.imported())).toList();
  }

  /** Returns the properties that resolve to each followed reference, also through others. */
  Map<SecretReference, SortedSet<String>> properties() {
    Map<SecretReference, SortedSet<String>> found = resolvingTo(false);
    found.keySet().removeIf(each -> !contain(each));
    return found;
  }

  /** Returns the fixed properties that resolve to each reference. */
  Map<SecretReference, SortedSet<String>> fixedProperties() {
    return resolvingTo(true);
  }

  /** Returns the imports whose paths can change, followed or not. */
  List<SecretConfigDataResource> unpinnedImports() {
    return allImports()
        .filter(each -> each.imported().path().version() == null)
        .filter(each -> properties.overrides(each.imported().path()).isEmpty())
        .toList();
  }

  private Stream<SecretConfigDataResource> allImports() {
    return properties.imports().stream().map(ImportedPropertySource::getSource);
  }

  private Map<SecretReference, SortedSet<String>> resolvingTo(boolean areFixed) {
    Map<SecretReference, SortedSet<String>> found = new HashMap<>();
    ReferenceUses.in(properties)
        .texts()
        .forEach(
            (property, text) -> {
              for (String each :
                  fixed.contain(property) == areFixed
                      ? properties.references(text)
                      : Set.<String>of()) {
                parse(each)
                    .filter(reference -> properties.override(reference) == null)
                    .ifPresent(
                        it -> found.computeIfAbsent(it, key -> new TreeSet<>()).add(property));
              }
            });
    return found;
  }

  /** Returns empty if it is not a reference, or is pinned to a version. */
  private Optional<SecretReference> parse(String name) {
    try {
      return Optional.of(properties.resolve(name))
          .filter(SecretReference::isReference)
          .map(SecretReference::parse)
          .filter(reference -> reference.version() == null)
          .map(SecretReference::withoutOptions);
    } catch (LatchkeyException mistyped) {
      return Optional.empty(); // reported to what reads it
    }
  }
}
