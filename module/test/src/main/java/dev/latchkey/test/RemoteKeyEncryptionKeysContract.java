package dev.latchkey.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.StoreUnavailableException;
import java.security.GeneralSecurityException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code KeyEncryptionKeys} that call a server, and adds a large keyset and an outage to
 * {@link KeyEncryptionKeysContract}. Run the tests against the real server, or against a stub that
 * limits the size of a request in the same way.
 */
public abstract class RemoteKeyEncryptionKeysContract extends KeyEncryptionKeysContract {

  private static final byte[] ASSOCIATED_DATA = "where it belongs".getBytes(UTF_8);

  /** A keyset with some hundred RSA keys. Cloud KMSs take 4 to 64 KiB in a request. */
  private static final int LARGE = 512 * 1024;

  /** Makes the KMS unavailable until the result is closed. */
  protected abstract AutoCloseable outage() throws Exception;

  @Test
  void decryptsADocumentThatIsLargerThanARequest() throws GeneralSecurityException {
    byte[] document = new byte[LARGE];
    new Random(LARGE).nextBytes(document);

    byte[] ciphertext = ordersKey().encrypt(document, ASSOCIATED_DATA);

    assertThat(ordersKey().decrypt(ciphertext, ASSOCIATED_DATA)).isEqualTo(document);
  }

  @Test
  void reportsAnOutageAsSuchAndRecovers() throws Exception {
    byte[] document = "a keyset".getBytes(UTF_8);
    byte[] ciphertext = ordersKey().encrypt(document, ASSOCIATED_DATA);

    AutoCloseable outage = outage();
    try (outage) {
      assertThatThrownBy(() -> ordersKey().decrypt(ciphertext, ASSOCIATED_DATA))
          .isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(() -> ordersKey().encrypt(document, ASSOCIATED_DATA))
          .isInstanceOf(StoreUnavailableException.class);
    }

    assertThat(ordersKey().decrypt(ciphertext, ASSOCIATED_DATA)).isEqualTo(document);
  }
}
