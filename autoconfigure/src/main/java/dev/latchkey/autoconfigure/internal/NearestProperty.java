package dev.latchkey.autoconfigure.internal;

import dev.latchkey.internal.NearestName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/**
 * Finds the property that an unknown name was meant to be, with the names of keysets and secrets as
 * they are given.
 *
 * @param known all properties, with {@code [*]} for the names of keysets and secrets
 */
record NearestProperty(List<ConfigurationPropertyName> known) {

  private static final int NONE = -1;

  /** A property that differs by typos. */
  Optional<String> mistyped(ConfigurationPropertyName name) {
    Map<String, String> candidates = new TreeMap<>();
    for (ConfigurationPropertyName each : known) {
      if (each.getNumberOfElements() == name.getNumberOfElements()) {
        add(each, NONE, name, candidates);
      }
    }
    return NearestName.of(name.toString(), candidates.keySet());
  }

  /** A property that has one more group, such as {@code vault}. */
  Optional<String> shortened(ConfigurationPropertyName name) {
    Map<String, String> candidates = new TreeMap<>();
    for (ConfigurationPropertyName each : known) {
      if (each.getNumberOfElements() == name.getNumberOfElements() + 1) {
        for (int group = 1; group < name.getNumberOfElements(); group++) {
          if (!PropertyGroups.isAny(each, group)) {
            add(each, group, name, candidates);
          }
        }
      }
    }
    return NearestName.of(name.toString(), candidates.keySet()).map(candidates::get);
  }

  /** The group that has the first group of a name below it, such as {@code latchkey.vault.ssl}. */
  Optional<ConfigurationPropertyName> nestedGroup(ConfigurationPropertyName name) {
    String group = name.getElement(1, Form.UNIFORM);
    return known.stream()
        .filter(each -> each.getNumberOfElements() > 3)
        .filter(each -> each.getElement(2, Form.UNIFORM).equals(group))
        .map(each -> each.chop(3))
        .min(Comparator.naturalOrder());
  }

  /** Adds a property under the name that it has without one of its elements. */
  private static void add(
      ConfigurationPropertyName property,
      int omitted,
      ConfigurationPropertyName name,
      Map<String, String> candidates) {
    List<String> whole = new ArrayList<>();
    List<String> given = new ArrayList<>();
    for (int i = 0; i < property.getNumberOfElements(); i++) {
      String element =
          PropertyGroups.isAny(property, i)
              ? name.getElement(given.size(), Form.ORIGINAL)
              : property.getElement(i, Form.ORIGINAL);
      whole.add(element);
      if (i != omitted) {
        given.add(element);
      }
    }
    candidates.putIfAbsent(String.join(".", given), String.join(".", whole));
  }
}
