package dev.latchkey.pkcs11.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.KeyEncryptionKeysContract;
import dev.latchkey.test.internal.software.SoftHsm;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.KeyGenerator;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class Pkcs11KeyEncryptionKeysIntegrationTests extends KeyEncryptionKeysContract {

  private static final int DEVICE_REMOVED = 0x32;
  private static final int TOKEN_WRITE_PROTECTED = 0xE2;

  private static final byte[] KEYSET = "a keyset".getBytes(UTF_8);
  private static final byte[] BOUND = "where it belongs".getBytes(UTF_8);

  private static final AtomicInteger NAMES = new AtomicInteger();

  private final SoftHsm hsm = SoftHsm.shared();
  private final TokenSettings settings =
      new TokenSettings(hsm.library(), "slotListIndex = 0", Pin.in(hsm.pinFile()), 8);

  private final KeysetId orders = new KeysetId("shop", "orders" + NAMES.incrementAndGet());
  private final KeyEncryptionKeys keys = instance();

  @AfterEach
  void repair() {
    hsm.repair();
    hsm.writePin(SoftHsm.PIN);
  }

  @Override
  protected KeyEncryptionKeys keys() {
    return keys;
  }

  @Override
  protected void operate(KeysetId keyset, OperatorNeededException needed) {
    String deletion = " --login --delete-object --type secrkey --label ";
    for (String command : needed.commands()) {
      assertThat(command).startsWith("pkcs11-tool --module ").contains(deletion);
      hsm.delete(command.substring(command.indexOf(deletion) + deletion.length()));
    }
  }

  private KeyEncryptionKeys instance() {
    return new Pkcs11KeyEncryptionKeys(settings, "latchkey.{owner}.{keyset}", Clock.systemUTC());
  }

  private static byte[] wrapped(KeyEncryptionKeys keys, KeysetId keyset)
      throws GeneralSecurityException {
    keys.createIfAbsent(keyset);
    return keys.forKeyset(keyset).encrypt(KEYSET, BOUND);
  }

  @Test
  void keyCannotLeaveTheToken() throws GeneralSecurityException {
    wrapped(keys, orders);

    String key =
        new Token(settings, Clock.systemUTC())
            .withKeys(stored -> String.valueOf(stored.getKey(labels(orders).get(0), null)));
    assertThat(key).contains("token object, sensitive, unextractable");
  }

  @Test
  void opensAfterARestart() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);

    assertThat(instance().forKeyset(orders).decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
    assertThat(new String(wrapped, UTF_8)).contains(labels(orders).get(0));
  }

  @Test
  void servesTwoApplicationsWithOneToken() throws GeneralSecurityException {
    KeysetId billing = new KeysetId("billing", orders.name());
    byte[] shops = wrapped(keys, orders);
    byte[] billings = wrapped(instance(), billing);

    assertThat(keys.forKeyset(orders).decrypt(shops, BOUND)).isEqualTo(KEYSET);
    assertThatThrownBy(() -> keys.forKeyset(orders).decrypt(billings, BOUND))
        .isInstanceOf(GeneralSecurityException.class);
  }

  /** What another implementation wrote once must open for as long as there are documents. */
  @Test
  void opensARecordedEnvelope() throws GeneralSecurityException {
    byte[] material = new byte[32];
    Arrays.fill(material, (byte) 7);
    new Token(settings, Clock.systemUTC())
        .withKeys(
            stored -> {
              stored.setKeyEntry(
                  "latchkey.shop.recorded.1", new SecretKeySpec(material, "AES"), null, null);
              return "";
            });

    byte[] envelope =
        Bytes.concat(
            """
            {"format":1,"kms":"pkcs11","key":"latchkey.shop.recorded.1","dataKey":"AQEBAQEBAQEBAQEBduCLtJS66gnZ3dYqfDp+PrjqBucMgi0EQChZeXqpKKQm9KE9uKA+r2WRMRt7YLqX"}
            """
                .getBytes(UTF_8),
            Base64.getDecoder().decode("AgICAgICAgICAgIC+ghy3sCqVC+wNMMI03qpDjoguJD5COxU"));
    assertThat(keys.forKeyset(new KeysetId("shop", "recorded")).decrypt(envelope, BOUND))
        .isEqualTo(KEYSET);
  }

  @Test
  void firstDocumentDecidesBetweenTheKeysOfTwoFirstStarts() {
    KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
    List<KeysetRepository> instances =
        List.of(new KeysetRepository(store, instance()), new KeysetRepository(store, instance()));
    KeysetId keyset = orders;
    for (int i = 0; labels(keyset).size() < 2; i++) {
      assertThat(i).as("attempts to start at the same time").isLessThan(100);
      keyset = new KeysetId("shop", "%s-%d".formatted(orders.name(), i));
      createAtOnce(keyset, instances);
    }

    for (KeysetRepository each : instances) {
      assertThat(each.load(keyset, null)).isPresent();
    }

    assertThat(labels(keyset)).hasSize(1);
    assertThat(new KeysetRepository(store, instance()).load(keyset, null)).isPresent();
  }

  private static void createAtOnce(KeysetId keyset, List<KeysetRepository> instances) {
    CyclicBarrier start = new CyclicBarrier(instances.size());
    CompletableFuture.allOf(
            instances.stream()
                .map(each -> CompletableFuture.runAsync(() -> create(keyset, each, start)))
                .toArray(CompletableFuture[]::new))
        .join();
  }

  private static void create(KeysetId keyset, KeysetRepository instance, CyclicBarrier start) {
    KeysetDraft draft =
        KeysetEditor.create(keyset, KeysetTemplate.of("AES256_GCM"), Duration.ZERO).draft(false);
    try {
      start.await();
      instance.create(keyset, draft);
    } catch (WriteConflictException ex) {
      // the other one was first
    } catch (InterruptedException | BrokenBarrierException ex) {
      throw new IllegalStateException(ex);
    }
  }

  @Test
  void wrapsWithTheKeyThatAnOperatorAdded() throws GeneralSecurityException {
    byte[] first = wrapped(keys, orders);
    KeyEncryptionKeys other = instance();
    other.forKeyset(orders).decrypt(first, BOUND);
    String next = "latchkey.shop.%s.2".formatted(orders.name());
    new TokenKeys(new Token(settings, Clock.systemUTC()), settings, orders, next + ".").create(1);
    String added = labels(orders).stream().filter(it -> it.startsWith(next)).findFirst().get();

    assertThat(keys.newestVersion(orders)).contains(new KekVersion("pkcs11", added, null));
    byte[] second = keys.forKeyset(orders).encrypt(KEYSET, BOUND);

    assertThat(new String(second, UTF_8)).contains(added);
    assertThat(other.forKeyset(orders).decrypt(second, BOUND)).isEqualTo(KEYSET);
    assertThat(new String(other.forKeyset(orders).encrypt(KEYSET, BOUND), UTF_8)).contains(added);
  }

  @Test
  void keepsItsKeyWhenTheAnswerToItsOwnWriteWasLost() throws GeneralSecurityException {
    byte[] document = wrapped(keys, orders);
    keys.createdByAnother(orders);

    keys.forKeyset(orders).decrypt(document, BOUND);

    assertThat(keys.forKeyset(orders).decrypt(document, BOUND)).isEqualTo(KEYSET);
  }

  @Test
  void logsInAgainAfterADisconnect() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    long before = hsm.logins();

    hsm.disconnect();

    assertThat(keys.forKeyset(orders).decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
    assertThat(hsm.logins()).isEqualTo(before + 1);
  }

  @Test
  void isUnavailableWhileTheDeviceIsRemoved() throws GeneralSecurityException {
    Aead key = keys.forKeyset(orders);
    byte[] wrapped = wrapped(keys, orders);

    hsm.fail(DEVICE_REMOVED);
    assertThatThrownBy(() -> key.decrypt(wrapped, BOUND))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageStartingWith("The HSM is unavailable: CKR_DEVICE_REMOVED");
    assertThatThrownBy(() -> key.encrypt(KEYSET, BOUND))
        .isInstanceOf(StoreUnavailableException.class);

    hsm.repair();
    assertThat(key.decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
  }

  @Test
  void waitsForARemovedTokenOnOneThread() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    Aead key = instance().forKeyset(orders);

    hsm.removeToken();
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> key.decrypt(wrapped, BOUND))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessage("The HSM is unavailable: the slot is empty");
    }
    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .filteredOn(name -> name.startsWith("Poller-"))
        .hasSize(1);

    hsm.repair();
    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(key.decrypt(wrapped, BOUND)).isEqualTo(KEYSET));
  }

  /** Running instances have the keys in memory: they can still write them. */
  @Test
  void wrapsWithAnotherKeyWhenItsOwnIsGone() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    keys.forKeyset(orders).decrypt(wrapped, BOUND);
    hsm.delete(labels(orders).get(0));

    OperatorNeededException needed =
        catchThrowableOfType(OperatorNeededException.class, () -> keys.newestVersion(orders));
    assertThat(needed).hasMessageContaining("DO NOT RESTART");
    String command = needed.commands().get(0);
    String next =
        command.substring(command.indexOf(" --label ") + 9).replace("$(date +%s)", "1798144365");
    create(next, 256);

    assertThat(keys.newestVersion(orders).orElseThrow().key()).startsWith(next);
    byte[] rewrapped = keys.forKeyset(orders).encrypt(KEYSET, BOUND);
    assertThat(instance().forKeyset(orders).decrypt(rewrapped, BOUND)).isEqualTo(KEYSET);
  }

  @Test
  void takesAMissingKeyForNoOutage() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    String own = labels(orders).get(0);
    hsm.delete(own);

    assertThatThrownBy(() -> instance().forKeyset(orders).decrypt(wrapped, BOUND))
        .hasMessageContaining("The HSM has no key " + own)
        .satisfies(ex -> assertThat(ex.toString()).contains(LostKeys.WARNING));
    assertThatThrownBy(() -> keys.forKeyset(orders).encrypt(KEYSET, BOUND))
        .hasMessageContainingAll(own, "DO NOT RESTART");
  }

  @Test
  void noticesThatItsKeyIsGoneWhenAnotherHasTheSameNumber() throws GeneralSecurityException {
    wrapped(keys, orders);
    String own = labels(orders).get(0);
    create(own.substring(0, own.lastIndexOf('.')) + ".0", 256);
    assertThat(keys.newestVersion(orders).orElseThrow().key()).isEqualTo(own);

    hsm.delete(own);

    assertThatThrownBy(() -> keys.newestVersion(orders))
        .hasMessageContainingAll(own, "DO NOT RESTART");
  }

  @Test
  void doesNotReturnToAReplacedKeyWhenTheNewOneIsGone() throws GeneralSecurityException {
    keys.fence(orders, wrapped(keys, orders));
    byte[] rewrapped = keys.forKeyset(orders).encrypt(KEYSET, BOUND);
    keys.stored(orders, rewrapped);
    String next = keys.versionOf(orders, rewrapped).orElseThrow().key();

    hsm.delete(next);

    assertThatThrownBy(() -> keys.newestVersion(orders))
        .hasMessageContainingAll(next, "DO NOT RESTART");
  }

  @Test
  void doesNotReplaceAKeyThatIsGone() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    String label = labels(orders).get(0);
    hsm.delete(label);

    for (KeyEncryptionKeys each : List.of(keys, instance())) {
      assertThatThrownBy(() -> each.forKeyset(orders).decrypt(wrapped, BOUND))
          .isExactlyInstanceOf(LatchkeyException.class)
          .hasMessageStartingWith("The HSM has no key " + label);
    }
    assertThatThrownBy(() -> keys.forKeyset(orders).encrypt(KEYSET, BOUND))
        .isInstanceOf(OperatorNeededException.class);
    assertThat(labels(orders)).isEmpty();
  }

  /** Another application may have locked it, and the PIN stays the same. */
  @Test
  void logsInAgainAfterTheTokenWasUnlocked() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    int locked = 0xA4;

    hsm.fail(locked, SoftHsm.LOGIN);
    hsm.disconnect();
    assertThatThrownBy(() -> keys.forKeyset(orders).decrypt(wrapped, BOUND))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContaining("CKR_PIN_LOCKED");
    hsm.repair();

    assertThat(keys.forKeyset(orders).decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
  }

  /** Slots are numbered anew when a device is added, and a token can be initialized again. */
  @Test
  void doesNotTakeAnEmptyTokenForADeletedKey() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    String retained = keys.fence(orders, wrapped);
    keys.stored(orders, keys.forKeyset(orders).encrypt(KEYSET, BOUND));
    labels(orders).forEach(hsm::delete);

    assertThatThrownBy(() -> keys.end(orders, retained, false))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageStartingWith("The HSM has no key of keyset " + orders);
  }

  /** Java's provider loads no key of such a token. */
  @Test
  void saysThatTwoKeysHaveTheSameLabel() {
    SoftHsm other = SoftHsm.create();
    TokenSettings twice =
        new TokenSettings(other.library(), "slotListIndex = 0", Pin.in(other.pinFile()), 8);
    Token token = new Token(twice, Clock.systemUTC());
    token.withKeys(
        stored -> {
          for (int i = 0; i < 2; i++) {
            KeyGenerator.getInstance("AES", Token.configured(twice, twice.generator("twice")))
                .generateKey();
          }
          return "";
        });

    assertThatThrownBy(
            () ->
                new Pkcs11KeyEncryptionKeys(twice, "{keyset}", Clock.systemUTC())
                    .createIfAbsent(orders))
        .isInstanceOfSatisfying(
            StoreUnavailableException.class,
            ex -> assertThat(ex.action()).contains("that its keys have different labels"))
        .hasMessageContaining("twice");
  }

  @Test
  void triesAWrongPinOnce() throws GeneralSecurityException {
    byte[] wrapped = wrapped(keys, orders);
    hsm.writePin("9999");
    hsm.disconnect();
    long before = hsm.logins();

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> keys.forKeyset(orders).decrypt(wrapped, BOUND))
          .isInstanceOf(LatchkeyException.class)
          .hasMessageStartingWith("The HSM does not accept the PIN in ");
    }
    assertThat(hsm.logins()).isEqualTo(before + 1);

    hsm.writePin(SoftHsm.PIN);
    assertThat(keys.forKeyset(orders).decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
  }

  @Test
  void printsTheCommandForAnOperatorWhenItMayNotCreateAKey() {
    hsm.fail(TOKEN_WRITE_PROTECTED, SoftHsm.GENERATE_KEY);

    assertThatThrownBy(() -> keys.createIfAbsent(orders))
        .isInstanceOfSatisfying(
            OperatorNeededException.class,
            ex ->
                assertThat(ex.commands())
                    .singleElement()
                    .asString()
                    .startsWith("pkcs11-tool --module ")
                    .endsWith(" --label latchkey.shop.%s.1.$(date +%%s)".formatted(orders.name())));
  }

  @Test
  void usesTheKeyThatAnOperatorCreated() throws GeneralSecurityException {
    String label = "latchkey.shop.%s.1".formatted(orders.name());
    create(label, 256);

    wrapped(keys, orders);

    assertThat(labels(orders)).containsExactly(label);
  }

  @Test
  void wrapsNothingWithAKeyThatIsTooShort() throws GeneralSecurityException {
    String label = "latchkey.shop.%s.".formatted(orders.name());
    create(label + "1", 128);

    assertThatThrownBy(() -> wrapped(keys, orders))
        .isInstanceOf(OperatorNeededException.class)
        .hasMessageStartingWith("Key %s1 in the HSM is shorter than 256 bits", label)
        .extracting(ex -> ((OperatorNeededException) ex).action())
        .asString()
        .contains("--label %s2.".formatted(label));

    create(label + "2", 256);
    assertThat(new String(wrapped(keys, orders), UTF_8)).contains(label + "2");
  }

  private void create(String label, int bits) {
    Token token = new Token(settings, Clock.systemUTC());
    token.withKeys(
        stored -> {
          KeyGenerator generator =
              KeyGenerator.getInstance(
                  "AES", Token.configured(settings, settings.generator(label)));
          generator.init(bits);
          return generator.generateKey();
        });
  }

  @Test
  void neverUsesAnIvTwice() throws GeneralSecurityException {
    int writes = Integer.getInteger("latchkey.hsm.writes", 1000);
    Set<String> ivs = new HashSet<>();
    keys.createIfAbsent(orders);
    for (int restart = 0; restart < 4; restart++) {
      TokenKeys stored =
          new TokenKeys(
              new Token(settings, Clock.systemUTC()),
              settings,
              orders,
              "latchkey.shop.%s.".formatted(orders.name()));
      TokenDataKeys dataKeys = new TokenDataKeys(stored.token(), stored);
      for (int i = 0; i < writes / 4; i++) {
        ivs.add(Arrays.toString(Arrays.copyOf(dataKeys.generate(BOUND).wrapped(), 12)));
      }
    }
    assertThat(ivs).hasSize(writes / 4 * 4);
  }

  private List<String> labels(KeysetId keyset) {
    String prefix = "latchkey.%s.%s.".formatted(keyset.owner(), keyset.name());
    return new Token(settings, Clock.systemUTC())
        .withKeys(
            stored ->
                Collections.list(stored.aliases()).stream()
                    .filter(label -> label.startsWith(prefix))
                    .toList());
  }
}
