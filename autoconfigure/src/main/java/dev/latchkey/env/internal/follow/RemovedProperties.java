package dev.latchkey.env.internal.follow;

import java.beans.PropertyDescriptor;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/** Takes the properties that are gone out of a bound object: a binder only adds and replaces. */
final class RemovedProperties {

  private final List<ConfigurationPropertyName> removed;
  private final Iterable<ConfigurationPropertySource> sources;

  RemovedProperties(Set<String> removed, Environment environment) {
    this.removed = removed.stream().map(it -> ConfigurationPropertyName.adapt(it, '.')).toList();
    this.sources = ConfigurationPropertySources.get(environment);
  }

  /** Removes entries and elements, and gives other properties their defaults. */
  void removeFrom(@Nullable Object object, ConfigurationPropertyName name) {
    if (object == null || removed.stream().noneMatch(name::isAncestorOf)) {
      return;
    }
    if (object instanceof Map<?, ?> map) {
      for (Object key : map.keySet().toArray()) {
        removeEntry(map, key, name);
      }
    } else if (!(object instanceof Collection<?>)
        && !BeanUtils.isSimpleProperty(object.getClass())) {
      BeanWrapper properties = new BeanWrapperImpl(object);
      for (PropertyDescriptor each : properties.getPropertyDescriptors()) {
        removeProperty(
            properties, each, child(name, DataObjectPropertyName.toDashedForm(each.getName())));
      }
    }
  }

  /** A key with a dot or a slash may have been written in brackets. */
  private void removeEntry(Map<?, ?> map, @Nullable Object key, ConfigurationPropertyName parent) {
    List<ConfigurationPropertyName> spellings =
        List.of(child(parent, String.valueOf(key)), child(parent, "[" + key + "]"));
    for (ConfigurationPropertyName name : spellings) {
      if (isConcerned(name) && spellings.stream().noneMatch(this::isSet)) {
        map.remove(key);
      } else {
        removeFrom(map.get(key), name);
      }
    }
  }

  private void removeProperty(
      BeanWrapper owner, PropertyDescriptor property, ConfigurationPropertyName name) {
    if (!isConcerned(name)) {
      return;
    }
    Object value = read(owner.getWrappedInstance(), property);
    if (value instanceof Map<?, ?> map && property.getWriteMethod() != null) {
      replaceMap(owner, property, map, name);
      return;
    }
    if (value instanceof Map<?, ?> || isSet(name)) {
      removeFrom(value, name);
      return;
    }
    Object initial = read(PropertiesBean.create(owner.getWrappedClass()), property);
    if (property.getWriteMethod() != null
        && (initial != null || !property.getWriteMethod().getParameterTypes()[0].isPrimitive())) {
      owner.setPropertyValue(property.getName(), initial);
    } else if (value instanceof Collection<?> elements) {
      elements.clear();
    } else {
      removeFrom(value, name);
    }
  }

  /** The getter may return a copy, or a map that cannot be modified. */
  private void replaceMap(
      BeanWrapper owner,
      PropertyDescriptor property,
      Map<?, ?> map,
      ConfigurationPropertyName name) {
    Map<?, ?> remaining = map;
    try {
      removeFrom(map, name);
    } catch (UnsupportedOperationException ex) {
      remaining = new LinkedHashMap<>(map);
      removeFrom(remaining, name);
    }
    if (!remaining.equals(read(owner.getWrappedInstance(), property))) {
      owner.setPropertyValue(property.getName(), remaining);
    }
  }

  private static @Nullable Object read(@Nullable Object owner, PropertyDescriptor property) {
    if (owner == null || property.getReadMethod() == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(property.getReadMethod());
    return ReflectionUtils.invokeMethod(property.getReadMethod(), owner);
  }

  private boolean isConcerned(ConfigurationPropertyName name) {
    return removed.stream().anyMatch(each -> name.equals(each) || name.isAncestorOf(each));
  }

  private boolean isSet(ConfigurationPropertyName name) {
    return StreamSupport.stream(sources.spliterator(), false)
        .anyMatch(
            source ->
                source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT
                    || source.getConfigurationProperty(name) != null);
  }

  private static ConfigurationPropertyName child(ConfigurationPropertyName parent, String name) {
    return parent.append(ConfigurationPropertyName.adapt(name, '.'));
  }
}
