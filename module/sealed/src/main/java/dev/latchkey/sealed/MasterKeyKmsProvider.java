package dev.latchkey.sealed;

import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.sealed.internal.MasterKeyKms;
import dev.latchkey.sealed.internal.SealedSettings;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreContext;

/** Wraps keysets with the master key, in any store. */
final class MasterKeyKmsProvider implements KmsProvider {

  @Override
  public String type() {
    return SealedSettings.KMS;
  }

  @Override
  public KeyEncryptionKeys open(StoreContext context) {
    return MasterKeyKms.in(context.environment());
  }
}
