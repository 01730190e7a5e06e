package dev.latchkey.mongodb;

import dev.latchkey.internal.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * MongoDB clients that log in with a rotating secret.
 *
 * @param secret Name of the secret, as in latchkey.secrets, that provides username and password for
 *     MongoDB connections.
 * @param usernameField Field of the secret that holds the username. If the secret has no such
 *     field, the username is spring.mongodb.username.
 * @param passwordField Field of the secret that holds the password.
 * @param drain How long transactions and cursors may continue after the credentials rotate. For
 *     leased credentials, this time is limited to a third of their maximum lifetime.
 */
@ConfigurationProperties(LatchkeyMongoProperties.PREFIX)
record LatchkeyMongoProperties(
    @Nullable String secret,
    @DefaultValue("username") String usernameField,
    @DefaultValue("password") String passwordField,
    @DefaultValue("30s") Duration drain) {

  static final String PREFIX = "latchkey.mongodb";

  LatchkeyMongoProperties {
    Durations.requireNotNegative(PREFIX + ".drain", drain);
  }
}
