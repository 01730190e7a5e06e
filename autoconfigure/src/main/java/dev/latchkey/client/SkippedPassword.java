package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.core.env.Environment;

/**
 * An inherited password that the binder has skipped. {@link PasswordReaders} does not know what
 * code does with Spring Boot's properties, so each client without a secret is checked once it
 * exists.
 *
 * @param prefix for example, {@code spring.datasource}
 * @param client the prefix of the secret that replaces the password
 */
record SkippedPassword(String prefix, String client) {

  /**
   * Refuses a bean that has the username of this login, but no password. A bean with another
   * address counts only if it is built from this login's properties, as the pool of a replica is.
   */
  void refuseIfMissingIn(Object bean, String name, boolean isBuiltFrom, Environment environment) {
    BeanWrapper login = new BeanWrapperImpl(bean);
    Stream<String> addresses = Stream.of("url", "jdbcUrl", "host");
    if ((isBuiltFrom || addresses.anyMatch(each -> hasAddress(login, each, environment)))
        && has(login, "username", username(environment))
        && has(login, "password", null)) {
      throw new LatchkeyException(
          "The bean '%s' has the login of %s without its password, which %s.secret replaces"
              .formatted(name, prefix, client),
          "Give the bean a rotating secret, or a password from a property of its own. If it needs no password, set %s.password to an empty value in the configuration file of this profile."
              .formatted(prefix));
    }
  }

  private @Nullable String username(Environment environment) {
    String name = prefix + ".username";
    return ReplacedLogins.in(environment).contain(name) ? null : environment.getProperty(name);
  }

  private boolean hasAddress(BeanWrapper login, String property, Environment environment) {
    String address = environment.getProperty(prefix + (property.equals("host") ? ".host" : ".url"));
    return address != null && has(login, property, address);
  }

  private static boolean has(BeanWrapper login, String property, @Nullable String value) {
    return login.isReadableProperty(property)
        && Objects.equals(login.getPropertyValue(property), value);
  }
}
