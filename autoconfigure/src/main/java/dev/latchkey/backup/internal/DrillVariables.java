package dev.latchkey.backup.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Lets the options of a drill replace the addresses in variables, which may be those of an
 * instance. {@link DrillDatabases} finds the addresses that remain.
 */
final class DrillVariables {

  private final DrillSettings settings;
  private final Map<String, Object> replacements = new HashMap<>();
  private final Set<String> notes = new TreeSet<>();

  private DrillVariables(DrillSettings settings) {
    this.settings = settings;
  }

  /**
   * Sends the main pool and its migrations to the database that an option names, and replaces each
   * variable that an option hides.
   *
   * @return a note for each replacement
   */
  static List<String> override(ConfigurableEnvironment environment) {
    environment.getPropertySources().remove(DrillSettings.REPLACEMENTS); // of a parent context
    DrillVariables variables = new DrillVariables(new DrillSettings(environment));
    variables.replaceAll();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                DrillSettings.REPLACEMENTS, variables.replacements));
    return List.copyOf(variables.notes);
  }

  private void replaceAll() {
    Optional<ConfigurationProperty> ofPool =
        DrillSettings.POOL.stream().flatMap(name -> option(name).stream()).findFirst();
    for (ConfigurationPropertyName name : settings.names()) {
      Optional<ConfigurationProperty> own = option(name);
      if (own.isPresent()) {
        replaceVariables(name, own.get());
      } else if (ofPool.isPresent() && DrillSettings.POOL_AND_MIGRATIONS.contains(name)) {
        replaceProperty(name, ofPool.get());
      }
    }
  }

  private Optional<ConfigurationProperty> option(ConfigurationPropertyName name) {
    return settings
        .of(name)
        .filter(DrillSettings::isOption)
        .filter(settings::isAddress)
        .findFirst();
  }

  private void replaceProperty(ConfigurationPropertyName name, ConfigurationProperty option) {
    ConfigurationProperty effective = settings.of(name).findFirst().orElse(null);
    if (effective != null
        && (DrillSettings.isVariable(effective)
            || settings.namedBy(effective).anyMatch(DrillSettings::isVariable))
        && differs(effective, option)) {
      replace(name.toString(), effective, option);
      replaceVariables(name, option);
    }
  }

  /** A placeholder, or another spelling of the property, would still reach a hidden variable. */
  private void replaceVariables(ConfigurationPropertyName name, ConfigurationProperty option) {
    List<String> named = settings.namedBy(option).map(DrillSettings::spelling).toList();
    settings
        .of(name)
        .flatMap(
            it ->
                DrillSettings.isPlaceholder(it)
                    ? Stream.concat(Stream.of(it), settings.namedBy(it))
                    : Stream.of(it))
        .filter(it -> DrillSettings.isVariable(it) && differs(it, option))
        .filter(it -> !named.contains(DrillSettings.spelling(it)))
        .forEach(it -> replace(DrillSettings.spelling(it), it, option));
  }

  private boolean differs(ConfigurationProperty setting, ConfigurationProperty option) {
    return !settings.value(setting).isEmpty() && !settings.nameOneDatabase(setting, option);
  }

  private void replace(String name, ConfigurationProperty setting, ConfigurationProperty option) {
    replacements.put(name, settings.value(option));
    notes.add(
        "The drill uses --%s instead of the %s, which has another address."
            .formatted(option.getName(), settings.describe(setting)));
  }
}
