package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.file.internal.Host;
import dev.latchkey.key.KeysetId;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.disk.ProcessKind;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

class FileStoreProviderTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private final MockEnvironment environment = new MockEnvironment();
  private Path home;
  private Path project;

  @BeforeEach
  void prepare(@TempDir Path root) throws IOException {
    home = Files.createDirectory(root.toRealPath().resolve("home"));
    project = Files.createDirectory(root.toRealPath().resolve("project"));
  }

  @Test
  void usesADirectoryInTheWorkingDirectoryWhenNoneIsConfigured() {
    try (Backend backend = create()) {
      assertThat(backend.type()).isEqualTo("file");
      assertThat(backend.shared()).isFalse();
      backend.keysets().save(ORDERS, "content", 0);
    }

    assertThat(project.resolve(".latchkey/store")).isNotEmptyFile();
    assertThat(home.resolve(".config/latchkey")).isNotEmptyDirectory();
    try (Backend backend = create()) {
      assertThat(backend.keysets().load(ORDERS)).isPresent();
      assertThat(backend.secrets().description()).contains(project.toString());
    }
  }

  @Test
  void acceptsAPathAsLongAsAKey() {
    String path = (Machine.IS_WINDOWS ? "C:" : "") + "/var/run/secrets/order-service/latchkey-key";

    assertThat(new FileStoreProperties(".latchkey", path).keyPath()).isEqualTo(Path.of(path));
  }

  @Test
  void usesTheConfiguredDirectoryAndKeyWhenSet() {
    environment
        .withProperty("latchkey.store.type", "file")
        .withProperty("latchkey.store.file.directory", "data/keys")
        .withProperty("latchkey.store.file.key", home.resolve("latchkey.key").toString());
    environment.setActiveProfiles("prod");

    create().close();

    assertThat(project.resolve("data/keys/store")).isNotEmptyFile();
    assertThat(home.resolve("latchkey.key")).isNotEmptyFile();
  }

  @Test
  void wrapsKeysetsOfAnotherStoreWithAKeyFile() {
    environment
        .withProperty("latchkey.store.type", "memory")
        .withProperty("latchkey.kms.type", "file")
        .withProperty("latchkey.store.file.key", home.resolve("latchkey.key").toString());

    try (Backend backend = Backend.create(environment)) {
      backend.keyEncryptionKeys().createIfAbsent(ORDERS);
    }

    assertThat(home.resolve("latchkey.key")).isNotEmptyFile();
    assertThat(project).isEmptyDirectory();
  }

  @Test
  void closesTheStoreWhenTheBackendCloses() {
    Backend backend = create();
    backend.close();

    assertThatThrownBy(() -> backend.keysets().load(ORDERS)).hasMessageContaining("is closed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "a\0b"})
  void failsWhenTheDirectoryIsNotAPath(String directory) {
    environment.withProperty("latchkey.store.file.directory", directory);

    assertThatThrownBy(this::create)
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContaining("Invalid latchkey.store.file.directory '%s'", directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "keys/latchkey.key",
        "k3yCanaryk3yCanaryk3yCanaryk3yCanaryk3yCana=",
        "/3yCanaryk3yCanaryk3yCanaryk3yCanaryk3yCana=",
        "a\0b"
      })
  void failsWithoutShowingItWhenTheKeyIsNotAnAbsolutePath(String key) {
    environment.withProperty("latchkey.store.file.key", key);

    assertThatThrownBy(this::create)
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).contains("never to a key itself"))
        .hasMessage("Invalid latchkey.store.file.key: not the absolute path of a file");
    assertThat(project).isEmptyDirectory();
  }

  @Test
  void failsInAContainerWhenNoDirectoryIsGiven() {
    ProcessKind.SERVER.assumeIn(environment);

    assertThatThrownBy(() -> create(true)).hasMessageContaining("(in a container)");
    assertThat(project).isEmptyDirectory();
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void saysInOneLineThatItIsUsedForDevelopment(CapturedOutput output) {
    environment.setActiveProfiles("dev");

    try (Backend backend = create(true)) {
      assertThat(backend.secrets().read("secret/a", null)).isEmpty();
    }

    assertThat(output)
        .containsOnlyOnce(
            "Using the embedded store at %s for development"
                .formatted(project.resolve(".latchkey")))
        .doesNotContain("WARN");
  }

  @Test
  void isTheDefaultOfTheCommandForTheProfileOfADeveloper() {
    environment.setActiveProfiles("dev");
    StoreContext command =
        new StoreContext(environment, Clock.systemUTC(), null).ofAnotherStore(Map.of());

    assertThat(new FileStoreProvider(new Host(Map.of(), home, project), true).isDefault(command))
        .isTrue();
  }

  private Backend create() {
    return create(false);
  }

  private Backend create(boolean inContainer) {
    StoreContext context = new StoreContext(environment, Clock.fixed(NOON, ZoneOffset.UTC), null);
    FileStoreProvider provider =
        new FileStoreProvider(new Host(Map.of(), home, project), inContainer);
    assertThat(environment.containsProperty("latchkey.store.type") || provider.isDefault(context))
        .isTrue();
    return EmbeddedStoreTests.backend(provider, context);
  }
}
