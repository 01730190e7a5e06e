package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.internal.RotatingLogin;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import java.util.Optional;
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
    Optional<RotatingLogin> login =
        this == URL ? Optional.empty() : RotatingLogin.ofPool(environment);
    if (login.isEmpty()
        || PASSWORD.configured(environment).filter(StringUtils::hasText).isPresent()) {
      return configured(environment);
    }
    return ofSecret(login.get())
        .or(
            () ->
                login
                    .filter(it -> this == USERNAME)
                    .flatMap(RotatingLogin::inheritedUsername)
                    .map(environment::getProperty))
        .or(() -> configured(environment));
  }

  /** Looks up a field of the rotating secret, which need not have a username. */
  private Optional<String> ofSecret(RotatingLogin login) {
    Optional<String> placeholder =
        this == USERNAME
            ? login.username().map("${%s:}"::formatted)
            : Optional.of("${%s}".formatted(login.password()));
    return placeholder
        .map(login.environment()::resolveRequiredPlaceholders)
        .filter(StringUtils::hasLength);
  }

  private Optional<String> configured(Environment environment) {
    boolean isHikari =
        environment.getProperty("spring.datasource.type", "Hikari").contains("Hikari");
    boolean isReplaced = isVariable(general, environment) && !isVariable(ofHikari, environment);
    return Optional.of(ofHikari)
        .filter(it -> isHikari && !isReplaced)
        .flatMap(it -> ReplacedLogins.valueOf(it, environment))
        .or(() -> ReplacedLogins.valueOf(general, environment));
  }

  private static boolean isVariable(String name, Environment environment) {
    return environment instanceof ConfigurableEnvironment all
        && all.getPropertySources().stream()
            .anyMatch(
                it -> it instanceof SystemEnvironmentPropertySource && it.containsProperty(name));
  }
}
