package dev.latchkey.autoconfigure.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Modules;
import dev.latchkey.property.internal.UnknownPropertyException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Refuses properties under {@code latchkey.} that nothing reads: a typo must not leave a protection
 * off.
 */
public final class UnknownProperties implements BeanDefinitionRegistryPostProcessor, Ordered {

  private static final Logger logger = LoggerFactory.getLogger(UnknownProperties.class);

  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("latchkey");

  /** The last elements of the properties that every client has. */
  private static final Set<String> OF_CLIENTS = Set.of("secret", "usernamefield", "passwordfield");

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
    Map<ConfigurationPropertyName, Boolean> unknown = new LinkedHashMap<>();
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
          .forEach(name -> unknown.merge(name, isOfJvm(source), Boolean::logicalAnd));
    }
    if (!unknown.isEmpty()) {
      warnOrRefuse(unknown, groups, new NearestProperty(known));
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
                throw new UnknownPropertyException(
                    withOrigin(name, property.getOrigin())
                        + " cannot have a value: it groups other properties",
                    "Write %s".formatted(lines));
              });
    }
  }

  /**
   * @param unknown for each name, whether it is set as a system property only
   */
  private void warnOrRefuse(
      Map<ConfigurationPropertyName, Boolean> unknown,
      PropertyGroups groups,
      NearestProperty nearest) {
    Set<ConfigurationPropertyName> refused = new LinkedHashSet<>();
    unknown.forEach(
        (name, isOfJvm) -> {
          if (isTolerated(name, isOfJvm, nearest)) {
            logger.warn("{} is ignored: no module of Latchkey on the class path has it", name);
          } else {
            refused.add(name);
          }
        });
    if (!refused.isEmpty()) {
      throw refused(refused, groups, nearest);
    }
  }

  /** Whether a property is in an unknown group, and may be set for a good reason. */
  private boolean isTolerated(
      ConfigurationPropertyName name, boolean isOfJvm, NearestProperty nearest) {
    String group = name.getElement(1, Form.UNIFORM);
    return nearest.known().stream()
            .noneMatch(each -> each.getElement(1, Form.UNIFORM).equals(group))
        && nearest.mistyped(name).isEmpty()
        && (mayLackModule(group)
            || isOfClient(name)
            || (isOfJvm
                && nearest.shortened(name).isEmpty()
                && nearest.nestedGroup(name).isEmpty()));
  }

  /**
   * A shared configuration may have a group without its module: a store, a reference or a client
   * that needs the module fails startup itself. Nothing would notice that security is missing.
   */
  private static boolean mayLackModule(String group) {
    return !group.equals("security") && Modules.of("latchkey." + group).isPresent();
  }

  /** A client of the application's own has no metadata. A secret that no client uses is refused. */
  private boolean isOfClient(ConfigurationPropertyName name) {
    return OF_CLIENTS.contains(name.getLastElement(Form.UNIFORM))
        || EffectiveProperty.find(name.chop(2).append("secret"), environment).isPresent();
  }

  /** Build tools and tests set system properties for purposes of their own. */
  private static boolean isOfJvm(ConfigurationPropertySource source) {
    return source.getUnderlyingSource() instanceof PropertySource<?> properties
        && properties.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
  }

  private LatchkeyException refused(
      Set<ConfigurationPropertyName> unknown, PropertyGroups groups, NearestProperty nearest) {
    List<String> lines = new ArrayList<>();
    List<String> actions = new ArrayList<>();
    for (ConfigurationPropertyName name : unknown) {
      lines.add(
          withOrigin(
              name,
              EffectiveProperty.find(name, environment)
                  .map(ConfigurationProperty::getOrigin)
                  .orElse(null)));
      String question = unknown.size() == 1 ? "Did you mean" : name + ": did you mean";
      String subject = unknown.size() == 1 ? "it" : name.toString();
      actions.add(
          nearest
              .mistyped(name)
              .or(() -> nearest.shortened(name))
              .map(each -> "%s '%s'?".formatted(question, each))
              .or(() -> groups.valueAbove(name).map("Set %s itself: it takes a value."::formatted))
              .or(() -> below(name.getParent(), groups))
              .or(() -> nearest.nestedGroup(name).flatMap(group -> below(group, groups)))
              .orElseGet(() -> "Remove %s, or add %s.".formatted(subject, moduleOf(name, groups))));
    }
    return new UnknownPropertyException(
        (lines.size() == 1 ? "There is no property %s" : "There are no properties %s")
            .formatted(String.join(", ", lines)),
        String.join(" ", actions));
  }

  private static Optional<String> below(ConfigurationPropertyName group, PropertyGroups groups) {
    return groups
        .namesBelow(group)
        .map(names -> "Below %s, there are: %s.".formatted(group, names));
  }

  /** An origin without a file and a line would repeat the name. */
  private static String withOrigin(ConfigurationPropertyName name, @Nullable Origin origin) {
    return origin instanceof PropertySourceOrigin source && source.getOrigin() == null
        ? "%s (from property source \"%s\")".formatted(name, source.getPropertySource().getName())
        : EffectiveProperty.withOrigin(name.toString(), origin);
  }

  /** Names only a module that is missing. */
  private static String moduleOf(ConfigurationPropertyName name, PropertyGroups groups) {
    return Stream.of(name.chop(2), name.chop(3))
        .filter(group -> groups.namesBelow(group).isEmpty())
        .flatMap(group -> Modules.of(group.toString()).stream())
        .findFirst()
        .map("the module "::concat)
        .orElse("the module that it belongs to");
  }

  private static boolean isFor(ConfigurationPropertyName known, ConfigurationPropertyName name) {
    int elements = name.getNumberOfElements();
    while (elements > 1 && name.isNumericIndex(elements - 1)) {
      elements--; // an element of a list
    }
    return known.getNumberOfElements() == elements && PropertyGroups.starts(known, name, elements);
  }
}
