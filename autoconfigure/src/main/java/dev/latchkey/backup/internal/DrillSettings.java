package dev.latchkey.backup.internal;

import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Placeholders;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.SystemEnvironmentOrigin;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * The settings of a drill's process: which are addresses of databases, and whether each comes from
 * an option, a variable or the application's configuration. System properties count as variables,
 * because {@code JAVA_TOOL_OPTIONS} sets them. Reading a setting looks up no secret.
 */
final class DrillSettings {

  /**
   * The name of the property source that replaces variables with options. With this suffix, Spring
   * Boot finds a replaced variable under each of its relaxed names.
   */
  static final String REPLACEMENTS =
      "latchkeyDrill-" + StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

  /** The URL of the main pool. A pool's own property takes precedence over the last one. */
  static final List<ConfigurationPropertyName> POOL =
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

  static final List<ConfigurationPropertyName> POOL_AND_MIGRATIONS =
      Stream.concat(
              POOL.stream(),
              Stream.of("spring.flyway.url", "spring.liquibase.url")
                  .map(ConfigurationPropertyName::of))
          .toList();

  private static final String JSON = "spring.application.json";

  private static final Set<String> VARIABLES =
      Set.of(
          StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME,
          StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
          JSON);

  /**
   * A URL at the start of a text, or as the fallback of a placeholder there. A driver's name ends
   * with a colon, unlike the table in a place of keys, such as {@code jdbc:latchkey_keysets/shop}.
   */
  private static final Pattern URL =
      Pattern.compile(
          "(\\$\\{[^}]*?:)?((jdbc|r2dbc):(?![^:$]*/)|(postgres(ql)?|mysql|mariadb|mongodb(\\+srv)?)://)");

  /** Only its name reveals an address that is a secret, or that is given in parts. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i).*(datasource|jdbc|r2dbc|flyway|liquibase|mongodb).*(ur[li]|host|portnumber|catalog|(server|database|db|jndi)name)");

  /** The values in migrations, and the variables that Kubernetes sets for each service. */
  private static final Pattern OTHER_NAME =
      Pattern.compile("(?i).*(flywayplaceholders.*|liquibaseparameters.*|servicehost)");

  private static final Pattern OTHER_URL = Pattern.compile("(https?|file|classpath):");

  private final RawProperties raw;
  private final List<ConfigurationPropertySource> sources;

  DrillSettings(ConfigurableEnvironment environment) {
    this.raw = new RawProperties(environment);
    this.sources =
        StreamSupport.stream(ConfigurationPropertySources.from(raw).spliterator(), false).toList();
  }

  Set<ConfigurationPropertyName> names() {
    Set<ConfigurationPropertyName> names = new LinkedHashSet<>(POOL_AND_MIGRATIONS);
    names.add(ConfigurationPropertyName.of("spring.r2dbc.url"));
    EffectiveProperty.names(sources).forEach(names::add);
    return names;
  }

  /** Returns the settings of a property in all sources, beginning with the effective setting. */
  Stream<ConfigurationProperty> of(ConfigurationPropertyName name) {
    return sources.stream().map(it -> it.getConfigurationProperty(name)).filter(Objects::nonNull);
  }

  /** Returns the effective settings that the placeholders of a setting name. */
  Stream<ConfigurationProperty> namedBy(ConfigurationProperty setting) {
    return Placeholders.in(text(setting)).stream()
        .flatMap(
            it -> {
              boolean isVariable = it.name().contains("_"); // no option answers that spelling
              return of(ConfigurationPropertyName.adapt(it.name().replace('_', '.'), '.'))
                  .filter(found -> !isVariable || !isOption(found) || isSpelled(found, it.name()))
                  .limit(1);
            });
  }

  /** Returns whether the value of a setting is a single placeholder. */
  static boolean isPlaceholder(ConfigurationProperty setting) {
    return Placeholders.in(text(setting)).stream()
        .anyMatch(it -> text(setting).equals("${" + it.text() + "}"));
  }

  private static boolean isSpelled(ConfigurationProperty setting, String name) {
    return setting.getOrigin() instanceof PropertySourceOrigin origin
        && origin.getPropertyName().equals(name);
  }

  boolean isAddress(ConfigurationProperty setting) {
    String name = setting.getName().toString().replaceAll("\\W", "");
    boolean isNamedSo = NAME.matcher(name).matches() && !OTHER_NAME.matcher(name).matches();
    if (!isNamedSo && !URL.matcher(text(setting)).lookingAt()) {
      return false;
    }
    String value = value(setting);
    return !value.isEmpty()
        && !DatabaseAddress.isInMemory(value)
        && !OTHER_URL.matcher(value).lookingAt();
  }

  boolean isUrl(ConfigurationProperty setting) {
    return isAddress(setting) && URL.matcher(value(setting)).lookingAt();
  }

  boolean nameOneDatabase(ConfigurationProperty one, ConfigurationProperty other) {
    return DatabaseAddress.of(value(one)).equals(DatabaseAddress.of(value(other)));
  }

  String value(ConfigurationProperty setting) {
    return raw.resolve(text(setting)).strip();
  }

  private static String text(ConfigurationProperty setting) {
    return setting.getValue().toString().strip();
  }

  static boolean isOption(ConfigurationProperty setting) {
    return sourceOf(setting).equals(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME);
  }

  static boolean isVariable(ConfigurationProperty setting) {
    return VARIABLES.contains(sourceOf(setting));
  }

  static boolean isReplacement(ConfigurationProperty setting) {
    return sourceOf(setting).equals(REPLACEMENTS);
  }

  private static String sourceOf(ConfigurationProperty setting) {
    ConfigurationPropertySource source = setting.getSource();
    return source != null && source.getUnderlyingSource() instanceof PropertySource<?> properties
        ? properties.getName()
        : "";
  }

  /** Names a setting without its value, which may have a password. */
  String describe(ConfigurationProperty setting) {
    String name = spelling(setting);
    return switch (sourceOf(setting)) {
      case StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME -> "variable " + name;
      case StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME -> "system property " + name;
      case JSON -> "property %s in SPRING_APPLICATION_JSON".formatted(name);
      default ->
          namedBy(setting)
              .filter(DrillSettings::isVariable)
              .map(DrillSettings::spelling)
              .reduce((first, second) -> first + ", " + second)
              .map(from -> "property %s (from %s)".formatted(name, from))
              .orElse("property " + name);
    };
  }

  /** Returns the name as the operator has spelled it. */
  static String spelling(ConfigurationProperty setting) {
    return setting.getOrigin() instanceof PropertySourceOrigin origin
            && origin.getOrigin() instanceof SystemEnvironmentOrigin variable
        ? variable.getProperty()
        : setting.getName().toString();
  }
}
