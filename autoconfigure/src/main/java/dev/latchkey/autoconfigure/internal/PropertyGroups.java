package dev.latchkey.autoconfigure.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.secret.SecretReference;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/**
 * Properties that have others below them, such as {@code latchkey.keysets.orders}. A value for one
 * cannot be bound, and Spring's message would be about a missing converter.
 */
final class PropertyGroups {

  /** The last elements of properties that a value for their group is likely meant for. */
  private static final List<String> MAIN =
      List.of("template", "reference", "secret", "type", "uri", "directory", "period", "path");

  private final List<ConfigurationPropertyName> known;

  /**
   * @param known all properties, with {@code [*]} for the names of keysets and secrets
   */
  PropertyGroups(List<ConfigurationPropertyName> known) {
    this.known = known;
  }

  /** Returns the lines to write instead of a value for a group, or empty if it is not a group. */
  Optional<String> linesInsteadOf(ConfigurationPropertyName name, @Nullable Object value) {
    int elements = name.getNumberOfElements();
    List<ConfigurationPropertyName> below =
        known.stream()
            .filter(each -> each.getNumberOfElements() > elements && starts(each, name, elements))
            .sorted(
                Comparator.comparing(PropertyGroups::rank)
                    .thenComparing(ConfigurationPropertyName::getNumberOfElements))
            .toList();
    if (below.isEmpty()) {
      return Optional.empty();
    }
    ConfigurationPropertyName main = below.get(0);
    String last = name.getLastElement(Form.UNIFORM);
    for (ConfigurationPropertyName each : below) {
      if (isAny(each, elements - 1)
          && each.getNumberOfElements() == elements + 1
          && each.getLastElement(Form.UNIFORM).equals(last)) {
        return Optional.of(line(each, name, elements - 1, value)); // the name is missing
      }
    }
    return Optional.of(
        rank(main) < MAIN.size()
            ? line(main, name, elements, value)
            : "one of "
                + String.join(
                    ", ", below.stream().map(each -> text(each, name, elements)).toList()));
  }

  /** Returns the property above a name that takes a value itself. */
  Optional<String> valueAbove(ConfigurationPropertyName name) {
    return known.stream()
        .filter(each -> each.getNumberOfElements() < name.getNumberOfElements())
        .filter(each -> starts(each, name, each.getNumberOfElements()))
        .filter(each -> linesInsteadOf(each, null).isEmpty())
        .map(each -> text(each, name, each.getNumberOfElements()))
        .findFirst();
  }

  /** Returns the names that there are directly below a group. */
  Optional<String> namesBelow(ConfigurationPropertyName name) {
    int last = name.getNumberOfElements();
    String names =
        known.stream()
            .filter(each -> each.getNumberOfElements() > last && starts(each, name, last))
            .map(each -> each.getElement(last, Form.ORIGINAL))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? Optional.empty() : Optional.of(names);
  }

  private static int rank(ConfigurationPropertyName name) {
    int index = MAIN.indexOf(name.getLastElement(Form.UNIFORM));
    return index < 0 ? MAIN.size() : index;
  }

  /** Whether the first elements of a name are those of a known property. */
  static boolean starts(
      ConfigurationPropertyName known, ConfigurationPropertyName name, int elements) {
    for (int i = 0; i < elements; i++) {
      if (!isAny(known, i)
          && !known.getElement(i, Form.UNIFORM).equals(name.getElement(i, Form.UNIFORM))) {
        return false;
      }
    }
    return true;
  }

  static boolean isAny(ConfigurationPropertyName known, int element) {
    return known.getElement(element, Form.ORIGINAL).equals("*");
  }

  private static String line(
      ConfigurationPropertyName known,
      ConfigurationPropertyName name,
      int given,
      @Nullable Object value) {
    String text = value == null ? "" : value.toString();
    return text(known, name, given) + "=" + (isPublic(text) ? text : "…");
  }

  /** Names a known property, with the first elements as they are given. */
  private static String text(
      ConfigurationPropertyName known, ConfigurationPropertyName name, int given) {
    return String.join(
        ".",
        IntStream.range(0, known.getNumberOfElements())
            .mapToObj(
                i ->
                    i < given
                        ? name.getElement(i, Form.ORIGINAL)
                        : isAny(known, i) ? "<name>" : known.getElement(i, Form.ORIGINAL))
            .toList());
  }

  /** Any other value may be a password in the wrong place, which no message shows. */
  private static boolean isPublic(String value) {
    if (SecretReference.isReference(value)) {
      return true;
    }
    try {
      KeysetTemplate.of(value);
      return true;
    } catch (LatchkeyException ex) {
      return false;
    }
  }
}
