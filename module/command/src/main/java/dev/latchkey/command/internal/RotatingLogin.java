package dev.latchkey.command.internal;

import dev.latchkey.env.internal.raw.ClientLogins;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.secret.SecretReference;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The login that a client takes from a rotating secret, as its properties describe it.
 *
 * @param client the prefix of the client's properties, such as {@code latchkey.redis}
 * @param path the reference of the secret
 */
public record RotatingLogin(String client, String path, Environment environment) {

  /** Returns the logins of all clients that have a rotating secret. */
  public static List<RotatingLogin> in(ConfigurableEnvironment environment) {
    return Environments.below("latchkey", environment).stream()
        .filter(each -> each.getName().getLastElement(Form.UNIFORM).equals("secret"))
        .flatMap(each -> of(each.getName().getParent().toString(), environment).stream())
        .toList();
  }

  /** Returns the login of the primary pool, if that has a rotating secret. */
  public static Optional<RotatingLogin> ofPool(Environment environment) {
    return ClientLogins.primaryPool(environment).flatMap(client -> of(client, environment));
  }

  private static Optional<RotatingLogin> of(String client, Environment environment) {
    return text(client + ".secret", environment)
        .map(String::strip)
        .filter(StringUtils::hasText)
        .flatMap(name -> text("latchkey.secrets.%s.reference".formatted(name), environment))
        .map(path -> new RotatingLogin(client, path.strip(), environment));
  }

  /** Returns the reference to the password, which is the whole text if its field is empty. */
  public SecretReference password() {
    return SecretReference.parsePath(path).at(field("password").orElse(""));
  }

  /** Returns the reference to the username, unless the client says that the secret has none. */
  public Optional<SecretReference> username() {
    return field("password")
        .flatMap(it -> field("username"))
        .map(SecretReference.parsePath(path)::at);
  }

  /** Returns the replaced property that has the username for a secret without one. */
  public Optional<String> inheritedUsername() {
    return ReplacedLogins.in(environment).usernameOf(client);
  }

  /** Policies leave out an inherited username that is replaced, so the secret has to supply one. */
  public Stream<SecretReference> required() {
    return Stream.concat(
        Stream.of(password()), inheritedUsername().flatMap(property -> username()).stream());
  }

  private Optional<String> field(String name) {
    return text("%s.%s-field".formatted(client, name), environment)
        .or(() -> Optional.of(name))
        .filter(StringUtils::hasText);
  }

  private static Optional<String> text(String property, Environment environment) {
    return Optional.ofNullable(
        Binder.get(environment)
            .bind(ConfigurationPropertyName.adapt(property, '.'), Bindable.of(String.class))
            .orElse(null));
  }

  /** The environment can contain secrets. */
  @Override
  public String toString() {
    return "Login of " + client;
  }
}
