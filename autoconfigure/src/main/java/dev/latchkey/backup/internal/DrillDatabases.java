package dev.latchkey.backup.internal;

import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.property.internal.EffectiveProperty;
import java.net.URL;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Finds the addresses of databases that an operator has not chosen for a drill. Together with the
 * passwords in the backup, an address in the application's configuration reaches production.
 */
public final class DrillDatabases {

  static final String JSON = "spring.application.json";

  private static final Set<String> ADDRESSES =
      Set.of(
          "spring.datasource.url",
          "spring.datasource.hikari.jdbc-url",
          "spring.flyway.url",
          "spring.liquibase.url",
          "spring.r2dbc.url");

  /** The address of a further pool, whose property can have any name. */
  private static final Pattern URL = Pattern.compile("\\b(jdbc|r2dbc):[\\w-]+:(?!mem)");

  private static final Set<String> OF_OPERATOR =
      Set.of(
          CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME,
          StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME,
          StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
          JSON,
          DrillVariables.SOURCE);

  private DrillDatabases() {}

  /** Returns the names of the properties with such an address. Looks up no secret. */
  public static List<String> configuredIn(ConfigurableEnvironment environment) {
    Iterable<ConfigurationPropertySource> sources =
        ConfigurationPropertySources.from(new RawProperties(environment));
    Set<ConfigurationPropertyName> names = new LinkedHashSet<>();
    ADDRESSES.stream().map(ConfigurationPropertyName::of).forEach(names::add);
    for (ConfigurationPropertySource source : sources) {
      if (source instanceof IterableConfigurationPropertySource all && !isOfOperator(source)) {
        all.forEach(names::add);
      }
    }
    return names.stream()
        .filter(
            name ->
                EffectiveProperty.find(name, sources)
                    .filter(
                        it ->
                            !isOfOperator(it.getSource())
                                && isAddress(name.toString(), it.getValue().toString()))
                    .isPresent())
        .map(ConfigurationPropertyName::toString)
        .sorted()
        .toList();
  }

  private static boolean isAddress(String name, String value) {
    return ADDRESSES.contains(name)
        ? !value.isBlank() && !value.equals("${spring.datasource.url}")
        : URL.matcher(value).find();
  }

  static boolean isOfOperator(@Nullable ConfigurationPropertySource source) {
    return OF_OPERATOR.contains(nameOf(source));
  }

  static String nameOf(@Nullable ConfigurationPropertySource source) {
    return source != null && source.getUnderlyingSource() instanceof PropertySource<?> properties
        ? properties.getName()
        : "";
  }
}
