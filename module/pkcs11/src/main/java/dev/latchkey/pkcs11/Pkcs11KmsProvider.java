package dev.latchkey.pkcs11;

import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.pkcs11.internal.Pkcs11KeyEncryptionKeys;
import dev.latchkey.property.internal.CredentialOrigins;
import dev.latchkey.property.internal.IgnoredSettings;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreContext;

/** Wraps keysets with a hardware security module. */
final class Pkcs11KmsProvider implements KmsProvider {

  @Override
  public String type() {
    return Pkcs11KeyEncryptionKeys.TYPE;
  }

  @Override
  public KeyEncryptionKeys open(StoreContext context) {
    Pkcs11Properties properties = context.bind(Pkcs11Properties.PREFIX, Pkcs11Properties.class);
    if (properties.slot() != null) {
      new IgnoredSettings(context.environment())
          .warn("slot is set too. Remove one of them", Pkcs11Properties.PREFIX, "slot-list-index");
    }
    if (properties.pin() != null) {
      new CredentialOrigins(context.environment())
          .check(
              Pkcs11Properties.PREFIX + ".pin",
              Pkcs11Properties.PREFIX + ".pin-file",
              context
                  .environment()
                  .getProperty(
                      "latchkey.vault.require-external-credentials", Boolean.class, false));
    }
    return new Pkcs11KeyEncryptionKeys(
        properties.settings(), properties.keyLabel(), context.clock());
  }
}
