package dev.latchkey.command.init.internal;

import java.util.Locale;

/** The logins to Vault that {@code init} can write. The constants are the values of an option. */
enum Login {
  approle,
  kubernetes;

  static final String METHOD = "latchkey.vault.authentication";
  static final String ROLE_ID = "latchkey.vault.app-role.role-id";
  static final String SECRET_ID = "latchkey.vault.app-role.secret-id-file";
  static final String SECRET_ID_TEXT = "latchkey.vault.app-role.secret-id";
  static final String KUBERNETES_ROLE = "latchkey.vault.kubernetes.role";

  /** Whether a value of {@link #METHOD} selects this login, in any spelling that Spring binds. */
  boolean is(String method) {
    return method.toLowerCase(Locale.ROOT).replaceAll("[-_]", "").equals(name());
  }
}
