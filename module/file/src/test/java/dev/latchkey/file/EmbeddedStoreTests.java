package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.PublicKeyVerify;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.file.internal.Host;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.env.MockEnvironment;

/** Applications that use the embedded store in sequence and concurrently. */
class EmbeddedStoreTests {

  private static final byte[] PLAINTEXT = {1, 2, 3};
  private static final byte[] ASSOCIATED_DATA = {4};

  private Path root;
  private Path store;

  @BeforeEach
  void prepare(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
    Files.createDirectory(root.resolve("project"));
    store = root.resolve("project/.latchkey/store");
  }

  @Test
  void decryptsOldDataWhenRestarted() {
    byte[][] ciphertext = new byte[1][];
    application("home").run(context -> ciphertext[0] = encrypt(context));

    application("home")
        .run(context -> assertThat(decrypt(context, ciphertext[0])).isEqualTo(PLAINTEXT));
  }

  @Test
  void signsWithTheSameKeyOfTheSubstituteWhenRestarted() {
    ApplicationContextRunner signing =
        application("home")
            .withPropertyValues(
                "latchkey.keysets.receipts.template=ED25519",
                "latchkey.keysets.receipts.private-keys=kms");
    byte[][] signature = new byte[1][];
    signing.run(
        context ->
            signature[0] =
                registry(context).primitive("receipts", PublicKeySign.class).sign(PLAINTEXT));

    signing.run(
        context ->
            assertThat(registry(context).primitive("receipts", PublicKeySign.class).sign(PLAINTEXT))
                .isEqualTo(signature[0]));
  }

  @Test
  void saysDoNotRestartAndWritesNothingWhileTheKeyFileIsGone() {
    application("home")
        .run(
            context -> {
              Rotator orders = context.getBean(RotationService.class).find("orders").orElseThrow();
              Path keys = root.resolve("home/.config/latchkey");
              Path moved = Files.move(keys, root.resolve("moved"));

              orders.refresh();
              assertThat(orders.status().problem()).contains("DO NOT RESTART", keys.toString());
              Files.move(moved, keys);
              orders.refresh();
              assertThat(orders.status().problem()).isNull();

              Files.move(keys, moved);
              assertThatThrownBy(() -> orders.perform(KeyAction.ROTATE, null, true, "alice"))
                  .hasMessageContaining("is no longer at");
              assertThat(orders.status().problem()).contains("DO NOT RESTART");
              assertThat(orders.status().generation()).isEqualTo(1);
            });
  }

  @Test
  void sharesKeysWhenTwoContextsUseOneStore() {
    application("home")
        .run(
            first ->
                application("home")
                    .run(
                        second ->
                            assertThat(decrypt(second, encrypt(first))).isEqualTo(PLAINTEXT)));
  }

