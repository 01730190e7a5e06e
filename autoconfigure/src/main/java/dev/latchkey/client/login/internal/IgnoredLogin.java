package dev.latchkey.client.login.internal;

import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.property.internal.IgnoredSettings;

/**
 * Warns of the settings of a client's login that have no effect with its secret.
 *
 * @param secret the property that names the secret, with its value
 * @param hasUsername whether the secret has the field for the username
 */
public record IgnoredLogin(IgnoredSettings settings, String secret, boolean hasUsername) {

  /** Warns of Latchkey's properties of the client. */
  public void warnBelow(String prefix) {
    if (!hasUsername) {
      settings.warn(
          "the secret has no such field. Correct it, or remove it", prefix, "username-field");
    }
  }

  /** Warns of Spring Boot's properties of the client, but not of those that it only inherits. */
  public void warnOf(BootLogin boot) {
    String prefix = boot.bootPrefix();
    String provided =
        "the client logs in with %s. Remove it, unless another bean needs it".formatted(secret);
    ReplacedLogins replaced = ReplacedLogins.in(settings.environment());
    if (hasUsername && !replaced.isInherited(prefix + ".username")) {
      settings.warn(provided, prefix, "username");
    }
    if (!replaced.isInherited(prefix + ".password")) {
      settings.warn(provided, prefix, "password");
    }
    for (String url : boot.bootUrls()) {
      settings.warnOfPasswordIn(provided, prefix + "." + url);
    }
  }
}
