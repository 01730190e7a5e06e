package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.StringUtils;

/**
 * Finds the addresses of databases that an operator has not chosen for a drill with an option.
 * Together with the passwords in the backup, any other address may reach production.
 */
public final class DrillDatabases {

  private final DrillSettings settings;
  private final List<ConfigurationProperty> addresses;
  private final List<ConfigurationProperty> options;

  private DrillDatabases(DrillSettings settings) {
    this.settings = settings;
    this.addresses =
        settings.names().stream()
            .flatMap(name -> settings.of(name).limit(1))
            .filter(settings::isAddress)
            .toList();
    this.options = addresses.stream().filter(DrillSettings::isOption).toList();
  }

  /** Returns why the drill must not start, with the options that it lacks; empty if it may. */
  public static Optional<LatchkeyException> refusalIn(ConfigurableEnvironment environment) {
    DrillDatabases databases = new DrillDatabases(new DrillSettings(environment));
    return Optional.of(databases.unchosen()).filter(it -> !it.isEmpty()).map(databases::refusal);
  }

  /** Lists a variable once, and not at all if the option for another setting would replace it. */
  private List<ConfigurationProperty> unchosen() {
    List<ConfigurationProperty> found = addresses.stream().filter(it -> !isChosen(it)).toList();
    Set<String> covered = new HashSet<>();
    options.stream().flatMap(settings::namedBy).map(settings::describe).forEach(covered::add);
    found.stream()
        .filter(DrillSettings::isPlaceholder)
        .flatMap(settings::namedBy)
        .map(settings::describe)
        .forEach(covered::add);
    return found.stream()
        .filter(it -> isProperty(it) || !covered.contains(settings.describe(it)))
        .filter(it -> !followsAnother(it, found))
        .collect(Collectors.toMap(settings::describe, it -> it, (first, second) -> first))
        .values()
        .stream()
        .sorted(Comparator.comparing(it -> it.getName().toString()))
        .toList();
  }

  /** Returns whether Spring Boot uses a setting even if it also serves as a placeholder's value. */
  private static boolean isProperty(ConfigurationProperty setting) {
    return !DrillSettings.isVariable(setting) || setting.getName().toString().startsWith("spring.");
  }

  /** Returns whether a setting is a placeholder such as {@code ${spring.datasource.url}}. */
  private boolean followsAnother(ConfigurationProperty setting, List<ConfigurationProperty> all) {
    return DrillSettings.isPlaceholder(setting)
        && settings
            .namedBy(setting)
            .anyMatch(it -> isProperty(it) && !DrillSettings.isPlaceholder(it) && all.contains(it));
  }

  /** An address that the configuration spells out is production's, even if an option repeats it. */
  private boolean isChosen(ConfigurationProperty setting) {
    if (DrillSettings.isOption(setting) || DrillSettings.isReplacement(setting)) {
      return true;
    }
    List<ConfigurationProperty> named = settings.namedBy(setting).toList();
    if (DrillSettings.isPlaceholder(setting)
        && named.stream().anyMatch(it -> options.contains(it) || DrillSettings.isReplacement(it))) {
      return true;
    }
    return (DrillSettings.isVariable(setting) || !named.isEmpty())
        && options.stream()
            .anyMatch(it -> settings.isUrl(it) && settings.nameOneDatabase(it, setting));
  }

  private LatchkeyException refusal(List<ConfigurationProperty> unchosen) {
    List<String> configured =
        unchosen.stream()
            .filter(it -> !DrillSettings.isVariable(it))
            .map(it -> it.getName().toString())
            .toList();
    List<String> findings = new ArrayList<>();
    if (!configured.isEmpty()) {
      findings.add("the application's configuration sets " + String.join(", ", configured));
    }
    unchosen.stream()
        .filter(DrillSettings::isVariable)
        .forEach(it -> findings.add("the %s names a database".formatted(settings.describe(it))));
    return new LatchkeyException(
        StringUtils.capitalize(String.join(", and ", findings))
            + ", so the drill could reach production's database",
        "Restore a copy of the database, and add %s. An option can name a variable with the copy's address, as in '--spring.datasource.url=${COPY_URL}'. If Vault normally leases the login, also add --latchkey.datasource.secret=false, and set the variables SPRING_DATASOURCE_USERNAME and SPRING_DATASOURCE_PASSWORD."
            .formatted(
                unchosen.stream()
                    .map(it -> "--%s=COPY".formatted(it.getName()))
                    .collect(Collectors.joining(" "))));
  }
}
