package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.JsonObjects;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.secret.SecretValue;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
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

  /** Fails if a version has no password, or an empty one. */
  void requirePassword(SecretValue value) {
    if (require(passwordField, "password-field", value).isEmpty()) {
      throw new LatchkeyException(
          "%s: the password in the secret is empty".formatted(describe()),
          "Write the password to the secret. To log in with an empty password, restart"
              + " the application.");
    }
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

  /** The properties of several clients below one prefix, by the names as they are written. */
  record NamedSettings(String prefix, Map<String, Settings> settings) {

    static final NamedSettings NONE = new NamedSettings("", Map.of());

    /** Looks before it binds: most applications have no such properties. */
    static NamedSettings below(String prefix, Environment environment) {
      return new NamedSettings(
          prefix,
          EffectiveProperty.existsBelow(prefix, environment)
              ? Binder.get(environment)
                  .bindOrCreate(prefix, Bindable.mapOf(String.class, Settings.class))
              : Map.of());
    }

    Stream<ClientSecret> secrets() {
      return settings.entrySet().stream().flatMap(entry -> secret(entry).stream());
    }

    boolean has(String name) {
      return entry(name).isPresent();
    }

    /**
     * The secret of one client.
     *
     * @throws LatchkeyException if the client has other properties, but not that of the secret
     */
    Optional<ClientSecret> secretOf(String name) {
      return entry(name).flatMap(this::required);
    }

    private Optional<Map.Entry<String, Settings>> entry(String name) {
      return Optional.ofNullable(settings.get(name))
          .map(exact -> Map.entry(name, exact))
          .or(
              () ->
                  settings.entrySet().stream()
                      .filter(entry -> isName(entry.getKey(), name))
                      .findFirst());
    }

    private Optional<ClientSecret> required(Map.Entry<String, Settings> entry) {
      if (entry.getValue().secret() == null) {
        throw new LatchkeyException(
            "%s.%s.secret is not set".formatted(prefix, entry.getKey()),
            "Name a secret of latchkey.secrets, or remove the other properties of this bean.");
      }
      return secret(entry);
    }

    private Optional<ClientSecret> secret(Map.Entry<String, Settings> entry) {
      return entry.getValue().below(prefix + "." + entry.getKey());
    }

    /**
     * Fails if a property names a client that does not exist.
     *
     * @param kind what messages call a client
     * @param remedy for a name that is not close to a known one
     */
    void requireKnown(Collection<String> known, String kind, String remedy) {
      for (String name : settings.keySet()) {
        if (known.stream().noneMatch(each -> isName(name, each))) {
          throw new LatchkeyException(
              "%s.%s: there is no %s named '%s' (found %s)"
                  .formatted(
                      prefix,
                      name,
                      kind,
                      name,
                      known.isEmpty() ? "none" : String.join(", ", known)),
              NearestName.of(name, known)
                  .map(nearest -> "Did you mean %s.%s?".formatted(prefix, nearest))
                  .orElse(remedy));
        }
      }
    }

    /** Environment variables have neither upper case nor dashes. */
    private static boolean isName(String written, String name) {
      return relaxed(written).equals(relaxed(name));
    }

    private static String relaxed(String name) {
      return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }
  }
}
