package dev.latchkey.secret;

import java.util.Optional;

/**
 * The fields of a secret that hold a username and a password.
 *
 * @deprecated use {@code RotatingCredentials.of(secret, usernameField, passwordField)}
 */
@Deprecated(since = "0.1")
public record LoginFields(String usernameField, String passwordField) {

  /** Returns the username, if the secret has one. */
  public Optional<String> username(SecretVersion version) {
    return version.fields().contains(usernameField)
        ? Optional.of(version.get(usernameField))
        : Optional.empty();
  }

  /** Returns the password. Throws a {@code LatchkeyException} if the secret has none. */
  public String password(SecretVersion version) {
    return version.get(passwordField);
  }
}