  @Test
  void sharesPublicHalvesWhenTwoContextsUseOneStore() {
    ApplicationContextRunner receipts =
        application("home").withPropertyValues("latchkey.keysets.receipts.template=ED25519");
    receipts
        .withPropertyValues("spring.application.name=shop")
        .run(
            shop ->
                receipts
                    .withPropertyValues(
                        "spring.application.name=auditor",
                        "latchkey.owner=auditor",
                        "latchkey.keysets.receipts.owner=shop",
                        "latchkey.keysets.receipts.access=public")
                    .run(
                        auditor -> {
                          byte[] signature =
                              registry(shop)
                                  .primitive("receipts", PublicKeySign.class)
                                  .sign(PLAINTEXT);
                          registry(auditor)
                              .primitive("receipts", PublicKeyVerify.class)
                              .verify(signature, PLAINTEXT);
                        }));
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "memory"})
  void rehearsesADestructionWithinSeconds(String type) {
    (type.equals("file") ? application("home") : application())
        .withPropertyValues(
            "latchkey.store.type=" + type,
            "latchkey.refresh.interval=100ms",
            "latchkey.rotation.recent-use=0s",
            "latchkey.keysets.orders.rotation.decrypt-for=1h",
            "latchkey.keysets.orders.rotation.destroy-after=1s")
        .run(
            context -> {
              byte[] ciphertext = encrypt(context);
              Rotator orders = context.getBean(RotationService.class).find("orders").orElseThrow();
              long key = orders.status().metadata().active().id();
              orders.perform(KeyAction.ROTATE, null, false, "unknown");
              assertThat(decrypt(context, ciphertext)).isEqualTo(PLAINTEXT);

              assertThat(orders.perform(KeyAction.SCHEDULE_DESTROY, key, false, "unknown"))
                  .hasValueSatisfying(risk -> assertThat(risk).contains("verified 1 times"));
              assertThatThrownBy(() -> orders.perform(KeyAction.DESTROY, key, false, "unknown"))
                  .hasMessageContaining("can be destroyed from");

              await()
                  .until(
                      () ->
                          orders.status().metadata().find(key).orElseThrow().state()
                              == KeyState.DESTROYED);
            });
  }

  @Test
  void countsTheUsesOfEarlierRunsTowardTheUsageLimit() {
    ApplicationContextRunner limited =
        application("home")
            .withPropertyValues("latchkey.keysets.orders.rotation.max-operations=1000");
    long[] active = new long[1];
    for (int run = 0; run < 2; run++) {
      limited.run(
          context -> {
            active[0] = activeKey(context);
            for (int use = 0; use < 400; use++) {
              encrypt(context);
            }
          });
    }

    limited
        .withPropertyValues("latchkey.refresh.interval=100ms")
        .run(context -> await().until(() -> activeKey(context) != active[0]));
  }

  private static long activeKey(ApplicationContext context) {
    return registry(context).snapshot("orders").metadata().active().id();
  }

  private static KeysetRegistry registry(ApplicationContext context) {
    return context.getBean(KeysetRegistry.class);
  }

  @Test
  void closesTheStoreWhenTheContextCloses() {
    Backend[] backend = new Backend[1];
    application("home").run(context -> backend[0] = context.getBean(Backend.class));

    assertThatThrownBy(() -> backend[0].secrets().read("secret/a", null))
        .hasMessageContaining("is closed");
  }

  @Test
  void failsWhenTheHomeDirectoryIsAnother() {
    application("home").run(context -> assertThat(context).hasNotFailed());

    application("other-home")
        .run(
            context ->
                assertThat(failure(context.getStartupFailure()))
                    .hasMessageContaining("cannot be opened: its key is not at")
                    .hasMessageContaining("other-home"));
  }

  @ParameterizedTest
  @CsvSource({
    "'',is empty",
    "'{\"keys\": []}',is not an embedded store of Latchkey",
    "'latchkey-store/9 x',has a format that this version of Latchkey does not support"
  })
  void failsWhenTheFileIsNotAStore(String content, String message) throws IOException {
    application("home").run(context -> assertThat(context).hasNotFailed());
    Files.writeString(store, content);

    application("home")
        .run(
            context ->
                assertThat(failure(context.getStartupFailure())).hasMessage(store + " " + message));
    assertThat(store).hasContent(content);
  }

  @Test
  void keepsTheLastGoodStateWhenTheStoreIsDamagedWhileItRuns() {
    application("home")
        .run(
            context -> {
              byte[] ciphertext = encrypt(context);
              Files.writeString(store, "damaged");

              RotationService rotation = context.getBean(RotationService.class);
              rotation.refresh();

              assertThat(decrypt(context, ciphertext)).isEqualTo(PLAINTEXT);
              assertThat(rotation.keysets().get("orders").problem())
                  .contains("is not an embedded store of Latchkey");
              assertThat(store).hasContent("damaged");
            });
  }

  @Test
  void freezesKeysetsWhileTheFileHasANewerFormat() {
    application("home")
        .run(
            context -> {
              byte[] readable = Files.readAllBytes(store);
              Files.writeString(store, "latchkey-store/2 more");
              RotationService rotation = context.getBean(RotationService.class);

              rotation.refresh();

              assertThat(rotation.keyset("orders").orElseThrow().frozen()).isTrue();
              assertThat(rotation.keyset("orders").orElseThrow().problem())
                  .contains("Upgrade Latchkey");
              assertThat(store).hasContent("latchkey-store/2 more");

              Files.write(store, readable);
              rotation.refresh();

              assertThat(rotation.keyset("orders").orElseThrow().frozen()).isFalse();
            });
  }

  private ApplicationContextRunner application(String home) {
    return application().withBean(Backend.class, () -> open(home));
  }

  private static ApplicationContextRunner application() {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(KeysetAutoConfiguration.class))
        .withPropertyValues("latchkey.keysets.orders.template=AES256_GCM");
  }

  private Backend open(String home) {
    Host host = new Host(Map.of(), root.resolve(home), root.resolve("project"));
    return backend(
        new FileStoreProvider(host, false),
        new StoreContext(new MockEnvironment(), Clock.systemUTC(), null));
  }

  static Backend backend(FileStoreProvider provider, StoreContext context) {
    return new Backend(
        provider.type(),
        provider.isShared(),
        provider.open(context),
        new FileKmsProvider().open(context),
        Objects.requireNonNull(provider.secrets(context, true)),
        StorePolicies.NONE,
        context.connections());
  }

  private static byte[] encrypt(ApplicationContext context) throws GeneralSecurityException {
    return aead(context).encrypt(PLAINTEXT, ASSOCIATED_DATA);
  }

  private static byte[] decrypt(ApplicationContext context, byte[] ciphertext)
      throws GeneralSecurityException {
    return aead(context).decrypt(ciphertext, ASSOCIATED_DATA);
  }

  private static Aead aead(ApplicationContext context) {
    return context.getBean(KeysetRegistry.class).primitive("orders", Aead.class);
  }

  private static @Nullable Throwable failure(@Nullable Throwable startupFailure) {
    Throwable cause = startupFailure;
    while (cause != null && !(cause instanceof LatchkeyException)) {
      cause = cause.getCause();
    }
    return cause;
  }
}
