package dev.latchkey.pkcs11.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.software.SoftHsm;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sessions and the objects that an instance holds on a token are bounded, whatever fails. */
class SharedTokenIntegrationTests {

  private static final int ACTION_PROHIBITED = 0x1B;
  private static final int DEVICE_ERROR = 0x30;
  private static final int DEVICE_MEMORY = 0x31;
  private static final SigningAlgorithm ES256 = SigningAlgorithm.ECDSA_P256_SHA256;
  private static final KeysetId TOKENS = new KeysetId("shop", "tokens");
  private static final byte[] MESSAGE = {1, 2, 3};

  /** A search needs two sessions, and a third one holds temporary objects. */
  private static final int SESSIONS_OF_ONE_CALLER = 3;

  /** Every two seconds, a thread of Java's provider takes a session to delete collected keys. */
  private static final int SESSIONS_WITH_CLEANER = SESSIONS_OF_ONE_CALLER + 1;

  private final SoftHsm hsm = SoftHsm.create();
  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final KeyEncryptionKeys kms =
      new Pkcs11KeyEncryptionKeys(
          new TokenSettings(hsm.library(), "slotListIndex = 0", Pin.in(hsm.pinFile()), 8),
          "latchkey.{owner}.{keyset}",
          clock);
  private final SigningKeys keys = kms.signingKeys().orElseThrow();
  private final SigningKey key = keys.create(TOKENS, ES256);

  @Test
  void opensNoSessionForANewKey() {
    for (int i = 0; i < 6; i++) {
      keys.create(TOKENS, ES256);
      kms.createIfAbsent(new KeysetId("shop", "orders" + i));
    }

    assertThat(hsm.sessions()).isBetween(1L, (long) SESSIONS_WITH_CLEANER);
  }

  @Test
  void createsAKeyEncryptionKeyInATokenThatCopiesNoKeys() throws Exception {
    hsm.fail(ACTION_PROHIBITED, SoftHsm.GENERATE_KEY);
    for (int i = 0; i < 10; i++) {
      assertThatThrownBy(() -> kms.createIfAbsent(TOKENS))
          .isInstanceOf(OperatorNeededException.class);
    }
    hsm.fail(ACTION_PROHIBITED, SoftHsm.COPY_OBJECT);

    kms.createIfAbsent(TOKENS);

    assertThat(kms.forKeyset(TOKENS).encrypt(MESSAGE, MESSAGE)).isNotEmpty();
    assertThat(hsm.sessions())
        .as("with one more provider")
        .isLessThanOrEqualTo(2 * SESSIONS_OF_ONE_CALLER);
  }

  @ParameterizedTest
  @ValueSource(ints = {SoftHsm.SIGN_INIT, SoftHsm.SIGN, SoftHsm.FIND_OBJECTS, SoftHsm.LOGIN})
  void keepsFewSessionsDuringAMinuteOfRefusalsAndSignsAfterwards(int function) {
    hsm.fail(DEVICE_ERROR, function);
    hsm.disconnect();
    for (int second = 0; second < 60; second++) {
      assertThatThrownBy(this::sign).isInstanceOf(StoreUnavailableException.class);
      clock.advance(Duration.ofSeconds(1));
    }
    assertThat(hsm.sessions()).isLessThanOrEqualTo(8);

    hsm.repair();
    clock.advance(Duration.ofMinutes(1));
    assertThat(sign()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 4})
  void letsCallersWaitForASession(int limit) throws Exception {
    hsm.limitSessions(limit);
    ExecutorService callers = Executors.newFixedThreadPool(64);
    try {
      Callable<Long> call =
          () -> {
            assertThat(sign()).isNotEmpty();
            return hsm.sessions();
          };
      for (Future<Long> sessions : callers.invokeAll(Collections.nCopies(256, call))) {
        assertThat(sessions.get()).isLessThanOrEqualTo(8 + SESSIONS_OF_ONE_CALLER);
      }
    } finally {
      callers.shutdownNow();
    }
  }

  @Test
  void signsForOtherCallersAfterAnInterrupt() {
    for (int i = 0; i < 20; i++) {
      Thread.currentThread().interrupt();
      Throwable failure = catchThrowable(this::sign);

      assertThat(Thread.interrupted()).isTrue();
      assertThat(String.valueOf(failure)).doesNotContain("is unavailable");
      assertThat(sign()).isNotEmpty();
    }
  }

  @Test
  void keepsOneListedPrivateKeyWhileTheTokenRefusesItsCertificate() throws Exception {
    int objects = hsm.backUp().size();
    hsm.fail(DEVICE_MEMORY, SoftHsm.CREATE_OBJECT);
    for (int i = 0; i < 12; i++) {
      assertThatThrownBy(() -> keys.create(TOKENS, ES256))
          .hasMessageContainingAll("certificate", "CKR_DEVICE_MEMORY");
    }
    assertThat(hsm.backUp()).hasSize(objects + 1);
    Listed waiting = keys.list(TOKENS, ES256).get(1);

    hsm.repair();
    SigningKey completed = keys.create(TOKENS, ES256);

    assertThat(waiting.is(completed)).isTrue();
    assertThat(keys.sign(TOKENS, completed, MESSAGE)).isNotEmpty();
    assertThat(hsm.backUp()).hasSize(objects + 2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void createsAnotherKeyWhenTheIncompleteKeyIsCompromisedOrDeleted(boolean compromised)
      throws Exception {
    Map<Path, byte[]> before = hsm.backUp();
    hsm.fail(DEVICE_MEMORY, SoftHsm.CREATE_OBJECT);
    assertThatThrownBy(() -> keys.create(TOKENS, ES256)).hasMessageContaining("certificate");
    Listed waiting = keys.list(TOKENS, ES256).get(1);
    hsm.repair();

    if (compromised) {
      keys.abandonIncomplete(TOKENS);
    } else {
      hsm.restore(before);
    }

    assertThat(waiting.is(keys.create(TOKENS, ES256))).isFalse();
  }

  @Test
  void boundsSessionsAndListsEachPrivateKeyUnderRandomFaults() throws Exception {
    int[] functions = {SoftHsm.CREATE_OBJECT, SoftHsm.FIND_OBJECTS, SoftHsm.SIGN_INIT};
    Random random = new Random(1);
    int failures = 0;
    for (int step = 0; step < 60; step++) {
      hsm.fail(DEVICE_ERROR, functions[random.nextInt(functions.length)], random.nextInt(3));
      try {
        SigningKey created = keys.create(TOKENS, ES256);
        keys.discard(TOKENS, created);
        assertThat(sign()).isNotEmpty();
      } catch (LatchkeyException ex) {
        failures++;
      }
      hsm.repair();
      clock.advance(Duration.ofHours(1));

      List<Listed> listed = keys.list(TOKENS, ES256);
      assertThat(listed).hasSizeBetween(1, 2);
      assertThat(hsm.backUp())
          .hasSize(listed.stream().mapToInt(each -> each.disabled() == null ? 2 : 1).sum());
      assertThat(hsm.sessions()).isLessThanOrEqualTo(SESSIONS_WITH_CLEANER);
    }
    assertThat(failures).isPositive();
  }

  private byte[] sign() {
    return keys.sign(TOKENS, key, MESSAGE);
  }
}
