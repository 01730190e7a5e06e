package dev.latchkey.oauth2;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * OAuth2 clients with a rotating client secret.
 *
 * @param clients Client registrations, by their IDs.
 */
@ConfigurationProperties("latchkey.oauth2")
record LatchkeyOAuth2Properties(@DefaultValue Map<String, Client> clients) {

  /**
   * One client registration.
   *
   * @param secret Name of the secret, as in latchkey.secrets, that provides the client secret for
   *     each token request. Required.
   * @param usernameField Field of the secret that holds the client ID. If the secret has no such
   *     field, the registration's own client ID is used.
   * @param passwordField Field of the secret that holds the client secret.
   */
  record Client(
      @Nullable String secret,
      @DefaultValue("username") String usernameField,
      @DefaultValue("password") String passwordField) {}
}
