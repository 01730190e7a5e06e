package dev.latchkey.key.live.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.internal.RemoteKey;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RemoteSignerTests {

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger refreshes = new AtomicInteger();
  private final RemoteSigner signer = new RemoteSigner(refreshes::incrementAndGet, nanos::get);
  private final RemoteKey key = key();

  @Test
  void letsOneCallerTryAgainAfterATimeoutAndFailsTheOthersImmediately() throws Exception {
    failAfter(Duration.ofSeconds(3));
    signer.signWith(
        (ignored, message) -> {
          assertThatThrownBy(() -> signer.sign(key, message)).hasMessageContaining("timed out");
          return message;
        });

    assertThat(signer.sign(key, new byte[1])).hasSize(1);

    assertThat(signer.failures()).isEqualTo(2);
    assertThat(refreshes).hasValue(2);
    assertThatTwoCallersSignAtTheSameTime();
  }

  @Test
  void stopsNoOtherCallerAfterAFailureThatWasQuick() throws Exception {
    failAfter(Duration.ofMillis(5));

    assertThatTwoCallersSignAtTheSameTime();
  }

  @Test
  void keepsAFailureThatHappenedDuringACheck() {
    failAfter(Duration.ZERO);
    LatchkeyException before = signer.failure();
    failAfter(Duration.ZERO);

    signer.recovered(before);
    assertThat(signer.failure()).isNotNull();

    signer.recovered(signer.failure());
    assertThat(signer.failure()).isNull();
  }

  private void assertThatTwoCallersSignAtTheSameTime() throws GeneralSecurityException {
    signer.signWith(
        (ignored, message) -> {
          try {
            return message.length == 1 ? signer.sign(key, new byte[2]) : message;
          } catch (GeneralSecurityException ex) {
            throw new AssertionError(ex);
          }
        });
    assertThat(signer.sign(key, new byte[1])).hasSize(2);
  }

  private void failAfter(Duration time) {
    signer.signWith(
        (ignored, message) -> {
          nanos.addAndGet(time.toNanos());
          throw new StoreUnavailableException("The KMS timed out", "Wait.");
        });
    assertThatThrownBy(() -> signer.sign(key, new byte[1]))
        .isInstanceOf(GeneralSecurityException.class)
        .hasMessage("Signing failed: The KMS timed out. Wait.");
  }

  private static RemoteKey key() {
    try {
      return RemoteKey.of(
          new SigningKey(
              "v1",
              SigningAlgorithm.ED25519,
              KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic()),
          KeysetTemplate.of("ED25519"),
          7);
    } catch (GeneralSecurityException ex) {
      throw new AssertionError(ex);
    }
  }
}
