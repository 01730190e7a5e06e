package dev.latchkey.vault.autoconfigure;

import static dev.latchkey.vault.autoconfigure.LatchkeyVaultProperties.PREFIX;

import dev.latchkey.property.internal.IgnoredSettings;
import dev.latchkey.store.StoreContext;
import dev.latchkey.vault.LoginFactory;
import dev.latchkey.vault.internal.login.IgnoredLoginSettings;
import org.springframework.util.StringUtils;

/** Warns of the settings of a connection to Vault that have no effect. */
final class IgnoredVaultSettings {

  private IgnoredVaultSettings() {}

  static void warn(StoreContext context) {
    IgnoredSettings settings = new IgnoredSettings(context.environment());
    LatchkeyVaultProperties properties = context.bind(PREFIX, LatchkeyVaultProperties.class);
    if (properties.retry().policy() == null) {
      settings.warn(
          "startup makes only one attempt. Set latchkey.vault.retry.attempts to 2 or more",
          PREFIX + ".retry",
          "interval",
          "multiplier",
          "total");
    }
    if (StringUtils.startsWithIgnoreCase(properties.uri(), "http:")) {
      settings.warn(
          "latchkey.vault.uri does not use TLS. Change the address to https", PREFIX, "ssl.bundle");
    }
    IgnoredLoginSettings login = new IgnoredLoginSettings(settings);
    if (context.registered(LoginFactory.class) == null) {
      login.warnOfOtherMethods(context);
    } else {
      login.warnOfAll("the application logs in with its own LoginFactory. Remove it");
    }
  }
}
