package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.env.internal.raw.InheritedLogins;
import dev.latchkey.secret.SecretReference;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;

/** A setting of {@code spring.datasource} that HikariCP's own property replaces. */
enum PoolSetting {
  URL("url", "jdbc-url"),
  USERNAME("username", "username"),
  PASSWORD("password", "password");

  private final String general;
  private final String ofHikari;

  PoolSetting(String general, String ofHikari) {
    this.general = "spring.datasource." + general;
    this.ofHikari = "spring.datasource.hikari." + ofHikari;
  }

  /**
   * The value that the application's pool uses; empty if there is none. An operator's variable,
   * such as {@code SPRING_DATASOURCE_PASSWORD}, replaces both properties of the project's files,
   * and the pool's rotating secret.
   */
  Optional<String> in(Environment environment) {
    Optional<String> client = this == URL ? Optional.empty() : clientWithSecret(environment);
    if (client.isEmpty()
        || PASSWORD.configured(environment).filter(StringUtils::hasText).isPresent()) {
      return configured(environment);
    }
    return ofSecret(client.get(), environment)
        .or(
            () ->
                InheritedLogins.in(environment)
                    .usernameOf(client.get())
                    .map(environment::getProperty))
        .or(() -> configured(environment));
  }

  /** Returns the prefix of the properties that give the pool a rotating secret. */
  private static Optional<String> clientWithSecret(Environment environment) {
    return Stream.of("latchkey.datasources.datasource", "latchkey.datasource")
        .filter(client -> text(client + ".secret", environment).isPresent())
        .findFirst()
        .filter(client -> reference(client, environment).isPresent());
  }

  private static Optional<String> reference(String client, Environment environment) {
    return text(client + ".secret", environment)
        .filter(StringUtils::hasText)
        .flatMap(name -> text("latchkey.secrets.%s.reference".formatted(name), environment));
  }

  /** Looks up a field of the rotating secret, which need not have a username. */
  private Optional<String> ofSecret(String client, Environment environment) {
    String name = this == USERNAME ? "username" : "password";
    String field = text("%s.%s-field".formatted(client, name), environment).orElse(name);
    if (this == USERNAME && field.isEmpty()) {
      return Optional.empty();
    }
    SecretReference reference =
        SecretReference.parsePath(reference(client, environment).orElseThrow())
            .at(field.isEmpty() ? null : field);
    String fallback = this == USERNAME ? ":" : "";
    return Optional.of(environment.resolveRequiredPlaceholders("${" + reference + fallback + "}"))
        .filter(StringUtils::hasLength);
  }

  private static Optional<String> text(String property, Environment environment) {
    return Optional.ofNullable(
        Binder.get(environment)
            .bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(String.class))
            .orElse(null));
  }

  private Optional<String> configured(Environment environment) {
    boolean isHikari =
        environment.getProperty("spring.datasource.type", "Hikari").contains("Hikari");
    boolean isReplaced = isVariable(general, environment) && !isVariable(ofHikari, environment);
    return Optional.of(ofHikari)
        .filter(it -> isHikari && !isReplaced)
        .flatMap(it -> InheritedLogins.valueOf(it, environment))
        .or(() -> InheritedLogins.valueOf(general, environment));
  }

  private static boolean isVariable(String name, Environment environment) {
    return environment instanceof ConfigurableEnvironment all
        && all.getPropertySources().stream()
            .anyMatch(
                it -> it instanceof SystemEnvironmentPropertySource && it.containsProperty(name));
  }
}
