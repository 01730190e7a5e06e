package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.JsonObjects;
import dev.latchkey.internal.Printable;
import dev.latchkey.secret.SecretValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The secret of a client.
 *
 * @param prefix prefix of the properties that name it; null if code does
 * @param name name of the secret, as in {@code latchkey.secrets}
 */
record ClientSecret(
    @Nullable String prefix, String name, String usernameField, String passwordField) {

  /** The property as it is set. */
  String describe() {
    return prefix == null ? "secret " + name : "%s.secret=%s".formatted(prefix, name);
  }

  /**
   * A field of the secret.
   *
   * @param setting the property that names the field
   * @throws LatchkeyException if there is no such field
   */
  String require(String field, String setting, SecretValue value) {
    if (prefix != null && value.isText() && !field.isEmpty()) {
      throw new LatchkeyException(
          "%s: the secret %s, and has no field '%s'"
              .formatted(
                  describe(), JsonObjects.mistake(value.get("")).orElse("is one text"), field),
          "Write it as a JSON object, such as {\"%s\": \"...\"}. To use the whole text, set %s.%s to an empty value."
              .formatted(field, prefix, setting));
    }
    if (prefix != null && !value.has(field)) {
      throw new LatchkeyException(
          "%s: the secret has no field '%s' (found %s)"
              .formatted(
                  describe(),
                  field,
                  value.fields().isEmpty() ? "no fields" : Printable.names(value.fields())),
          "Set %s.%s to the name of the field, or add '%s' to the secret."
              .formatted(prefix, setting, field));
    }
    return value.get(field);
  }

  /**
   * An empty property, or {@code false}, means that no secret is used, for example in a development
   * profile.
   */
  static boolean isNamed(@Nullable String name) {
    return StringUtils.hasText(name) && !name.equals("false");
  }

  static boolean isNamed(String property, Environment environment) {
    return isNamed(environment.getProperty(property));
  }

  record Settings(
      @Nullable String secret,
      @DefaultValue("username") String usernameField,
      @DefaultValue("password") String passwordField) {

    Optional<ClientSecret> below(String prefix) {
      return Optional.ofNullable(secret)
          .filter(ClientSecret::isNamed)
          .map(name -> new ClientSecret(prefix, name, usernameField, passwordField));
    }
  }
}
