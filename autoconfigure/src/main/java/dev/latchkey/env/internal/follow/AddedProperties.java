package dev.latchkey.env.internal.follow;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Finds the beans that read an imported property before its field arrived. They hold a default, or
 * the value of another source, and are outdated like the holders of an earlier version.
 */
final class AddedProperties {

  private final ConfigurableApplicationContext context;
  private final Holders holders;
  private final Iterable<ConfigurationPropertySource> sources;

  AddedProperties(ConfigurableApplicationContext context, Holders holders) {
    this.context = context;
    this.holders = holders;
    this.sources = ConfigurationPropertySources.from(new RawProperties(context.getEnvironment()));
  }

  /**
   * Notes the readers of new properties, except where another source overrides the import.
   *
   * @param current returns the text that a field has
   */
  void noteReaders(Set<String> added, Function<SecretReference, Optional<String>> current) {
    for (String property : added) {
      ConfigurationPropertyName name = Holders.name(property);
      List<ConfigurationProperty> values = valuesOf(name);
      ConfigurationPropertySource first = values.isEmpty() ? null : values.get(0).getSource();
      if (first != null
          && first.getUnderlyingSource() instanceof ImportedPropertySource source
          && source.containsProperty(property)) {
        SecretReference field = source.getSource().imported().field(property);
        boolean isSame =
            values.size() > 1
                && values.get(0).getValue().equals(values.get(1).getValue().toString());
        Optional<String> held = isSame ? current.apply(field) : Optional.empty();
        Stream.concat(holders.missing(name), binding(name))
            .forEach(bean -> holders.readBefore(field, bean, held));
      }
    }
  }

  /** Returns the raw values of a property, in the order of their precedence. */
  private List<ConfigurationProperty> valuesOf(ConfigurationPropertyName name) {
    List<ConfigurationProperty> values = new ArrayList<>();
    sources.forEach(
        each -> Optional.ofNullable(each.getConfigurationProperty(name)).ifPresent(values::add));
    return values;
  }

  /** A binder asks for no entry of a map, and for nothing in a group that has no property yet. */
  private Stream<String> binding(ConfigurationPropertyName name) {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    return Stream.of(beans.getSingletonNames())
        .filter(
            bean -> {
              String prefix = Holders.prefixOf(bean, beans);
              return prefix != null && Holders.name(prefix).isAncestorOf(name) && binds(bean, name);
            });
  }

  private boolean binds(String bean, ConfigurationPropertyName name) {
    ConfigurationPropertiesBean properties =
        ConfigurationPropertiesBean.get(context, context.getBean(bean), bean);
    if (properties == null) {
      return false;
    }
    Search search = new Search(name);
    try {
      new Binder(new MapConfigurationPropertySource(Map.of(name.toString(), "")))
          .bind(properties.getAnnotation().prefix(), properties.asBindTarget(), search);
    } catch (BindException ex) {
      return true; // a getter on the way to the property has failed
    }
    return search.isFound;
  }

  /** Follows the binder to a property, and lets it set nothing. */
  private static final class Search implements BindHandler {

    private final ConfigurationPropertyName wanted;
    private boolean isFound;

    Search(ConfigurationPropertyName wanted) {
      this.wanted = wanted;
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(
        ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
      boolean isAbove = name.isAncestorOf(wanted);
      isFound |= name.equals(wanted) || (isAbove && takesAnyName(target.getType().toClass()));
      return isAbove && !isFound ? target : null;
    }

    private static boolean takesAnyName(Class<?> type) {
      return Map.class.isAssignableFrom(type)
          || Collection.class.isAssignableFrom(type)
          || type.isArray();
    }
  }
}
