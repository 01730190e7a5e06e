package dev.latchkey.backup.internal;

import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.text.Placeholders;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.SystemEnvironmentOrigin;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Handles the addresses that a drill gets from variables, which may be those of an instance. System
 * properties count as variables, because {@code JAVA_TOOL_OPTIONS} sets them. {@link
 * DrillDatabases} handles the addresses that remain in the application's configuration.
 */
final class DrillVariables {

  /** The name of the property source with the replacements. */
  static final String SOURCE = "latchkeyDrillDatabase";

  /** The URL of the main pool. A pool's own property takes precedence over the last one. */
  private static final List<ConfigurationPropertyName> POOL =
      Stream.of(
              "hikari.jdbc-url",
              "hikari.data-source-properties.url",
              "tomcat.url",
              "dbcp2.url",
              "oracleucp.url",
              "xa.properties.url",
              "jdbc-url",
              "url")
          .map(ConfigurationPropertyName.of("spring.datasource")::append)
          .toList();

  private static final List<ConfigurationPropertyName> POOL_AND_MIGRATIONS =
      Stream.concat(
              POOL.stream(),
              Stream.of("spring.flyway.url", "spring.liquibase.url")
                  .map(ConfigurationPropertyName::of))
          .toList();

  private static final Pattern URL =
      Pattern.compile("(jdbc|r2dbc):|(postgres(ql)?|mysql|mariadb|mongodb(\\+srv)?)://");

  private static final Pattern IN_MEMORY = Pattern.compile("(jdbc|r2dbc):\\w+:mem");

