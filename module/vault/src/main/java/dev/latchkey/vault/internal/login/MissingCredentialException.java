package dev.latchkey.vault.internal.login;

import dev.latchkey.property.internal.MissingSettingException;

/** The credential of the configured login is not on this machine, or is not readable. */
public final class MissingCredentialException extends MissingSettingException {

  private static final long serialVersionUID = 1L;

  MissingCredentialException(String message, String action) {
    super(message, action);
  }
}
