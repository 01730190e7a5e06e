package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.mock.env.MockEnvironment;

/** When a server creates a keyset, here in the embedded store. */
class NewKeysetsTests {

  private static final byte[] TEXT = {1, 2, 3};
  private static final String TEMPORARY = "java.io.tmpdir";

  @TempDir(factory = Lasting.class)
  private Path root;

  @TempDir private Path home;

  private final String temporary = System.getProperty(TEMPORARY);

  /** The checkout, and with it {@link #root}, may itself be below the temporary directory. */
  @BeforeEach
  void treatOnlyTheHomeAsTemporary() {
    System.setProperty(TEMPORARY, home.toString());
  }

  @AfterEach
  void restoreTheTemporaryDirectory() {
    System.setProperty(TEMPORARY, temporary);
  }

  @ParameterizedTest
  @CsvSource({"shop, shop-api, shop", "'', shop, application", "shop, '', shop"})
  void keepsTheKeysOfARenamedApplication(String before, String after, String owner)
      throws IOException {
    String line = lineFor(server(before));
    byte[] ciphertext = encrypt(server(before, line));
    byte[] store = Files.readAllBytes(root.resolve("store/store"));

    assertThat(refusal(server(after, line))).hasMessageContaining("names another place");

    assertThat(root.resolve("store/store")).hasBinaryContent(store);
    assertDecrypts(ciphertext, server(after, "latchkey.owner=" + owner));
  }

  @Test
  void createsNoStoreInAnotherDirectorySoThatTheOldOneCanMoveThere() throws IOException {
    String line = lineFor(server("shop"));
    byte[] ciphertext = encrypt(server("shop", line));
    ApplicationContextRunner moved = server("shop", line, directory("other"));

    assertThat(refusal(moved).action()).contains(root.resolve("store").getFileName() + "/shop");

    Files.move(root.resolve("store"), root.resolve("other"));
    assertDecrypts(ciphertext, moved);
  }

  @Test
  void createsNoStoreForAnEarlyLookupUnlessTheApplicationHasOnlySecrets() {
    MockEnvironment environment = new MockEnvironment();
    ProcessKind.SERVER.assumeIn(environment);
    SpringApplication application = new SpringApplication(ImportApplication.class);
    application.setEnvironment(environment);
    TestPropertyValues.of(
            "spring.main.cloud-platform=none",
            "spring.main.log-startup-info=${vault@secret/shop#log:false}",
            "latchkey.store.type=file",
            directory("store"),
            "latchkey.store.file.key=" + home.resolve("key"))
        .applyTo(environment);

    assertThatThrownBy(() -> application.run("--latchkey.keysets.orders.template=AES256_GCM"))
        .hasStackTraceContaining("create-keys-at is not set");
    assertThat(root).isEmptyDirectory();

    environment.getPropertySources().remove("commandLineArgs");
    Backend.create(environment).close();
    assertThat(root.resolve("store/store")).isNotEmptyFile();
  }

  @Test
  void createsAnyKeysetOfAnOwnerThatAlreadyHasOne() {
    ApplicationContextRunner first = application("shop", "invoices");
    encrypt(first);

    assertThat(encrypt(server("shop"))).isNotEmpty();
  }

  @Test
  void importsWithoutALineButLetsNoImportVouchForANewKeyset() {
    byte[] ciphertext = encrypt(application("shop", "orders").withPropertyValues(directory("old")));
    String imported = "latchkey.keysets.orders.import-from=file-store:" + root.resolve("old");
    encrypt(application("billing", "orders")); // so that the store exists
    ApplicationContextRunner forgetful =
        server("shop", imported, "latchkey.keysets.added.template=ED25519");

    assertThat(refusal(forgetful)).hasMessageContaining("create-keys-at is not set");
    assertThat(refusal(forgetful)).as("after a restart").hasMessageContaining("is not set");

    assertDecrypts(ciphertext, server("shop", imported));
    assertDecrypts(ciphertext, server("shop", imported, directory("new")));
  }

  @Test
  void createsTheKeysOfAPreviewWithoutALine() {
    assertThat(encrypt(server("shop", "latchkey.store.file.directory=" + home.resolve("preview"))))
        .isNotEmpty();
  }

  @Test
  void letsAPlainTestUseAKeyInMemory() {
    assertThat(
            encrypt(application("shop", "orders").withPropertyValues("latchkey.kms.type=memory")))
        .isNotEmpty();
  }

  private ApplicationContextRunner server(String name, String... properties) {
    return application(name, "orders")
        .withPropertyValues(properties)
        .withInitializer(it -> ProcessKind.SERVER.assumeIn(it.getEnvironment()));
  }

  private ApplicationContextRunner application(String name, String keyset) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=" + name,
            "spring.main.cloud-platform=none",
            "latchkey.store.type=file",
            directory("store"),
            "latchkey.store.file.key=" + home.resolve("key"),
            "latchkey.keysets.%s.template=AES256_GCM".formatted(keyset));
  }

  private String directory(String name) {
    return "latchkey.store.file.directory=" + root.resolve(name);
  }

  private static byte[] encrypt(ApplicationContextRunner application) {
    AtomicReference<byte[]> ciphertext = new AtomicReference<>();
    application.run(it -> ciphertext.set(it.getBean(Aead.class).encrypt(TEXT, TEXT)));
    return ciphertext.get();
  }

  private static void assertDecrypts(byte[] ciphertext, ApplicationContextRunner application) {
    application.run(
        it -> assertThat(it.getBean(Aead.class).decrypt(ciphertext, TEXT)).isEqualTo(TEXT));
  }

  private static LatchkeyException refusal(ApplicationContextRunner application) {
    Throwable failure = catchThrowableOfType(RuntimeException.class, () -> encrypt(application));
    assertThat(failure).rootCause().isInstanceOf(LatchkeyException.class);
    return (LatchkeyException) NestedExceptionUtils.getMostSpecificCause(failure);
  }

  private static String lineFor(ApplicationContextRunner application) {
    return refusal(application).action().lines().toList().getLast().strip();
  }

  /** A store below {@code java.io.tmpdir} needs no line. */
  static final class Lasting implements TempDirFactory {

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "stores");
    }
  }
}
