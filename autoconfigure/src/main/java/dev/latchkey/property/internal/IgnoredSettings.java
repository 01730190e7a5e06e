package dev.latchkey.property.internal;

import dev.latchkey.internal.Printable;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/**
 * Warns of properties that are set, but have no effect. It prints no value and resolves no
 * reference. An empty value counts as not set, so that a profile can take a property back.
 */
public record IgnoredSettings(Environment environment) {

  private static final Logger logger = LoggerFactory.getLogger(IgnoredSettings.class);

  private static final Pattern PASSWORD_IN_URL = Pattern.compile(":(//)?([^/@,$]|\\$\\{[^}]*})++@");

  /**
   * Warns of each of these properties that is set.
   *
   * @param reason why it has no effect, and the fix
   * @param names properties, relative to the prefix
   */
  public void warn(String reason, String prefix, String... names) {
    for (String each : names) {
      find(prefix + "." + each).forEach(found -> log("", found, reason));
    }
  }

  /**
   * Warns of each property of a group that is set.
   *
   * @param effective the full names of the properties and groups in it that do have an effect
   */
  public void warnOfGroup(String reason, String group, List<String> effective) {
    EffectiveProperty.names(environment)
        .filter(within(group))
        .distinct()
        .flatMap(each -> EffectiveProperty.find(each, environment).stream())
        .filter(this::hasValue)
        .filter(each -> effective.stream().noneMatch(other -> within(other).test(each.getName())))
        .forEach(each -> log("", each, reason));
  }

  /** Warns of each property of a group that is set. */
  public void warnOfGroup(String reason, String group) {
    warnOfGroup(reason, group, List.of());
  }

  /** Warns if a URL is written with a password. */
  public void warnOfPasswordIn(String reason, String url) {
    find(url)
        .filter(each -> PASSWORD_IN_URL.matcher(each.getValue().toString()).find())
        .forEach(each -> log("The password in ", each, reason));
  }

  private static void log(String part, ConfigurationProperty property, String reason) {
    String name = EffectiveProperty.withOrigin(property.getName().toString(), property.getOrigin());
    logger.warn("{}{} has no effect: {}", part, Printable.name(name), reason);
  }

  /** Whether a property has a value. */
  public boolean isSet(String name) {
    return find(name).findAny().isPresent();
  }

  /** The names directly below a group, for example {@code redis} for {@code latchkey}. */
  public List<String> groupsIn(String group) {
    ConfigurationPropertyName parent = name(group);
    return EffectiveProperty.names(environment)
        .filter(parent::isAncestorOf)
        .map(each -> each.chop(parent.getNumberOfElements() + 1))
        .distinct()
        .map(each -> each.getLastElement(ConfigurationPropertyName.Form.DASHED))
        .toList();
  }

  /** A property, or the first element of a list. */
  private Stream<ConfigurationProperty> find(String name) {
    return EffectiveProperty.find(name(name), environment)
        .or(() -> EffectiveProperty.find(name(name + "[0]"), environment))
        .filter(this::hasValue)
        .stream();
  }

  /** Whether any entry of a map, such as {@code latchkey.secrets}, has a property. */
  public boolean isSetInAny(String map, String property) {
    return groupsIn(map).stream().anyMatch(each -> isSet(map + "." + each + "." + property));
  }

  /** An environment variable may have an underscore for each dash. */
  private static Predicate<ConfigurationPropertyName> within(String group) {
    List<ConfigurationPropertyName> spellings = List.of(name(group), name(group.replace('-', '.')));
    return name ->
        spellings.stream().anyMatch(each -> each.equals(name) || each.isAncestorOf(name));
  }

  private static ConfigurationPropertyName name(String name) {
    return ConfigurationPropertyName.adapt(name, '.');
  }

  private boolean hasValue(ConfigurationProperty property) {
    String value = property.getValue().toString();
    return !value.isBlank()
        && Placeholders.namesIn(value)
            .filter(name -> !name.contains("@") && value.equals("${" + name + ":}"))
            .allMatch(environment::containsProperty);
  }

  /** Omits the environment, which prints all its values if debug logging is enabled. */
  @Override
  public String toString() {
    return "IgnoredSettings";
  }
}
