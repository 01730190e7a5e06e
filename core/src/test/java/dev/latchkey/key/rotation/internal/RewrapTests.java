package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.TestInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Wrapping;
import dev.latchkey.key.rotation.RotationEvent.KeysetRewrapped;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RewrapTests {

  private static final Duration REFRESH = Duration.ofMinutes(5);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final VersionedKeys keys = new VersionedKeys();
  private final TestKeysets repository = new TestKeysets(new MemoryKeysetStore(clock), keys);

  @Test
  void oneInstanceRewrapsWithinAnHourAndNoneFailsMeanwhile() {
    List<TestInstance> instances = List.of(instance(), instance(), instance());
    byte[] ciphertext = instances.get(0).encrypt();
    refreshForAnHour(instances);
    int asked = keys.asked;
    assertThat(asked).as("once per instance").isBetween(3, 6);

    keys.version = 2;
    refreshForAnHour(instances);

    keys.minimum = 2;
    refreshForAnHour(instances);
    assertThat(keys.asked - asked).isBetween(6, 9);
    for (TestInstance each : instances) {
      assertThat(each.status().generation()).isEqualTo(2);
      assertThat(each.status().wrapping()).isEqualTo(new Wrapping(version(2), version(2)));
      assertThat(each.status().problem()).isNull();
      assertThat(each.status().counts().rewraps()).isEqualTo(1);
      assertThat(each.events).contains(new KeysetRewrapped(ORDERS, version(2), version(1)));
      assertThat(each.opens(ciphertext)).isTrue();
    }
    assertThat(instance().opens(ciphertext)).as("after a restart").isTrue();
  }

  @Test
  void instancesThatStartTogetherDoNotAskTogether() {
    List<TestInstance> instances = Stream.generate(this::instance).limit(20).toList();
    int most = 0;
    for (int refresh = 0; refresh < 12; refresh++) {
      int before = keys.asked;
      clock.advance(REFRESH);
      instances.forEach(each -> each.rotator.refresh());
      most = Math.max(most, keys.asked - before);
    }

    assertThat(keys.asked).isGreaterThanOrEqualTo(20);
    assertThat(most).as("in the same five minutes").isLessThan(15);
  }

  @Test
  void rewrapsAtOnceWhenRequested() {
    TestInstance instance = instance();
    TestInstance other = instance();
    refreshForAnHour(List.of(other));
    keys.version = 2;

    instance.perform(KeyAction.REWRAP, null);
    other.rotator.refresh();

    assertThat(instance.keys()).hasSize(2);
    assertThat(instance.status().wrapping()).isEqualTo(new Wrapping(version(2), version(2)));
    assertThat(other.status().wrapping()).isEqualTo(new Wrapping(version(2), version(2)));
  }

  @Test
  void showsWhyItCannotLookAndTriesAgain() {
    TestInstance instance = instance();
    keys.version = 2;
    keys.failure = new StoreUnavailableException("The KMS is down", "Wait.");
    refreshForAnHour(List.of(instance));
    assertThat(instance.status().problem()).isEqualTo("The KMS is down. Wait.");
    assertThat(instance.status().counts().failures()).isZero();

    keys.failure = null;
    clock.advance(Duration.ofMinutes(5));
    instance.rotator.refresh();

    assertThat(instance.status().problem()).isNull();
    assertThat(instance.status().wrapping().isCurrent()).isTrue();
  }

  @Test
  void rewrapsWhenItIsUnknownWhetherDocumentsFromBeforeACompromiseOpen() {
    TestInstance instance = instance();
    keys.closingFailure = new LatchkeyException("Permission to read the key is denied", "Ask.");
    instance.perform(KeyAction.COMPROMISE, null);
    keys.version = 2;

    refreshForAnHour(List.of(instance));

    assertThat(instance.status().problem()).startsWith("Permission to read the key is denied");
    assertThat(instance.status().wrapping()).isEqualTo(new Wrapping(version(2), version(2)));
  }

  @Test
  void showsHowToRaiseTheMinimumOnlyWhenTheDocumentIsRewrapped() {
    TestInstance instance = instance();

    instance.perform(KeyAction.COMPROMISE, null);
    assertThat(instance.status().closingCommands()).isEmpty();

    keys.version = 2;
    instance.rotator.refresh();
    assertThat(instance.status().closingCommands()).containsExactly("raise the minimum");
  }

  @Test
  void writesOnceWhenTheKmsNamesAVersionThatItDoesNotUse() {
    TestInstance instance = instance();
    keys.named = 7;

    for (int hour = 0; hour < 3; hour++) {
      refreshForAnHour(List.of(instance));
    }

    assertThat(instance.status().generation()).isEqualTo(2);
  }

  /** An alias of AWS KMS can name its new key for a while before it is used. */
  @Test
  void rewrapsWithinADayWhenTheKmsUsedTheOldVersionAtFirst() {
    TestInstance instance = instance();
    keys.named = 2;
    refreshForAnHour(List.of(instance));
    assertThat(instance.status().wrapping()).isEqualTo(new Wrapping(version(1), version(2)));

    keys.version = 2;
    clock.advance(Duration.ofDays(1));
    instance.rotator.refresh();

    assertThat(instance.status().wrapping()).isEqualTo(new Wrapping(version(2), version(2)));
  }

  private TestInstance instance() {
    return new TestInstance(
        repository,
        RotationPolicy.of("rotation.", null, Duration.ZERO, Duration.ZERO, false),
        clock);
  }

  private void refreshForAnHour(List<TestInstance> instances) {
    for (int refresh = 0; refresh < 12; refresh++) {
      clock.advance(REFRESH);
      instances.forEach(each -> each.rotator.refresh());
    }
  }

  private static KekVersion version(int version) {
    return new KekVersion("versioned", "orders", Integer.toString(version));
  }

  /** A KMS whose key has versions. The first byte of a ciphertext names one. */
  private static final class VersionedKeys implements KeyEncryptionKeys {

    private int version = 1;
    private int minimum = 1;
    private int named;
    private int asked;
    private LatchkeyException failure;
    private LatchkeyException closingFailure;

    @Override
    public Aead forKeyset(KeysetId keyset) {
      return new Aead() {
        @Override
        public byte[] encrypt(byte[] plaintext, byte[] associatedData)
            throws GeneralSecurityException {
          return Bytes.concat(
              new byte[] {(byte) version}, key(version).encrypt(plaintext, associatedData));
        }

        @Override
        public byte[] decrypt(byte[] ciphertext, byte[] associatedData)
            throws GeneralSecurityException {
          if (ciphertext[0] < minimum) {
            throw new LatchkeyException("Version %d is too old".formatted(ciphertext[0]), "");
          }
          return key(ciphertext[0])
              .decrypt(Arrays.copyOfRange(ciphertext, 1, ciphertext.length), associatedData);
        }
      };
    }

    private static Aead key(int version) throws GeneralSecurityException {
      byte[] key = new byte[32];
      Arrays.fill(key, (byte) version);
      return new AesGcmJce(key);
    }

    @Override
    public void createIfAbsent(KeysetId keyset) {}

    @Override
    public Closing closing(KeysetId keyset, Instant before, byte[] wrapped) {
      if (closingFailure != null) {
        throw closingFailure;
      }
      return new Closing(wrapped[0] < 2, List.of("raise the minimum"));
    }

    @Override
    public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
      return Optional.of(version(wrapped[0]));
    }

    @Override
    public Optional<KekVersion> newestVersion(KeysetId keyset) {
      asked++;
      if (failure != null) {
        throw failure;
      }
      return Optional.of(version(Math.max(version, named)));
    }
  }
}