  /** Only its name reveals an address that is a secret, or that is given in parts. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i).*(datasource|jdbc|r2dbc|flyway|liquibase|mongodb).*(ur[li]|host|portnumber|catalog|(server|database|db|jndi)name)");

  private final RawProperties raw;
  private final List<ConfigurationPropertySource> sources;
  private final Map<String, Object> replacements = new HashMap<>();
  private final Set<String> withoutEffect = new HashSet<>();
  private final Set<String> replaced = new TreeSet<>();

  private DrillVariables(ConfigurableEnvironment environment) {
    this.raw = new RawProperties(environment);
    this.sources =
        StreamSupport.stream(ConfigurationPropertySources.from(raw).spliterator(), false).toList();
  }

  /**
   * Sends the main pool and its migrations to the database that an option names. Looks up no
   * secret.
   *
   * @return a note for each variable with an address, without that address, which may have a
   *     password
   */
  static List<String> override(ConfigurableEnvironment environment) {
    environment.getPropertySources().remove(SOURCE); // that of a parent context
    DrillVariables variables = new DrillVariables(environment);
    variables.option().ifPresent(variables::replaceWith);
    List<String> notes = Stream.concat(variables.remaining(), variables.replaced.stream()).toList();
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource(SOURCE, variables.replacements));
    return notes;
  }

  private Optional<ConfigurationProperty> option() {
    return POOL.stream()
        .flatMap(this::settings)
        .filter(it -> isOption(it) && !value(it).isBlank())
        .findFirst();
  }

  private void replaceWith(ConfigurationProperty ofPool) {
    for (ConfigurationPropertyName name : POOL_AND_MIGRATIONS) {
      ConfigurationProperty option =
          settings(name).filter(DrillVariables::isOption).findFirst().orElse(ofPool);
      settings(name)
          .limit(1)
          .filter(it -> variablesOf(it).findAny().isPresent() && differs(it, option))
          .forEach(
              it -> {
                replacements.put(name.toString(), value(option));
                note(it, option);
              });
      if (option.getName().equals(name) || replacements.containsKey(name.toString())) {
        settings(name)
            .filter(it -> isVariable(it) && differs(it, option))
            .forEach(
                it -> {
                  replacements.put(
                      nameOf(it), value(option)); // a placeholder can name the variable
                  note(it, option);
                });
      }
    }
  }

  private boolean differs(ConfigurationProperty setting, ConfigurationProperty option) {
    return !value(setting).isBlank()
        && !DatabaseAddress.of(value(setting)).equals(DatabaseAddress.of(value(option)));
  }

  private void note(ConfigurationProperty setting, ConfigurationProperty option) {
    withoutEffect.add(describe(setting));
    replaced.add(
        "The drill uses --%s instead of the %s, which has another address."
            .formatted(option.getName(), describe(setting)));
  }

  /** A variable has several relaxed names, so an option can hide it under any of them. */
  private Stream<String> remaining() {
    Set<String> variables = new TreeSet<>();
    for (ConfigurationPropertyName name : names()) {
      settings(name)
          .skip(1)
          .filter(DrillVariables::isVariable)
          .forEach(it -> withoutEffect.add(describe(it)));
      settings(name)
          .limit(1)
          .filter(this::isAddress)
          // a variable that is a whole address has a note of its own
          .filter(it -> isVariable(it) || !variablesOf(it).allMatch(this::isAddress))
          .forEach(it -> variables.add(describe(it)));
    }
    variables.removeAll(withoutEffect);
    return variables.stream()
        .map(
            "The %s must name a copy, and not production's database, because the drill can read and write there."
                ::formatted);
  }

  private Set<ConfigurationPropertyName> names() {
    Set<ConfigurationPropertyName> names = new HashSet<>(POOL_AND_MIGRATIONS);
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource all) {
        all.forEach(names::add);
      }
    }
    return names;
  }

  private boolean isAddress(ConfigurationProperty setting) {
    String text = setting.getValue().toString().strip();
    String name = setting.getName().toString().replaceAll("\\W", "");
    return !text.isEmpty()
        && !IN_MEMORY.matcher(text).lookingAt()
        && (NAME.matcher(name).matches() || URL.matcher(text).lookingAt());
  }

  /** The settings of a property in all sources, beginning with the setting that takes effect. */
  private Stream<ConfigurationProperty> settings(ConfigurationPropertyName name) {
    return sources.stream().map(it -> it.getConfigurationProperty(name)).filter(Objects::nonNull);
  }

  /** The setting if it is a variable, and otherwise the variables that its placeholders name. */
  private Stream<ConfigurationProperty> variablesOf(ConfigurationProperty setting) {
    return isVariable(setting)
        ? Stream.of(setting)
        : Placeholders.in(setting.getValue().toString()).stream()
            .map(it -> ConfigurationPropertyName.adapt(it.name().replace('_', '.'), '.'))
            .flatMap(name -> settings(name).limit(1))
            .filter(DrillVariables::isVariable);
  }

  private String value(ConfigurationProperty setting) {
    return raw.resolve(setting.getValue().toString());
  }

  private static boolean isOption(ConfigurationProperty setting) {
    return DrillDatabases.nameOf(setting.getSource())
        .equals(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME);
  }

  private static boolean isVariable(ConfigurationProperty setting) {
    return DrillDatabases.isOfOperator(setting.getSource()) && !isOption(setting);
  }

  private String describe(ConfigurationProperty setting) {
    String name = nameOf(setting);
    return switch (DrillDatabases.nameOf(setting.getSource())) {
      case StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME -> "variable " + name;
      case StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME -> "system property " + name;
      case DrillDatabases.JSON -> "property %s in SPRING_APPLICATION_JSON".formatted(name);
      default ->
          variablesOf(setting)
              .map(DrillVariables::nameOf)
              .reduce((first, second) -> first + ", " + second)
              .map(from -> "property %s (from %s)".formatted(name, from))
              .orElse("property " + name);
    };
  }

  /** The name as the operator has spelled it. */
  private static String nameOf(ConfigurationProperty setting) {
    return setting.getOrigin() instanceof PropertySourceOrigin origin
            && origin.getOrigin() instanceof SystemEnvironmentOrigin variable
        ? variable.getProperty()
        : setting.getName().toString();
  }
}
