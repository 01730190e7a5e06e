package dev.latchkey.pkcs11.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.TimedCalls;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.SigningKeysContract;
import dev.latchkey.test.internal.software.SoftHsm;
import java.security.Signature;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenSigningKeysIntegrationTests extends SigningKeysContract {

  private static final int DEVICE_REMOVED = 0x32;
  private static final int OBJECT_HANDLE_INVALID = 0x82;
  private static final SigningAlgorithm ES256 = SigningAlgorithm.ECDSA_P256_SHA256;
  private static final byte[] MESSAGE = {1, 2, 3};

  private final SoftHsm hsm = SoftHsm.shared();
  private final TokenSettings settings =
      new TokenSettings(hsm.library(), "slotListIndex = 0", Pin.in(hsm.pinFile()), 8);
  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final KeysetId tokens = new KeysetId("shop", "t" + UUID.randomUUID());
  private final KeyEncryptionKeys kms = instance();

  private KeyEncryptionKeys instance() {
    return new Pkcs11KeyEncryptionKeys(settings, "latchkey.{owner}.{keyset}", clock);
  }

  @AfterEach
  void repair() {
    hsm.repair();
  }

  @Override
  protected SigningKeys keys() {
    return kms.signingKeys().orElseThrow();
  }

  @Override
  protected Stream<SigningAlgorithm> algorithms() {
    return Stream.of(SigningAlgorithm.values()).filter(each -> each.keySize() <= 2048);
  }

  @Test
  @Tag("thorough")
  void signsWithLargeRsaKeys() throws Exception {
    for (SigningAlgorithm each : SigningAlgorithm.values()) {
      if (each.keySize() > 2048) {
        SigningKey key = keys().create(tokens, each);
        Signature verifier = each.newSignature();
        verifier.initVerify(key.publicKey());
        verifier.update(MESSAGE);
        assertThat(verifier.verify(keys().sign(tokens, key, MESSAGE))).as("%s", each).isTrue();
      }
    }
  }

  @Test
  void createsAKeyThatCannotLeaveTheTokenAndThatAnotherInstanceFinds() {
    SigningKey key = keys().create(tokens, ES256);

    String stored =
        new Token(settings, Clock.systemUTC())
            .withKeys(all -> "" + all.getKey(key.reference(), null));
    assertThat(stored).contains("token object, sensitive, unextractable");
    SigningKeys other = instance().signingKeys().orElseThrow();
    assertThat(other.sign(tokens, key, MESSAGE)).isNotEmpty();
    assertThat(other.list(tokens, ES256).get(0).createdAt()).isEqualTo(clock.instant());
    assertThat(kms.commandsToCreate(tokens)).as("it wraps no keyset").hasSize(1);
  }

  @Test
  void signsAgainAfterALostConnectionAndAnOutage() {
    SigningKey key = keys().create(tokens, ES256);
    keys().sign(tokens, key, MESSAGE);
    hsm.disconnect();
    assertThat(keys().sign(tokens, key, MESSAGE)).isNotEmpty();

    hsm.fail(DEVICE_REMOVED);
    StoreUnavailableException first =
        catchThrowableOfType(
            StoreUnavailableException.class, () -> keys().sign(tokens, key, MESSAGE));
    assertThat(first).hasMessageContaining("CKR_DEVICE_REMOVED");

    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> keys().list(tokens, ES256));

    hsm.repair();

    assertThat(keys().sign(tokens, key, MESSAGE)).isNotEmpty();
  }

  @Test
  void searchesAgainWhenOtherInstancesDeleteKeysDuringASearch() {
    SigningKey key = keys().create(tokens, ES256);

    hsm.fail(OBJECT_HANDLE_INVALID, SoftHsm.FIND_OBJECTS, 4);
    assertThat(keys().sign(tokens, key, MESSAGE)).isNotEmpty();

    hsm.fail(OBJECT_HANDLE_INVALID, SoftHsm.FIND_OBJECTS);
    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> keys().list(tokens, ES256))
        .withMessageContaining("CKR_OBJECT_HANDLE_INVALID");
  }

  /** The signature runs on another thread, and has to find its key first. */
  @Test
  void signsWhileAChangeToTheTokenHasNotReturned() throws Exception {
    SigningKey key = keys().create(tokens, ES256);

    assertThat(TokenAccess.CHANGE.during(() -> keys().sign(tokens, key, MESSAGE))).isNotEmpty();
  }

  @Test
  void provesNoDestructionInATokenWithoutTheKeysOfTheKeyset() {
    SigningKey old = keys().create(tokens, ES256);
    SigningKey active = keys().create(tokens, ES256);
    hsm.delete(old.reference());
    hsm.delete(active.reference());

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> keys().destroy(tokens, old, List.of(active)))
        .withMessageContaining("does not prove");
  }

  @Test
  void stopsWaitingForACallThatHangs() {
    Semaphore token = new Semaphore(0);
    try {
      assertThatExceptionOfType(StoreUnavailableException.class)
          .isThrownBy(
              () ->
                  TokenSigningKeys.call(
                      TimedCalls.atMost(1, "test"),
                      Duration.ofMillis(10),
                      () -> {
                        token.acquireUninterruptibly();
                        return "late";
                      }))
          .withMessage("The HSM is unavailable: no response within 10ms");
    } finally {
      token.release();
    }
  }
}
