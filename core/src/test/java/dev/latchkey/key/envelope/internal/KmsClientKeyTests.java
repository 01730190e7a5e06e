package dev.latchkey.key.envelope.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KmsClient;
import dev.latchkey.StoreUnavailableException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Failures as Tink's clients for other KMSs and transports report them. */
class KmsClientKeyTests {

  private static final byte[] DOCUMENT = {1, 2, 3};
  private static final String INVALID_REQUEST =
      "400 Bad Request\nPOST /v1/key:decrypt\n{\"status\": \"INVALID_ARGUMENT\"}";

  private final Client client = new Client();
  private final KmsClientKey key = key(Duration.ofMinutes(1));

  private KmsClientKey key(Duration deadline) {
    return new KmsClientKey(
        new KmsCalls(client, deadline), "kms://key", List.of(Duration.ZERO, Duration.ZERO));
  }

  static Stream<@Nullable Exception> rejections() {
    return Stream.of(
        new IllegalStateException(
            "INVALID_ARGUMENT: Decryption failed: the ciphertext is invalid."),
        new InvalidCiphertextException(),
        new IOException(INVALID_REQUEST),
        new IOException("status 400: cipher: message authentication failed"),
        null);
  }

  static Stream<Exception> outages() {
    return Stream.of(
        new IllegalStateException("UNAVAILABLE: io exception"),
        new IllegalStateException("FAILED_PRECONDITION: the version cannot decrypt"),
        new IOException("POST :generateAccessToken: INVALID_ARGUMENT"),
        new GeneralSecurityException("Plaintext checksum mismatch."),
        new IOException());
  }

  @ParameterizedTest
  @MethodSource("rejections")
  void reportsARejectedCiphertext(@Nullable Exception cause) {
    client.cause = cause;

    assertThatThrownBy(() -> key.decrypt(DOCUMENT, DOCUMENT))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @ParameterizedTest
  @MethodSource("outages")
  void reportsAnOutageAlthoughOtherRequestsSucceed(Exception cause) {
    client.cause = cause;

    assertThatThrownBy(() -> key.decrypt(DOCUMENT, DOCUMENT))
        .isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void reportsAnOutageWhenEveryRequestFailsWithoutAReason() {
    client.isDown = true;

    assertThatThrownBy(() -> key.decrypt(DOCUMENT, DOCUMENT))
        .isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void reportsAnOutageWhenEveryRequestIsInvalid() {
    client.isDown = true;
    client.cause = new IOException(INVALID_REQUEST);

    assertThatThrownBy(() -> key.decrypt(DOCUMENT, DOCUMENT))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageEndingWith("INVALID_ARGUMENT");
  }

  @Test
  void decryptsWhenOneRequestFailedWithoutAReason() throws GeneralSecurityException {
    client.failures = 1;

    assertThat(key.decrypt(DOCUMENT, DOCUMENT)).isEqualTo(DOCUMENT);
  }

  @Test
  void returnsNoCiphertextThatItCannotDecrypt() {
    assertThatThrownBy(() -> key.encryptVerified(DOCUMENT, DOCUMENT))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageStartingWith("Cannot decrypt with KMS key kms://key");
  }

  @Test
  void repeatsARequestOnlyAtStartup() throws GeneralSecurityException {
    client.cause = new IOException("UNAVAILABLE");
    client.failures = 2;
    assertThat(key.decrypt(DOCUMENT, DOCUMENT)).isEqualTo(DOCUMENT);

    client.failures = 1;
    assertThatThrownBy(() -> key.decrypt(DOCUMENT, DOCUMENT)).hasMessageEndingWith("UNAVAILABLE");
    assertThat(client.connections).isOne();
  }

  @Test
  void doesNotRepeatADeniedRequest() {
    client.cause = new IOException("PERMISSION_DENIED");
    client.failures = 1;

    assertThatThrownBy(() -> key.decrypt(DOCUMENT, DOCUMENT))
        .hasMessageEndingWith("PERMISSION_DENIED");
  }

  @Test
  void reportsAnOutageWhenACallNeverReturns() {
    client.hangs = true;

    assertThatThrownBy(() -> key(Duration.ofMillis(20)).decrypt(DOCUMENT, DOCUMENT))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessage("Cannot decrypt with KMS key kms://key: DEADLINE_EXCEEDED");
  }

  private static final class InvalidCiphertextException extends RuntimeException {}

  /** Encrypts nothing, and fails to decrypt the document. */
  private static final class Client implements KmsClient, Aead {

    @Nullable Exception cause;
    int failures = Integer.MAX_VALUE;
    boolean isDown;
    boolean hangs;
    int connections;

    @Override
    public byte[] encrypt(byte[] plaintext, byte[] associatedData) {
      return plaintext.clone();
    }

    @Override
    public byte[] decrypt(byte[] ciphertext, byte[] associatedData)
        throws GeneralSecurityException {
      while (hangs && !Thread.currentThread().isInterrupted()) {
        LockSupport.park();
      }
      if (isDown || (Arrays.equals(ciphertext, DOCUMENT) && failures-- > 0)) {
        throw new GeneralSecurityException("decryption failed", cause);
      }
      return ciphertext.clone();
    }

    @Override
    public boolean doesSupport(String uri) {
      return true;
    }

    @Override
    public KmsClient withCredentials(String path) {
      return this;
    }

    @Override
    public KmsClient withDefaultCredentials() {
      return this;
    }

    @Override
    public Aead getAead(String uri) {
      connections++;
      return this;
    }
  }
}
