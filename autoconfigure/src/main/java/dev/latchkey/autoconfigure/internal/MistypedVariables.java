package dev.latchkey.autoconfigure.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NearestName;
import dev.latchkey.property.internal.UnknownPropertyException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.StringUtils;

/**
 * Refuses environment variables that nearly name a property of Latchkey. Others may have any
 * reason: Kubernetes sets {@code LATCHKEY_PORT} for a service named {@code latchkey}.
 */
final class MistypedVariables {

  private static final String PREFIX = "LATCHKEY_";

  /** As in {@code LATCHKEY_KEYSETS_ORDERS_ROTATION_PERIOD}. */
  private static final int ELEMENTS_OF_GROUP = 5;

  private final List<ConfigurationPropertyName> known;

  /**
   * @param known all properties, with {@code [*]} for the names of keysets and secrets
   */
  MistypedVariables(List<ConfigurationPropertyName> known) {
    this.known = known;
  }

  /**
   * @throws LatchkeyException naming the variable that was probably meant
   */
  void refuse(String variable) {
    if (!StringUtils.startsWithIgnoreCase(variable, PREFIX)) {
      return;
    }
    String name = variable.toUpperCase(Locale.ROOT).replaceFirst("(_\\d+)+_?$", "");
    String[] words = name.split("_");
    Map<String, String> candidates = new LinkedHashMap<>();
    for (ConfigurationPropertyName each : known) {
      if (words.length == each.getNumberOfElements()
          || words.length == each.toString().split("[.-]|\\[").length) {
        String candidate = variableFor(each, words);
        candidates.put(letters(candidate), candidate);
      }
    }
    if (!candidates.containsKey(letters(name))) {
      withOtherUnderscores(name, words)
          .or(() -> NearestName.of(name, candidates.values()))
          .map("Did you mean %s?"::formatted)
          .or(() -> namesBeside(name, candidates.values()))
          .ifPresent(
              action -> {
                throw new UnknownPropertyException(
                    "There is no property for the environment variable " + variable, action);
              });
    }
  }

  /** Spring Boot accepts an underscore for all dashes of a name or for none, but not for some. */
  private Optional<String> withOtherUnderscores(String name, String[] words) {
    return known.stream()
        .filter(each -> each.getNumberOfElements() < words.length)
        .map(each -> variableFor(each, words))
        .filter(each -> letters(each).equals(letters(name)))
        .findFirst();
  }

  /** What begins like a property of a keyset's rotation can be nothing else. */
  private static Optional<String> namesBeside(String name, Collection<String> candidates) {
    String names =
        candidates.stream()
            .filter(each -> each.split("_").length >= ELEMENTS_OF_GROUP)
            .filter(each -> name.startsWith(each.substring(0, each.lastIndexOf('_') + 1)))
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? Optional.empty() : Optional.of("Use one of %s.".formatted(names));
  }

  private static String variableFor(ConfigurationPropertyName property, String[] words) {
    return IntStream.range(0, property.getNumberOfElements())
        .mapToObj(
            i ->
                PropertyGroups.isAny(property, i)
                    ? words[i]
                    : property.getElement(i, Form.UNIFORM).toUpperCase(Locale.ROOT))
        .collect(Collectors.joining("_"));
  }

  /** Spring Boot also accepts an underscore for a dash. */
  private static String letters(String variable) {
    return variable.substring(PREFIX.length()).replace("_", "");
  }
}
