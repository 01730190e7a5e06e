package dev.latchkey.command.internal.rule;

import dev.latchkey.command.internal.file.Setting;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The marks that a project writes around jasypt's ciphertexts instead of {@code ENC(…)}. */
record JasyptMarks(List<String> prefixes, List<String> suffixes) {

  private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{[^:{}]++:(.*)}");

  /** More than any project has profiles with marks of their own. */
  private static final int MAX_MARKS = 20;

  static JasyptMarks among(List<Setting> settings) {
    return new JasyptMarks(values(settings, "prefix", "ENC("), values(settings, "suffix", ")"));
  }

  private static List<String> values(List<Setting> settings, String name, String fallback) {
    List<String> property = List.of("jasypt", "encryptor", "property", name);
    List<String> values =
        settings.stream()
            .filter(each -> Words.of(each.name()).equals(property))
            .map(each -> withoutPlaceholder(each.value()))
            .distinct()
            .limit(MAX_MARKS)
            .toList();
    return values.isEmpty() ? List.of(fallback) : values;
  }

  private static String withoutPlaceholder(String value) {
    Matcher placeholder = WITH_DEFAULT.matcher(value);
    return placeholder.matches() ? placeholder.group(1) : value;
  }

  boolean enclose(String value) {
    for (String prefix : prefixes) {
      if (!prefix.isEmpty() && value.startsWith(prefix)) {
        return suffixes.stream().anyMatch(value::endsWith);
      }
    }
    return false;
  }
}
