package dev.latchkey.env.internal.raw;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Finds the references that have no effect, because the deployment supplies a value that Spring
 * prefers. A value in one of the application's own files is a visible decision, and does not count.
 * Also finds the imported values that a reference outranks.
 */
public final class HiddenReferences {

  static final String REMOVE_VARIABLE =
      "An empty variable takes precedence over the stored secret, so remove the variable from the deployment. With Compose, remove its line under 'environment' too.";

  private static final Logger logger = LoggerFactory.getLogger(HiddenReferences.class);

  private final ConfigurableEnvironment environment;
  private final RawProperties properties;

  public HiddenReferences(ConfigurableEnvironment environment) {
    this.environment = environment;
    this.properties = new RawProperties(environment);
  }

  /**
   * Describes each hidden reference, without any value, for a process that does not compare.
   *
   * @param fields returns the fields at the path of an import that the environment has not read
   */
  public List<String> describe(Function<SecretReference, Set<String>> fields) {
    return environment.getActiveProfiles().length > 0
            && ProcessKind.mayUseDevelopersStore(environment)
        ? List.of()
        : find(fields, this::isComparable).stream()
            .filter(each -> !each.isOutranked())
            .map(each -> each.uncompared("Only the running application compares").text())
            .toList();
  }

  /** Searches an application whose imports have been read. Development has none. */
  public List<HiddenProperty> find() {
    return unlessExempt(find(path -> Set.of(), this::isComparable));
  }

  /**
   * Refuses to start an application in which an empty variable replaces a secret. Development
   * starts.
   */
  public void refuseEmptyVariables() {
    refuse(unlessExempt(findEmptied(path -> Set.of())));
  }

  /**
   * Refuses the same for an application in another process, unless it may be development.
   *
   * @param fields returns the fields at the path of an import that the environment has not read
   */
  public void predictEmptyVariables(Function<SecretReference, Set<String>> fields) {
    if (!ProcessKind.mayUseDevelopersStore(environment)) {
      refuse(findEmptied(fields));
    }
  }

  private List<HiddenProperty> findEmptied(Function<SecretReference, Set<String>> fields) {
    return find(fields, reference -> true).stream()
        .filter(HiddenProperty::isEmptied)
        .filter(it -> !properties.recentSnapshot().logins().mayBeEmpty(it.name()))
        .toList();
  }

  private static void refuse(List<HiddenProperty> emptied) {
    if (!emptied.isEmpty()) {
      throw new LatchkeyException(
          emptied.stream()
              .map(it -> Printable.name(it.describeEmptied()))
              .collect(Collectors.joining("\n")),
          REMOVE_VARIABLE
              + " To leave the property empty on purpose, write '%s=' in the configuration file of this profile."
                  .formatted(Printable.name(emptied.get(0).name())));
    }
  }

  private List<HiddenProperty> unlessExempt(List<HiddenProperty> found) {
    return found.isEmpty() || ProcessKind.usesDevelopersStore(environment) ? List.of() : found;
  }

  private List<HiddenProperty> find(
      Function<SecretReference, Set<String>> fields, Predicate<String> counts) {
    if (!properties.isEnabled()) {
      return List.of();
    }
    PropertySnapshot snapshot = properties.snapshot();
    PropertyLayers layers = snapshot.layers(fields);
    Map<String, List<HiddenProperty>> found = new LinkedHashMap<>();
    layers.forEachConfigured(
        (name, text) -> {
          try {
            properties.references(text).stream()
                .filter(counts)
                .findFirst()
                .ifPresent(it -> found.computeIfAbsent(name, key -> find(name, it, layers)));
          } catch (RuntimeException ex) { // the message of another library may contain a value
            logger.debug("Property {} was not examined: {}", name, ex.getClass().getName());
          }
        });
    found.values().removeIf(List::isEmpty);
    found.keySet().removeIf(name -> snapshot.logins().isUnused(name));
    return found.values().stream().flatMap(List::stream).toList();
  }

  private List<HiddenProperty> find(String name, String reference, PropertyLayers layers) {
    List<HiddenProperty> found = new ArrayList<>();
    RawValue effective = layers.property(name).orElseThrow();
    Stream<RawValue> hiding =
        hides(effective)
            ? Stream.of(effective)
            : variables(effective.text(), properties.mayLeadToSecret(effective.text()), layers);
    hiding.forEach(it -> found.add(new HiddenProperty(name, reference, it, layers, properties)));
    if (found.isEmpty() && !properties.references(effective.text()).isEmpty()) {
      HiddenProperty.outrankedBy(effective, reference, layers, properties).ifPresent(found::add);
    }
    return found;
  }

  /** Without a store of its own, a deployment has no secret at {@code vault@} to compare with. */
  private boolean isComparable(String reference) {
    return !reference.startsWith("vault@")
        || (!StoreChoice.isInMemory(environment) && StoreChoice.isMadeIn(environment));
  }

  private boolean hides(RawValue value) {
    return !value.layer().isOwn() && !properties.mayLeadToSecret(value.text());
  }

  /**
   * The deployment's values for the placeholders of a text.
   *
   * @param refers whether only a placeholder counts whose fallback is a reference
   */
  private Stream<RawValue> variables(String text, boolean refers, PropertyLayers layers) {
    return Placeholders.in(text).stream()
        .distinct()
        .flatMap(
            placeholder -> {
              String fallback = Objects.requireNonNullElse(placeholder.fallback(), "");
              if (SecretReference.isReference(placeholder.name())
                  || (refers && !properties.leadsToSecret(fallback))) {
                return Stream.empty();
              }
              Optional<RawValue> value = layers.placeholder(placeholder.name());
              return value.isEmpty()
                  ? variables(fallback, refers, layers)
                  : value.filter(this::hides).stream();
            });
  }
}
