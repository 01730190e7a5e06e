package dev.latchkey.pkcs11.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.test.internal.software.SoftHsm;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The keysets of one process change their keys in one token, at the same time. */
class ConcurrentKeysetsIntegrationTests {

  private static final SigningAlgorithm ES256 = SigningAlgorithm.ECDSA_P256_SHA256;
  private static final byte[] MESSAGE = {1, 2, 3};

  private final SoftHsm hsm = SoftHsm.create();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  @Test
  void findsEachKeyOnceWhileOtherKeysetsCreateAndDeleteKeys() throws Exception {
    List<Callable<Void>> keysets = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      KeysetId keyset = new KeysetId("shop", "tokens" + i);
      keysets.add(
          () -> {
            rotateRepeatedly(keyset);
            return null;
          });
    }

    for (Future<Void> each : threads.invokeAll(keysets)) {
      each.get();
    }
  }

  private void rotateRepeatedly(KeysetId keyset) throws GeneralSecurityException {
    KeyEncryptionKeys kms =
        new Pkcs11KeyEncryptionKeys(
            new TokenSettings(hsm.library(), "slotListIndex = 0", Pin.in(hsm.pinFile()), 8),
            "latchkey.{owner}.{keyset}",
            Clock.systemUTC());
    kms.createIfAbsent(keyset);
    Aead wrapping = kms.forKeyset(keyset);
    SigningKeys keys = kms.signingKeys().orElseThrow();
    for (int round = 0; round < 5; round++) {
      SigningKey key = keys.create(keyset, ES256);
      assertThat(keys.list(keyset, ES256)).singleElement().matches(each -> each.is(key));
      assertThat(keys.sign(keyset, key, MESSAGE)).isNotEmpty();
      assertThat(wrapping.decrypt(wrapping.encrypt(MESSAGE, MESSAGE), MESSAGE)).isEqualTo(MESSAGE);
      keys.discard(keyset, key);
    }
    assertThat(keys.list(keyset, ES256)).isEmpty();
  }
}
