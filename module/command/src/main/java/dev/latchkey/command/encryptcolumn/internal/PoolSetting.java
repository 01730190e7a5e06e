package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.env.internal.raw.InheritedLogins;
import java.util.Optional;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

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
   * such as {@code SPRING_DATASOURCE_PASSWORD}, replaces both properties of the project's files.
   */
  Optional<String> in(Environment environment) {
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
