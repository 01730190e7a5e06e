package dev.latchkey.docs.kms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.api.client.http.javanet.NetHttpTransport;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.services.cloudkms.v1.CloudKMS;
import com.google.auth.http.HttpCredentialsAdapter;
import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KmsClient;
import com.google.crypto.tink.integration.gcpkms.GcpKmsClient;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.envelope.TinkKms;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** The client of the documentation, also in applications. */
class GcpKmsClientTests extends GoogleKmsContract {

  private static final byte[] ORDER = "an order".getBytes(UTF_8);

  private final KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());

  /** It has no public way to set an address. */
  @Override
  KmsClient client() {
    GcpKmsClient client = new GcpKmsClient();
    ReflectionTestUtils.setField(
        client,
        "cloudKms",
        new CloudKMS.Builder(
                new NetHttpTransport(),
                new GsonFactory(),
                new HttpCredentialsAdapter(dummyCredentials()))
            .setRootUrl(kms.address())
            .setApplicationName("test")
            .build());
    return client;
  }

  private ApplicationContextRunner application(KeyEncryptionKeys keys) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "latchkey.keysets.orders.template=AES256_GCM",
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean")
        .withBean(KeysetStore.class, () -> store)
        .withBean(KeyEncryptionKeys.class, () -> keys);
  }

  private byte[] encryptWith(KeyEncryptionKeys keys) {
    AtomicReference<byte[]> ciphertext = new AtomicReference<>();
    application(keys).run(context -> ciphertext.set(orders(context).encrypt(ORDER, ORDER)));
    return ciphertext.get();
  }

  private void assertDecrypts(KeyEncryptionKeys keys, byte[] ciphertext) {
    application(keys)
        .run(context -> assertThat(orders(context).decrypt(ciphertext, ORDER)).isEqualTo(ORDER));
  }

  private static Aead orders(ApplicationContext context) {
    return context.getBean("ordersAead", Aead.class);
  }

  private static void rewrap(ApplicationContext context) {
    context
        .getBean(RotationService.class)
        .find("orders")
        .orElseThrow()
        .perform(KeyAction.REWRAP, null, false, "test");
  }

  @Test
  void movesAKeysetToANewUriWhileTheFormerIsListed() {
    byte[] ciphertext = encryptWith(keys());
    application(TinkKms.keys(client(), SECOND))
        .run(
            context ->
                assertThat(context).getFailure().hasStackTraceContaining("is not configured"));

    application(TinkKms.keys(client(), SECOND, FIRST)).run(GcpKmsClientTests::rewrap);

    kms.disable(uri(FIRST, ORDERS), 1);
    assertDecrypts(TinkKms.keys(client(), SECOND), ciphertext);
  }

  @Test
  void opensAndRewrapsAKeysetOfTheFormerRecipe() {
    byte[] ciphertext = encryptWith(new CloudKeys(client()));
    assertDecrypts(keys(), ciphertext);

    application(TinkKms.keys(client(), SECOND, FIRST)).run(GcpKmsClientTests::rewrap);

    kms.disable(uri(FIRST, ORDERS), 1);
    assertDecrypts(TinkKms.keys(client(), SECOND), ciphertext);
  }

  @Test
  void asksForARewrapOfTheFormerRecipeAndRemembersItsKey() throws GeneralSecurityException {
    byte[] direct = new CloudKeys(client()).forKeyset(ORDERS).encrypt(ORDER, ORDER);
    assertThat(keys().forKeyset(ORDERS).decrypt(direct, ORDER)).isEqualTo(ORDER);
    assertThat(keys().versionOf(ORDERS, direct)).isNotEqualTo(keys().newestVersion(ORDERS));

    KeyEncryptionKeys next = TinkKms.keys(client(), SECOND, FIRST);
    assertThat(next.forKeyset(ORDERS).decrypt(direct, ORDER)).isEqualTo(ORDER);
    byte[] wrapped = next.forKeyset(ORDERS).encrypt(ORDER, ORDER);

    assertThat(TinkKms.keys(client(), FIRST + "-3").fence(ORDERS, wrapped).split(" ", -1))
        .containsExactly(uri(FIRST, ORDERS), uri(SECOND, ORDERS));
  }

  @Test
  void asksForARewrapWhenTheVersionThatWrappedIsDisabled() throws GeneralSecurityException {
    byte[] wrapped = keys().forKeyset(ORDERS).encrypt(ORDER, ORDER);
    keys().stored(ORDERS, wrapped);
    kms.rotate(uri(FIRST, ORDERS));
    assertThat(keys().newestVersion(ORDERS)).isEqualTo(keys().versionOf(ORDERS, wrapped));

    kms.disable(uri(FIRST, ORDERS), 1);

    assertThat(keys().newestVersion(ORDERS)).isNotEqualTo(keys().versionOf(ORDERS, wrapped));
  }

  @Test
  void rewrapsFromMemoryWhenTheVersionThatWrappedIsDisabled() {
    byte[] ciphertext = encryptWith(keys());

    application(TinkKms.keys(client(), FIRST))
        .run(
            context -> {
              kms.rotate(uri(FIRST, ORDERS));
              kms.disable(uri(FIRST, ORDERS), 1);
              rewrap(context);
            });

    assertDecrypts(TinkKms.keys(client(), FIRST), ciphertext);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "projects/shop", "gcp-kms://a b", "gcp-kms://keys/{name}"})
  void refusesAnInvalidUri(String uri) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> TinkKms.keys(client(), FIRST, uri))
        .withMessage("Invalid URI of a KMS key '%s'", uri);
  }

  @Test
  void namesTheClientThatDoesNotSupportAUri() {
    Aead key = TinkKms.keys(client(), "other-kms://key").forKeyset(ORDERS);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> key.encrypt(ORDER, ORDER))
        .withMessage("GcpKmsClient does not support the key URI other-kms://key");
  }
}
