package dev.latchkey.env.internal.raw;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The properties that the application lists as never empty. A login that a rotating secret replaces
 * may still be empty.
 */
public final class NotEmptyProperties {

  private static final String PROPERTY = "latchkey.lookups.not-empty";

  private final ConfigurableEnvironment environment;
  private final RawProperties properties;

  public NotEmptyProperties(ConfigurableEnvironment environment) {
    this.environment = environment;
    this.properties = new RawProperties(environment);
  }

  /**
   * Refuses empty values.
   *
   * @param secrets returns the text of a secret that startup has read
   * @throws LatchkeyException if one of the properties is empty
   */
  public void check(Function<SecretReference, Optional<String>> secrets) {
    List<String> empty = new ArrayList<>();
    for (String name : names()) {
      PropertySnapshot snapshot = properties.recentSnapshot();
      originIfEmpty(name, snapshot.layers(), secrets)
          .filter(_ -> !snapshot.logins().mayBeEmpty(name))
          .ifPresent(it -> empty.add(Printable.name("%s is empty (%s)".formatted(name, it))));
    }
    if (!empty.isEmpty()) {
      throw new LatchkeyException(
          String.join("\n", empty),
          HiddenReferences.REMOVE_VARIABLE
              + " If the secret itself is empty, store its value. To allow an empty value, remove the name from %s."
                  .formatted(PROPERTY));
    }
  }

  private Optional<Object> originIfEmpty(
      String name, PropertyLayers layers, Function<SecretReference, Optional<String>> secrets) {
    Resolution resolution = new Resolution(layers, properties, secrets);
    try {
      if (!resolution.textOf(name).isEmpty()) {
        return Optional.empty();
      }
    } catch (NotComparableException ex) {
      return Optional.empty(); // an unknown value is not an empty one
    }
    return Optional.of(
        resolution.references().isEmpty()
            ? resolution.values().getLast().origin()
            : resolution.references().getFirst());
  }

  /** The references that these properties need once no variable hides them. */
  public List<SecretReference> references() {
    Set<String> names = new LinkedHashSet<>(names());
    Map<String, Set<String>> references = new HashMap<>();
    if (!names.isEmpty()) {
      properties
          .recentSnapshot()
          .layers()
          .forEachConfigured(
              (name, text) -> {
                if (names.contains(name) && properties.leadsToSecret(text)) {
                  references.putIfAbsent(name, properties.references(text));
                }
              });
    }
    return names.stream()
        .flatMap(name -> references.getOrDefault(name, Set.of()).stream())
        .flatMap(each -> RawProperties.asReference(properties.resolve(each)).stream())
        .filter(each -> properties.override(each) == null)
        .toList();
  }

  private List<String> names() {
    List<String> names = new ArrayList<>();
    Binder.get(environment).bind(PROPERTY, Bindable.listOf(String.class)).ifBound(names::addAll);
    if (!names.isEmpty()) {
      names.removeIf(ReplacedLogins.in(properties)::isUnused);
    }
    return names;
  }
}
