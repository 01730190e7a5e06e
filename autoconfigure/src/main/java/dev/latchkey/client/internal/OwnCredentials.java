package dev.latchkey.client.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/** The errors for a client that has a secret, and also credentials of its own. */
public final class OwnCredentials {

  private OwnCredentials() {}

  /**
   * The client has a password. A username of its own is not an error: it is the default for a
   * secret that holds none.
   *
   * @param client for example, {@code the pool 'dataSource'}
   * @param properties where the password may come from; the message names the first that is set
   */
  public static LatchkeyException password(
      RotatingCredentials credentials,
      String client,
      Environment environment,
      String... properties) {
    return new LatchkeyException(
        "%s: %s also has a password of its own%s"
            .formatted(credentials, client, origin(environment, properties)),
        "Remove the password: the secret provides one for each connection. To use the password"
            + " instead, for example in a development profile, set the secret's property to an"
            + " empty value there.");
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
