package dev.latchkey.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

class StoreProvidersTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final byte[] TEXT = "text".getBytes(StandardCharsets.UTF_8);
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private final MockEnvironment environment = new MockEnvironment();
  private final StoreContext context =
      new StoreContext(environment, Clock.fixed(NOON, ZoneOffset.UTC), null);

  @ParameterizedTest
  @ValueSource(strings = {"memory", "MEMORY", "Memory"})
  void opensTheStoreWhenItsTypeIsConfigured(String type) {
    environment.withProperty("latchkey.store.type", type);

    try (Backend backend = StoreProviders.load().open(context)) {
      assertThat(backend.type()).isEqualTo("memory");
      assertThat(backend.shared()).isFalse();
      assertThat(backend.keysets().save(ORDERS, "content", 0).createdAt()).isEqualTo(NOON);
    }
  }

  @Test
  void opensTheStoreOfAnApplicationWhenItsTypeIsConfigured() {
    environment.withProperty("latchkey.store.type", "shelf");

    try (Backend backend = providers(new Shelf(false)).open(context)) {
      assertThat(backend.type()).isEqualTo("shelf");
    }
  }

  @Test
  void opensTheFirstDefaultWhenNoTypeIsSet() {
    try (Backend backend = providers(new MemoryStoreProvider(), new Shelf(true)).open(context)) {
      assertThat(backend.type()).isEqualTo("shelf");
    }
  }

  @Test
  void failsWhenNoTypeIsSetAndNoStoreIsTheDefault() {
    assertThatThrownBy(() -> providers(new Shelf(false)).open(context))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).contains("latchkey-vault", "latchkey-file"))
        .hasMessage("No store is configured");
  }

  @Test
  void failsWithTheOriginAndTheKnownTypesWhenTheTypeIsUnknown() throws IOException {
    environment
        .getPropertySources()
        .addFirst(
            new PropertiesPropertySourceLoader()
                .load(
                    "config",
                    new ByteArrayResource(
                        "a=b\nlatchkey.store.type=valt\n".getBytes(), "application.properties"))
                .get(0));

    assertThatThrownBy(() -> providers(new MemoryStoreProvider(), new Shelf(false)).open(context))
        .isInstanceOfSatisfying(
            LatchkeyException.class, ex -> assertThat(ex.action()).contains("latchkey-vault"))
        .hasMessageStartingWith("Invalid latchkey.store.type 'valt'")
        .hasMessageContaining("application.properties")
        .hasMessageContaining("2:21")
        .hasMessageEndingWith("expected shelf or memory");
  }

  @Test
  void usesAnyKmsWithAnyStore() throws GeneralSecurityException {
    environment
        .withProperty("latchkey.store.type", "shelf")
        .withProperty("latchkey.kms.type", "FIXED");
    Aead fixed = new MemoryKeyEncryptionKeys().forKeyset(ORDERS);

    try (Backend backend =
        new StoreProviders(List.of(new Shelf(false)), List.of(new Fixed(fixed))).open(context)) {
      byte[] ciphertext = backend.keyEncryptionKeys().forKeyset(ORDERS).encrypt(TEXT, TEXT);

      assertThat(fixed.decrypt(ciphertext, TEXT)).isEqualTo(TEXT);
    }
  }

  @Test
  void failsWithTheLinesToAddWhenAStoreHasNoDefaultKms() {
    environment.withProperty("latchkey.store.type", "crate");

    assertThatThrownBy(() -> providers(new Crate()).open(context))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains(
                        "\n    latchkey.kms.type=aws\n",
                        "\n    latchkey.kms.type=pkcs11\n",
                        "\n    latchkey.kms.type=file"))
        .hasMessage("latchkey.kms.type is not set, but latchkey.store.type=crate requires it");
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.store.type, jdbc, latchkey-store-jdbc",
    "latchkey.kms.type, aws, latchkey-kms-aws",
    "latchkey.kms.type, PKCS11, latchkey-kms-pkcs11"
  })
  void namesTheModuleToAddWhenATypeNeedsOne(String property, String type, String module) {
    environment.withProperty("latchkey.store.type", "memory").withProperty(property, type);

    assertThatThrownBy(() -> StoreProviders.load().open(context))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).isEqualTo("Add the dependency dev.latchkey:%s.", module))
        .hasMessageStartingWith("%s=%s needs a module".formatted(property, type));
  }

  @Test
  void refusesReferencesWhenNothingAnswersThem() {
    environment
        .withProperty("latchkey.store.type", "crate")
        .withProperty("latchkey.kms.type", "memory");

    try (Backend backend = providers(new Crate()).open(context)) {
      assertThatThrownBy(() -> backend.secrets().read("secret/orders-db", null))
          .isInstanceOfSatisfying(
              LatchkeyException.class,
              ex -> assertThat(ex.action()).startsWith("Set latchkey.vault.uri"))
          .hasMessageContaining("vault@secret/orders-db")
          .hasMessageContaining("the store 'crate' holds keysets only");
      assertThat(backend.secrets().description()).as("at startup").isEqualTo("no store");
    }
  }

  @Test
  void showsBeansToItsConnections() {
    environment
        .withProperty("latchkey.store.type", "crate")
        .withProperty("latchkey.kms.type", "memory");
    ListableBeanFactory beans = new StaticListableBeanFactory();
    Crate crate = new Crate();

    try (Backend backend = providers(crate).open(context)) {
      backend.useBeans(beans);
    }
    assertThat(crate.beans).isSameAs(beans);
  }

  @Test
  void closesWhatIsOpenWhenTheRestFails() {
    environment
        .withProperty("latchkey.store.type", "crate")
        .withProperty("latchkey.kms.type", "memory");
    Crate crate = new Crate();
    KmsProvider failing =
        new KmsProvider() {
          @Override
          public String type() {
            return "memory";
          }

          @Override
          public KeyEncryptionKeys open(StoreContext context) {
            assertThat(context.connected(Crate.class)).contains(crate);
            throw new IllegalStateException("no KMS");
          }
        };

    assertThatThrownBy(() -> new StoreProviders(List.of(crate), List.of(failing)).open(context))
        .hasMessage("no KMS");
    assertThat(crate.closed).isTrue();
  }

  private static StoreProviders providers(StoreProvider... stores) {
    return new StoreProviders(List.of(stores), List.of(new MemoryStoreProvider.Kms()));
  }

  /** A store that an application might bring. */
  private record Shelf(boolean isDefault) implements StoreProvider {

    @Override
    public String type() {
      return "shelf";
    }

    @Override
    public boolean isDefault(StoreContext context) {
      return isDefault;
    }

    @Override
    public String defaultKms() {
      return "memory";
    }

    @Override
    public KeysetStore open(StoreContext context) {
      return new MemoryKeysetStore(context.clock());
    }
  }

  private record Fixed(Aead key) implements KmsProvider, KeyEncryptionKeys {

    @Override
    public String type() {
      return "fixed";
    }

    @Override
    public KeyEncryptionKeys open(StoreContext context) {
      return this;
    }

    @Override
    public Aead forKeyset(KeysetId keyset) {
      return key;
    }

    @Override
    public void createIfAbsent(KeysetId keyset) {}
  }

  /** A store that is shared, has a connection, and neither a KMS nor secrets. */
  private static final class Crate implements StoreProvider, Connection {

    private boolean closed;
    private @Nullable ListableBeanFactory beans;

    @Override
    public String type() {
      return "crate";
    }

    @Override
    public KeysetStore open(StoreContext context) {
      context.connect(Crate.class, () -> this);
      return new MemoryKeysetStore(context.clock());
    }

    @Override
    public void useBeans(ListableBeanFactory beans) {
      this.beans = beans;
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
