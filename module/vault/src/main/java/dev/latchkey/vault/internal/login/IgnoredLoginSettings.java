package dev.latchkey.vault.internal.login;

import static dev.latchkey.vault.internal.login.VaultLoginProperties.PREFIX;

import dev.latchkey.property.internal.IgnoredSettings;
import dev.latchkey.store.StoreContext;
import dev.latchkey.vault.internal.login.VaultLoginProperties.Authentication;
import java.util.Arrays;
import java.util.Locale;

/** Warns of the settings that the login to Vault does not read. */
public record IgnoredLoginSettings(IgnoredSettings settings) {

  /** Warns of every setting of a login. */
  public void warnOfAll(String reason) {
    settings.warn(reason, PREFIX, "authentication", "token-file");
    Arrays.stream(Authentication.values())
        .forEach(each -> settings.warnOfGroup(reason, PREFIX + "." + group(each)));
  }

  /** Warns of the settings that the configured method does not read. */
  public void warnOfOtherMethods(StoreContext context) {
    Authentication method = context.bind(PREFIX, VaultLoginProperties.class).authentication();
    String reason =
        "latchkey.vault.authentication is '%s'. Select its method, or remove it"
            .formatted(name(method));
    Arrays.stream(Authentication.values())
        .filter(each -> each != method && each != Authentication.TOKEN)
        .forEach(each -> settings.warnOfGroup(reason, PREFIX + "." + group(each)));
    switch (method) {
      case TOKEN, CUBBYHOLE -> {}
      case APPROLE -> ofAppRole();
      default -> settings.warn(reason, PREFIX, "token", "token-file");
    }
    if (method == Authentication.GCP_IAM && isSet("gcp-iam.credentials.location")) {
      settings.warn(
          "credentials.location is set too. Remove one of them",
          PREFIX,
          "gcp-iam.credentials.encoded-key");
    }
  }

  private void ofAppRole() {
    if (isSet("app-role.role-id")
        && (isSet("app-role.secret-id") || isSet("app-role.secret-id-file"))) {
      settings.warn(
          "the role ID and the secret ID are set, so Latchkey fetches neither. Remove it",
          PREFIX,
          "token",
          "token-file",
          "app-role.role");
    }
  }

  private boolean isSet(String name) {
    return settings.isSet(PREFIX + "." + name);
  }

  private static String group(Authentication method) {
    return method == Authentication.APPROLE ? "app-role" : name(method);
  }

  private static String name(Authentication method) {
    return method.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
