package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.pkcs11.internal.Pin;
import dev.latchkey.pkcs11.internal.Pkcs11KeyEncryptionKeys;
import dev.latchkey.pkcs11.internal.TokenSettings;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.software.SoftHsm;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three instances sign in SoftHSM. The {@link TokenOracle} checks them after each fault. */
class HsmKeysIntegrationTests {

  private static final int DEVICE_MEMORY = 0x31;

  private static final int DEVICE_REMOVED = 0x32;

  /** Nothing waits, so the test refreshes all instances before they sign. */
  private static final RotationPolicy POLICY =
      SigningPolicies.destroyingAtOnce(SigningPolicies.onRequest());

  private final SoftHsm hsm = SoftHsm.create();
  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final RestorableStore store = new RestorableStore(clock);
  private final ExecutorService threads = Executors.newFixedThreadPool(3);
  private final List<Issuer> instances = new ArrayList<>();
  private final TokenOracle oracle = new TokenOracle();

  @AfterEach
  void stop() {
    threads.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(strings = "JWT_ES256")
  void returnsOnlyValidTokensAndShowsEachFailure(String template) throws Exception {
    signThroughEachFailure(template);
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(strings = "JWT_PS256_2048_F4")
  void returnsOnlyValidTokensWithRsaKeys(String template) throws Exception {
    signThroughEachFailure(template);
  }

  private void signThroughEachFailure(String template) throws Exception {
    Stream.generate(() -> started(template)).limit(3).forEach(instances::add);
    allSign();
    long oldest = first().active();
    String label = first().location(oldest);

    raceToRotate();
    crashWhileRotating(template);
    Map<Path, byte[]> backup = hsm.backUp();
    deleteKeysByHand();
    destroy(oldest, label);
    loseTheDevice();
    restore(backup, label);

    instances.set(1, started(template));
    allSign();
  }

  @Test
  void getsThroughEmergenciesWhileTheDeviceIsFull() throws Exception {
    instances.add(started("JWT_ES256"));
    Emergencies emergencies =
        new Emergencies(
            instances,
            oracle,
            () -> hsm.fail(DEVICE_MEMORY, SoftHsm.CREATE_OBJECT),
            "CKR_DEVICE_MEMORY",
            () -> {
              hsm.repair();
              clock.advance(Duration.ofHours(1));
            });

    emergencies.loseTheActiveKey(key -> hsm.delete(first().location(key)));
    emergencies.compromiseTheActiveKey();
    emergencies.compromiseAllKeys(true);
  }

  private void raceToRotate() throws Exception {
    List<Callable<Boolean>> rotations =
        instances.stream().<Callable<Boolean>>map(each -> () -> rotates(each)).toList();
    int won = 0;
    for (Future<Boolean> each : threads.invokeAll(rotations)) {
      won += each.get() ? 1 : 0;
    }
    assertThat(won).isPositive();
    allSign();
    assertThat(first().status().signing().unused()).hasSizeLessThan(instances.size());
  }

  private static boolean rotates(Issuer instance) {
    try {
      instance.perform(KeyAction.ROTATE, null, true);
      return true;
    } catch (WriteConflictException ex) {
      return false;
    }
  }

  private void crashWhileRotating(String template) throws Exception {
    Issuer crashing = instances.get(2);
    crashing.beforeWrite =
        () -> {
          throw new Issuer.Crash();
        };
    assertThatThrownBy(() -> rotates(crashing)).isInstanceOf(Issuer.Crash.class);
    instances.set(2, started(template));
    allSign();
    assertThat(first().status().signing().unused()).isNotEmpty().allMatch(hsm::contains);
  }

  private void deleteKeysByHand() throws Exception {
    long spare = first().spare();
    hsm.delete(first().location(spare));
    assertThat(oracle.check(instances)).as("without the next key").isEqualTo(3);
    allSign();
    assertThat(first().spare()).isNotEqualTo(spare);

    for (int times = 0; times < 2; times++) { // until the active key is newer than the backup
      long active = first().active();
      hsm.delete(first().location(active));
      assertThat(oracle.check(instances)).as("without the active key").isZero();
      allSign();
      assertThat(first().key(active).state()).isEqualTo(KeyState.RETIRED);
    }
  }

  private void destroy(long key, String label) throws Exception {
    oracle.revoke(key);
    first().perform(KeyAction.SCHEDULE_DESTROY, key, true);
    first().perform(KeyAction.DESTROY, key, false);
    assertThat(first().key(key).destruction().receipt().evidence())
        .anyMatch(line -> line.contains(label) && line.contains("sensitive and not extractable"));
    assertThat(hsm.contains(label)).isFalse();
    allSign();
  }

  private void loseTheDevice() throws Exception {
    hsm.disconnect();
    assertThat(oracle.check(instances)).as("after the sessions were closed").isEqualTo(3);

    long active = first().active();
    hsm.fail(DEVICE_REMOVED);
    assertThat(oracle.check(instances)).isZero();
    instances.forEach(each -> each.owner.refresh());
    hsm.repair();
    allSign();
    assertThat(first().active()).as("an outage replaces no key").isEqualTo(active);
  }

  private void restore(Map<Path, byte[]> backup, String destroyed) throws Exception {
    hsm.restore(backup);
    assertThat(hsm.contains(destroyed)).isTrue();
    assertThat(oracle.check(instances)).isZero();
    allSign();
    assertThat(hsm.contains(destroyed)).isFalse();
  }

  /** A lost key takes several steps to replace, and each instance must then read the result. */
  private void allSign() throws Exception {
    for (int round = 0; round < 3; round++) {
      clock.advance(Duration.ofMinutes(1));
      instances.forEach(each -> each.owner.refresh());
    }
    assertThat(instances).allSatisfy(each -> assertThat(each.attention()).isEmpty());
    assertThat(oracle.check(instances)).isEqualTo(3);
  }

  private Issuer first() {
    return instances.get(0);
  }

  private Issuer started(String template) {
    TokenSettings token =
        new TokenSettings(hsm.library(), "slotListIndex = 0", Pin.in(hsm.pinFile()), 8);
    return new Issuer(
            Issuer.local(template, POLICY).creatingKeysInKms(),
            store,
            new Pkcs11KeyEncryptionKeys(token, "latchkey.{owner}.{keyset}", clock),
            clock)
        .opened();
  }
}
