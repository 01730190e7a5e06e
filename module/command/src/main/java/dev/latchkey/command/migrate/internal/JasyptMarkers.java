package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.file.Setting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.core.env.Environment;

/**
 * The markers that jasypt's starter expects around an encrypted value, in any profile of a project.
 */
record JasyptMarkers(Set<String> prefixes, Set<String> suffixes) {

  static JasyptMarkers of(List<Setting> settings, Environment environment) {
    return new JasyptMarkers(
        values("prefix", "ENC(", settings, environment),
        values("suffix", ")", settings, environment));
  }

  private static Set<String> values(
      String name, String standard, List<Setting> settings, Environment environment) {
    String property = "jasypt.encryptor.property." + name;
    Set<String> values = new LinkedHashSet<>();
    values.add(environment.getProperty(property, standard));
    settings.stream()
        .filter(each -> each.name().equalsIgnoreCase(property))
        .forEach(each -> values.add(environment.resolvePlaceholders(each.value())));
    values.add(standard);
    return values;
  }

  /** Returns the text between the markers, if the whole value is one ciphertext. */
  Optional<String> ciphertext(String value) {
    String text = value.strip();
    for (String prefix : prefixes) {
      for (String suffix : suffixes) {
        if (!prefix.isEmpty()
            && text.length() > prefix.length() + suffix.length()
            && text.startsWith(prefix)
            && text.endsWith(suffix)) {
          String inner = text.substring(prefix.length(), text.length() - suffix.length());
          boolean hasSeveral =
              inner.contains(suffix) && inner.indexOf(prefix, inner.indexOf(suffix)) >= 0;
          return hasSeveral ? Optional.empty() : Optional.of(inner);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a value is encrypted, or has an encrypted default or another encrypted part. */
  boolean occurIn(String value) {
    return ciphertext(value).isPresent()
        || occurInText(value)
        || (value.contains("${")
            && prefixes.stream().anyMatch(each -> !each.isEmpty() && value.contains(":" + each)));
  }

  /** Whether a text in any syntax has the beginning of an encrypted value. */
  boolean occurInText(String text) {
    return prefixes.stream()
        .filter(each -> !each.isEmpty() && text.contains(each))
        .map(each -> Pattern.compile(Pattern.quote(each) + "\\s*[\\w+/=\\\\]{8}"))
        .anyMatch(each -> each.matcher(text).find());
  }
}
