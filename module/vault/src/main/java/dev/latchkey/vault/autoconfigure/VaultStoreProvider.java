package dev.latchkey.vault.autoconfigure;

import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.store.StoreProvider;
import dev.latchkey.vault.internal.keyset.TransitKeyEncryptionKeys;
import dev.latchkey.vault.internal.shell.IgnoredVariables;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;

/** Stores keysets in Vault, and answers references wherever keysets are stored. */
@Order(0)
final class VaultStoreProvider implements StoreProvider {

  private static final String TYPE = "vault";
  private static final String REQUIRED_BY = "latchkey.store.type=" + TYPE;

  @Override
  public String type() {
    return TYPE;
  }

  @Override
  public boolean isDefault(StoreContext context) {
    return StoreChoice.in(context.environment()).namesVault();
  }

  @Override
  public String defaultKms() {
    return Transit.TYPE;
  }

  @Override
  public KeysetStore open(StoreContext context) {
    return VaultAccess.of(context).storingKeysets(true).keysets(REQUIRED_BY);
  }

  @Override
  public @Nullable SecretSource secrets(StoreContext context, boolean storesKeysets) {
    if (storesKeysets || StoreChoice.hasVault(context.environment())) {
      return VaultAccess.of(context).secrets(REQUIRED_BY);
    }
    if (StoreChoice.in(context.environment()).named().isEmpty()) {
      IgnoredVariables.warn(context);
    }
    return null;
  }

  @Override
  public StorePolicies policies(StoreContext context, boolean storesKeysets) {
    return storesKeysets || StoreChoice.hasVault(context.environment())
        ? VaultAccess.of(context).storingKeysets(storesKeysets)
        : StorePolicies.NONE;
  }

  static final class Transit implements KmsProvider {

    private static final String TYPE = TransitKeyEncryptionKeys.TYPE;

    @Override
    public String type() {
      return TYPE;
    }

    @Override
    public KeyEncryptionKeys open(StoreContext context) {
      return VaultAccess.of(context)
          .wrappingKeysets()
          .keyEncryptionKeys("latchkey.kms.type=" + TYPE);
    }

    @Override
    public StorePolicies policies(StoreContext context) {
      return VaultAccess.of(context).wrappingKeysets();
    }
  }
}
