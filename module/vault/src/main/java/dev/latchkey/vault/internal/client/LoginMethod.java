package dev.latchkey.vault.internal.client;

import java.util.List;
import java.util.function.IntSupplier;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.vault.support.VaultToken;

/**
 * A login, and what it means if Vault rejects it.
 *
 * @param canBeLocked whether Vault locks its user after rejected logins
 * @param advice what to check after a rejection
 * @param credentials a number that changes when a file with credentials does
 */
public record LoginMethod(
    ClientAuthentication authentication,
    boolean canBeLocked,
    String advice,
    IntSupplier credentials)
    implements ClientAuthentication {

  /** Vault's user lockout covers the methods AppRole, userpass and LDAP. */
  public static final String LOCKOUT =
      " After five invalid logins of all instances together, Vault locks an AppRole or a user for 15"
          + " minutes, and then denies correct credentials, too. Stop the instances with invalid"
          + " credentials, find the lock with `vault read sys/locked-users`, and remove it with"
          + " `vault write -f sys/locked-users/ACCESSOR/unlock/ALIAS`.";

  /** The login methods without a lockout, by name, since some need libraries that may be absent. */
  private static final List<String> NEVER_LOCKED =
      List.of("Aws", "Azure", "ClientCertificate", "Gcp", "GitHub", "Jwt", "Kubernetes", "Pcf");

  /** An application's own login counts as one that is locked, unless its type shows otherwise. */
  static LoginMethod of(ClientAuthentication login) {
    if (login instanceof LoginMethod known) {
      return known;
    }
    String types = ClientAuthentication.class.getPackageName() + ".";
    boolean canBeLocked =
        NEVER_LOCKED.stream()
            .noneMatch(each -> login.getClass().getName().startsWith(types + each));
    String advice =
        "Check the path, the credentials and the role of the application's LoginFactory.";
    return new LoginMethod(login, canBeLocked, canBeLocked ? advice + LOCKOUT : advice, () -> 0);
  }

  @Override
  public VaultToken login() {
    return authentication.login();
  }
}
