package dev.latchkey.command.migrate.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.Placeholders.Placeholder;
import dev.latchkey.property.internal.TooDeepException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/**
 * Properties that are read before a reference can be resolved, or are needed to resolve it.
 *
 * @param referenced those that the others refer to, also indirectly
 */
record EarlyProperties(Set<String> referenced) {

  static final String ADVICE =
      "read before secrets are looked up; use an environment variable or a file";

  private static final Pattern NAME =
      Pattern.compile(
          "(?:latchkey(?!\\.keysets\\b.+\\.import-?[pP]assword$)"
              + "|jasypt|spring\\.(?:config|profiles"
              + "|cloud\\.(?:vault|config|aws|azure|consul|gcp|kubernetes|zookeeper)))\\..*");

  static EarlyProperties among(List<Setting> settings) {
    EarlyProperties early = new EarlyProperties(new HashSet<>());
    settings.forEach(each -> early.referenced.addAll(withinNames(each)));
    int size;
    do {
      size = early.referenced.size();
      early.referenced.addAll(referencedBy(settings.stream().filter(early::contains).toList()));
    } while (early.referenced.size() > size);
    return early;
  }

  /** The properties that placeholders name, in their uniform spelling. */
  static Set<String> referencedBy(List<Setting> settings) {
    return settings.stream().flatMap(each -> namesIn(each.value())).collect(Collectors.toSet());
  }

  private static Stream<String> namesIn(String text) {
    return Placeholders.namesIn(text).map(each -> uniform(each));
  }

  private static List<String> withinNames(Setting setting) {
    try {
      return withinNames(setting.value());
    } catch (TooDeepException ex) {
      throw new LatchkeyException(
          "%s in property '%s' (line %s)"
              .formatted(
                  ex.getMessage(),
                  Printable.text(SecretRules.withoutSecrets(setting.name())),
                  setting.line()),
          ex.action(),
          ex);
    }
  }

  /** The properties that select another one, as in <code>${keys.${tenant}}</code>. */
  private static List<String> withinNames(String text) {
    List<String> names = new ArrayList<>();
    for (Placeholder each : Placeholders.in(text)) {
      namesIn(each.name()).forEach(names::add);
      names.addAll(withinNames(Objects.requireNonNullElse(each.fallback(), "")));
    }
    return names;
  }

  boolean contains(Setting setting) {
    return NAME.matcher(setting.name()).matches() || referenced.contains(uniform(setting.name()));
  }

  static String uniform(String name) {
    return DataObjectPropertyName.toDashedForm(name);
  }
}
