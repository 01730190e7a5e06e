package dev.latchkey.client.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/** The credentials that a client has in addition to its secret, and the errors for them. */
public final class OwnCredentials {

  private OwnCredentials() {}

  /**
   * The client has a password. A username of its own is not an error: it is the default for a
   * secret that holds none.
   *
   * @param client for example, {@code the pool 'dataSource'}
   */
  public static LatchkeyException password(
      RotatingCredentials credentials, String client, Environment environment) {
    String secret = String.valueOf(credentials.property("secret"));
    Optional<String> origin =
        ReplacedLogins.in(environment).contradictionOf(secret.replaceFirst("\\.secret$", ""));
    return new LatchkeyException(
        "%s: %s also has a password of its own%s"
            .formatted(credentials, client, origin.map(" from "::concat).orElse("")),
        (origin.isPresent()
                ? "Remove the password there: the secret provides one for each connection. If other profiles need the password, keep it in the shared file, and move %1$s to the file of this profile."
                : "Set the password's property to an empty value in the configuration file of this profile, or remove the password from the code that creates the client: the secret provides one for each connection. If a client without a secret needs the same property, first give that client a property of its own.")
            .concat(" To use the password instead of the secret, set %1$s to an empty value.")
            .formatted(secret));
  }

  /** Returns the value of a login's property, or null if it is not set or a secret replaces it. */
  public static @Nullable String unlessReplaced(String property, Environment environment) {
    return ReplacedLogins.in(environment).contain(property)
        ? null
        : environment.getProperty(property);
  }

  /**
   * The client's URL holds a username or a password.
   *
   * @param client for example, {@code the pool 'dataSource'}
   * @param properties where the URL may come from; the message names the first that is set
   */
  public static LatchkeyException inUrl(
      RotatingCredentials credentials,
      String client,
      Environment environment,
      String... properties) {
    return new LatchkeyException(
        "%s: the URL of %s%s holds credentials"
            .formatted(credentials, client, origin(environment, properties)),
        "Remove them from the URL.");
  }

  private static String origin(Environment environment, String... properties) {
    return Stream.of(properties)
        .flatMap(name -> EffectiveProperty.find(name, environment).stream())
        .findFirst()
        .map(found -> " from %s (%s)".formatted(found.getName(), found.getOrigin()))
        .orElse("");
  }
}
