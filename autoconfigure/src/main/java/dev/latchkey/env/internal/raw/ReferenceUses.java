package dev.latchkey.env.internal.raw;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.text.NearReferences;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.env.internal.text.SecretLookupException.Place;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.Placeholders.Placeholder;
import dev.latchkey.property.internal.TooDeepException;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds the references in the properties of an environment from their raw texts, without looking up
 * secrets.
 */
public final class ReferenceUses {

  /** The whole command line, whose arguments are also properties of their own. */
  private static final String COMMAND_LINE = "sun.java.command";

  private static final Pattern LOGIN_OF_SPRING_BOOT =
      Pattern.compile(
          "(spring|server|management)\\..*(user|user[.-]?name|password|client[.-]?secret)");

  private final RawProperties properties;
  private final List<ConfigurationProperty> effective;

  private ReferenceUses(RawProperties properties, List<ConfigurationProperty> effective) {
    this.properties = properties;
    this.effective = effective;
  }

  /**
   * Searches the effective properties: those that are not overridden by a property source with
   * higher precedence, in any spelling, and do not only supply {@link ReplacedLogins}.
   */
  public static ReferenceUses in(RawProperties properties) {
    List<ConfigurationProperty> effective = new ArrayList<>();
    List<ConfigurationPropertySource> above = new ArrayList<>();
    PropertySnapshot snapshot = properties.snapshot();
    for (ConfigurationPropertySource source : snapshot.properties().relaxed()) {
      if (source instanceof IterableConfigurationPropertySource names && mayRefer(source)) {
        for (ConfigurationPropertyName name : names) {
          ConfigurationProperty property = source.getConfigurationProperty(name);
          if (property != null
              && property.getValue() instanceof CharSequence text
              && mayRefer(text)
              && !name.toString().equals(COMMAND_LINE)
              && !isOverridden(name, above)) {
            effective.add(property);
          }
        }
      }
      above.add(source);
    }
    effective.removeIf(each -> snapshot.logins().isUnused(each.getName().toString()));
    return new ReferenceUses(properties, effective);
  }

  /**
   * Validates the properties.
   *
   * @throws SecretLookupException if one is nearly a reference, or misuses one
   */
  public void refuseMistakes() {
    effective.forEach(this::refuseMistakes);
  }

  /**
   * Returns the failure of a lookup, which shows its reference.
   *
   * @throws SecretLookupException if a property is mistaken: it may have put a secret into the
   *     reference
   */
  public SecretLookupException failureOf(String reference, LatchkeyException cause) {
    refuseMistakes();
    return ReferenceUse.failureOf(reference, all(), cause);
  }

  public List<ReferenceUse> all() {
    List<ReferenceUse> uses = new ArrayList<>();
    for (ConfigurationProperty each : effective) {
      try {
        collect(each.getValue().toString(), each, uses);
      } catch (TooDeepException ex) {
        throw new SecretLookupException(
            "${...}", new Place(each.getName().toString(), each.getOrigin()), ex);
      }
    }
    return uses;
  }

  /** Returns each name as its source spells it, such as {@code JWT_SECRET}. */
  public Map<String, String> spellings() {
    Map<String, String> spellings = new LinkedHashMap<>();
    for (ConfigurationProperty each : effective) {
      if (each.getOrigin() instanceof PropertySourceOrigin origin) {
        spellings.put(each.getName().toString(), origin.getPropertyName());
      }
    }
    return spellings;
  }

  /** Returns the raw texts that may lead to a secret, by the names that their sources have. */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    for (ConfigurationProperty each : effective) {
      if (!isImported(each)) {
        texts.put(
            each.getOrigin() instanceof PropertySourceOrigin origin
                    && !(origin.getPropertySource() instanceof SystemEnvironmentPropertySource)
                ? origin.getPropertyName()
                : each.getName().toString(),
            each.getValue().toString());
      }
    }
    return texts;
  }

  /**
   * Returns the values that may be a path, as those of rotating secrets are. They may also be an
   * email address or a password.
   */
  public List<String> paths() {
    return effective.stream()
        .filter(ReferenceUses::mayTakeAPath)
        .map(each -> each.getValue().toString())
        .filter(text -> text.indexOf('@') > 0)
        .toList();
  }

  /**
   * Spring Boot's usernames and passwords take no rotating secret. An application may add a
   * property with such a name, so a value with a slash counts as a path there too. An import such
   * as {@code sm@project/name} belongs to another library.
   */
  private static boolean mayTakeAPath(ConfigurationProperty property) {
    String name = property.getName().toString();
    return !name.startsWith("spring.config.import")
        && (!LOGIN_OF_SPRING_BOOT.matcher(name).matches()
            || property.getValue().toString().contains("/"));
  }

  /** Parsing all names of the system's properties and variables takes longer than this look. */
  private static boolean mayRefer(ConfigurationPropertySource source) {
    if (!(source.getUnderlyingSource() instanceof MapPropertySource map)) {
      return true;
    }
    for (String name : map.getPropertyNames()) {
      if (map.getProperty(name) instanceof CharSequence text
          && mayRefer(text)
          && !name.equals(COMMAND_LINE)) {
        return true;
      }
    }
    return false;
  }

  private static boolean mayRefer(CharSequence text) {
    String written = text.toString();
    return written.contains("${")
        || written.indexOf('@') > 0
        || written.contains(NearReferences.OF_CONFIG_SERVER);
  }

  /** Like Spring's binder, takes a list from one source: the first that has an element of it. */
  private static boolean isOverridden(
      ConfigurationPropertyName name, List<ConfigurationPropertySource> above) {
    for (int i = 1; i < name.getNumberOfElements(); i++) {
      if (name.isNumericIndex(i)) {
        ConfigurationPropertyName list = name.chop(i);
        ConfigurationPropertyName first = list.append("[0]");
        if (EffectiveProperty.find(list, above).isPresent()
            || EffectiveProperty.find(first, above).isPresent()
            || above.stream()
                .anyMatch(
                    it -> it.containsDescendantOf(first) == ConfigurationPropertyState.PRESENT)) {
          return true;
        }
      }
    }
    return EffectiveProperty.find(name, above).isPresent();
  }

  private void refuseMistakes(ConfigurationProperty property) {
    CharSequence value = (CharSequence) property.getValue();
    String text = value.toString();
    Place place = new Place(property.getName().toString(), property.getOrigin());
    if (!isImported(property)) {
      NearReferences.refuseUnresolved(value, place);
      NearReferences.refuse(text, place);
    }
    properties.refuseMisuse(text, place);
    properties.refuseOwn(text, place);
  }

  /** What is imported is data, and may look like anything. */
  private static boolean isImported(ConfigurationProperty property) {
    ConfigurationPropertySource source = property.getSource();
    return source != null && source.getUnderlyingSource() instanceof ImportedPropertySource;
  }

  /** What the fallback of a reference refers to is left out: it is read only if it is needed. */
  private void collect(String text, ConfigurationProperty property, List<ReferenceUse> uses) {
    for (Placeholder placeholder : Placeholders.in(text)) {
      String name = properties.resolve(placeholder.name());
      String fallback = placeholder.fallback();
      if (SecretReference.isReference(name)) {
        uses.add(
            new ReferenceUse(name, fallback, property.getName().toString(), property.getOrigin()));
      } else if (fallback != null && properties.fallsBack(name, fallback)) {
        collect(fallback, property, uses);
      }
    }
  }
}
