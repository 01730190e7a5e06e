package dev.latchkey.autoconfigure.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NearestName;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Refuses properties under {@code latchkey.} that nothing reads: a typo must not leave a protection
 * off.
 */
public final class UnknownProperties implements BeanDefinitionRegistryPostProcessor, Ordered {

  private static final Logger logger = LoggerFactory.getLogger(UnknownProperties.class);

  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("latchkey");

  private final Environment environment;
  private final ClassLoader classLoader;

  public UnknownProperties(Environment environment, ClassLoader classLoader) {
    this.environment = environment;
    this.classLoader = classLoader;
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    refuse();
  }

  /**
   * Checks all properties.
   *
   * @throws LatchkeyException naming each property that nothing reads, and the nearest name
   */
  void refuse() {
    List<ConfigurationPropertyName> known =
        EffectiveProperty.existsBelow("latchkey", environment)
            ? KnownProperties.in(classLoader)
            : List.of();
    if (known.isEmpty()) {
      return; // nothing to check, or repackaged without the metadata
    }
    PropertyGroups groups = new PropertyGroups(known);
    MistypedVariables mistyped = new MistypedVariables(known);
    Map<String, Optional<String>> unknown = new LinkedHashMap<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names) {
        names.stream()
            .filter(ROOT::isAncestorOf)
            .forEach(name -> refuseValueOfGroup(name, source, groups));
      }
      if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables) {
        Stream.of(variables.getPropertyNames()).forEach(mistyped::refuse);
      }
      namesIn(source)
          .filter(ROOT::isAncestorOf)
          .filter(name -> known.stream().noneMatch(each -> isFor(each, name)))
          .forEach(name -> unknown.put(name.toString(), nearest(name, known)));
    }
    unknown.entrySet().removeIf(each -> isOfAnotherModule(each.getKey(), each.getValue(), known));
    if (!unknown.isEmpty()) {
      throw refused(unknown, groups);
    }
  }

  /** Of environment variables, only those that are spelled like properties. */
  private static Stream<ConfigurationPropertyName> namesIn(ConfigurationPropertySource source) {
    if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables) {
      return Stream.of(variables.getPropertyNames())
          .filter(name -> name.startsWith("latchkey."))
          .map(name -> ConfigurationPropertyName.adapt(name, '.'));
    }
    return source instanceof IterableConfigurationPropertySource names
        ? names.stream()
        : Stream.empty();
  }

  private static void refuseValueOfGroup(
      ConfigurationPropertyName name, ConfigurationPropertySource source, PropertyGroups groups) {
    ConfigurationProperty property = source.getConfigurationProperty(name);
    if (property != null) {
      groups
          .linesInsteadOf(name, property.getValue())
          .ifPresent(
              lines -> {
                throw new LatchkeyException(
                    EffectiveProperty.withOrigin(name.toString(), property.getOrigin())
                        + " cannot have a value: it groups other properties",
                    "Write %s".formatted(lines));
              });
    }
  }

  /** A module that is not on the class path may have it. */
  private static boolean isOfAnotherModule(
      String name, Optional<String> nearest, List<ConfigurationPropertyName> known) {
    String group = ConfigurationPropertyName.of(name).getElement(1, Form.UNIFORM);
    boolean isAnother =
        nearest.isEmpty()
            && known.stream().noneMatch(each -> each.getElement(1, Form.UNIFORM).equals(group));
    if (isAnother) {
      logger.warn("{} is ignored: no module of Latchkey on the class path has it", name);
    }
    return isAnother;
  }

  private LatchkeyException refused(Map<String, Optional<String>> unknown, PropertyGroups groups) {
    List<String> lines =
        unknown.keySet().stream()
            .map(name -> EffectiveProperty.withOrigin(name, name, environment))
            .toList();
    List<String> actions = new ArrayList<>();
    unknown.forEach(
        (name, nearest) ->
            actions.add(
                nearest
                    .map(
                        each ->
                            unknown.size() == 1
                                ? "Did you mean '%s'?".formatted(each)
                                : "%s: did you mean '%s'?".formatted(name, each))
                    .or(
                        () ->
                            groups
                                .valueAbove(ConfigurationPropertyName.of(name))
                                .map("Set %s itself: it takes a value."::formatted))
                    .or(
                        () ->
                            groups
                                .namesBeside(ConfigurationPropertyName.of(name))
                                .map(
                                    names ->
                                        "Below %s, there are: %s."
                                            .formatted(
                                                name.substring(0, name.lastIndexOf('.')), names)))
                    .orElse("Remove %s, or add the module that it belongs to.".formatted(name))));
    return new LatchkeyException(
        (lines.size() == 1 ? "There is no property %s" : "There are no properties %s")
            .formatted(String.join(", ", lines)),
        String.join(" ", actions));
  }

  /** The nearest known name, with the names of keysets and secrets as they are given. */
  private static Optional<String> nearest(
      ConfigurationPropertyName name, List<ConfigurationPropertyName> known) {
    TreeSet<String> candidates = new TreeSet<>();
    for (ConfigurationPropertyName each : known) {
      if (each.getNumberOfElements() == name.getNumberOfElements()) {
        candidates.add(
            String.join(
                ".",
                IntStream.range(0, each.getNumberOfElements())
                    .mapToObj(
                        i ->
                            (PropertyGroups.isAny(each, i) ? name : each)
                                .getElement(i, Form.ORIGINAL))
                    .toList()));
      }
    }
    return NearestName.of(name.toString(), candidates);
  }

  private static boolean isFor(ConfigurationPropertyName known, ConfigurationPropertyName name) {
    int elements = name.getNumberOfElements();
    while (elements > 1 && name.isNumericIndex(elements - 1)) {
      elements--; // an element of a list
    }
    return known.getNumberOfElements() == elements
        && IntStream.range(0, elements)
            .allMatch(
                i ->
                    PropertyGroups.isAny(known, i)
                        || known
                            .getElement(i, Form.UNIFORM)
                            .equals(name.getElement(i, Form.UNIFORM)));
  }
}
