package dev.latchkey.mail;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Mail senders that log in with a rotating secret.
 *
 * @param secret Name of the secret, as in latchkey.secrets, that provides username and password for
 *     the application's only mail sender, or its primary one.
 * @param usernameField Field of the secret that holds the username. If the secret has no such
 *     field, the username is spring.mail.username.
 * @param passwordField Field of the secret that holds the password.
 * @param senders Other mail senders, by the names of their beans.
 */
@ConfigurationProperties("latchkey.mail")
record LatchkeyMailProperties(
    @Nullable String secret,
    @DefaultValue("username") String usernameField,
    @DefaultValue("password") String passwordField,
    @DefaultValue Map<String, Sender> senders) {

  /**
   * One of several mail senders.
   *
   * @param secret Name of the secret, as in latchkey.secrets, that provides username and password.
   *     Required.
   * @param usernameField Field of the secret that holds the username. If the secret has no such
   *     field, the sender's own username is used.
   * @param passwordField Field of the secret that holds the password.
   */
  record Sender(
      @Nullable String secret,
      @DefaultValue("username") String usernameField,
      @DefaultValue("password") String passwordField) {}
}
