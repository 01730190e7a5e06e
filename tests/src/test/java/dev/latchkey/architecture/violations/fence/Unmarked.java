package dev.latchkey.architecture.violations.fence;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.envelope.internal.DataKeys;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;

/** The ways to key material, in classes without the marker. */
final class Unmarked {

  private Unmarked() {}

  static final class TakesTheHandle {
    Object of(KeysetSnapshot snapshot) {
      return snapshot.handle();
    }
  }

  static final class TakesItByReference {
    Function<KeysetSnapshot, Object> of() {
      return KeysetSnapshot::handle;
    }
  }

  record KeepsKeys(List<KeysetHandle> keys) {}

  static final class Unwraps {
    Object of(DataKeys keys) throws GeneralSecurityException {
      return keys.generate(new byte[0]);
    }
  }

  static final class OpensDocuments {
    Object of(KeyEncryptionKeys keys, KeysetId keyset) {
      return keys.forKeyset(keyset);
    }
  }

  /** Breaks no rule. */
  static final class Describes {
    List<Object> of(KeysetSnapshot snapshot) {
      return List.of(snapshot.metadata(), snapshot.activeParameters());
    }
  }
}
