package dev.latchkey.sealed.internal;

import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.KeyEncryptionKeysContract;
import dev.latchkey.test.KeysetErasureContract;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Nested;

class MasterKeyKmsTests extends KeyEncryptionKeysContract {

  private final MasterKeys given = MasterKeys.of(MasterKey.generate(), MasterKey.generate());

  private final MasterKeyKms kms = new MasterKeyKms(() -> given, Optional::empty);

  @Override
  protected KeyEncryptionKeys keys() {
    return kms;
  }

  @Nested
  class Erasure extends KeysetErasureContract {

    private final KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());

    @Override
    protected KeysetStore store() {
      return store;
    }

    @Override
    protected KeyEncryptionKeys keyEncryptionKeys() {
      return kms;
    }
  }
}
