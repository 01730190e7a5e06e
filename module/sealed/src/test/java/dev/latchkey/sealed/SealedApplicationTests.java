package dev.latchkey.sealed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.crypto.tink.Aead;
import dev.latchkey.internal.Causes;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.MasterKeys;
import dev.latchkey.sealed.internal.SealedFileWriter;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.internal.ActionJvm;
import dev.latchkey.test.internal.RecordingClassLoader;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class SealedApplicationTests {

  private static final String PASSWORD = "canary ${x} #{1+1}";

  private final MasterKey key = MasterKey.generate();

  private final MasterKey other = MasterKey.generate();

  private final Map<String, Object> variables = new HashMap<>();

  private final List<PropertySource<?>> sources = new ArrayList<>();

  private final Map<String, Object> properties = new HashMap<>();

  private final KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());

  @TempDir Path directory;

  private Path file;

  @BeforeEach
  void seal() {
    file = directory.resolve("prod.sealed");
    SealedFileWriter.create(file, key);
    SealedFileWriter.update(file, it -> it.with("secret/db", Map.of("password", PASSWORD)));
    variables.put("LATCHKEY_MASTER_KEY", key.text());
    properties.put("spring.application.name", "shop");
    properties.put("latchkey.owner", "shop");
    properties.put("spring.profiles.active", "prod");
    properties.put("latchkey.sealed-file", "file:" + file);
    properties.put("app.password", "${vault@secret/db#password:fallback}");
  }

  /** With the profile, opening the default store would fail. */
  @Test
  void answersEveryKindOfReferenceWithoutAStore(CapturedOutput output) {
    properties.put("app.generated", "${vault@secret/db?generate=32#password}");
    properties.put("app.absent", "${vault@secret/none#x:fallback}");
    properties.put(
        "spring.config.import",
        "latchkey:secret/db?prefix=imported.,optional:latchkey:secret/none");
    properties.put("latchkey.secrets.db.reference", "vault@secret/db");

    try (ConfigurableApplicationContext context = start()) {
      assertThat(Stream.of("app.password", "app.generated", "imported.password", "app.absent"))
          .map(name -> context.getEnvironment().getProperty(name))
          .containsExactly(PASSWORD, PASSWORD, PASSWORD, "fallback");
      assertThat(context.getBean(RotatingSecret.class).get("password")).isEqualTo(PASSWORD);
      assertThat(context.getBean(ProblemList.class).current()).isEmpty();
    }
    assertThat(output).contains("secrets from sealed file file:" + file).doesNotContain("canary");
  }

  @Test
  void readsTheClassPathOfTheApplicationAndAKeyFile() throws IOException {
    key.save(directory.resolve("key"));
    variables.put("LATCHKEY_MASTER_KEY", "");
    variables.put("LATCHKEY_MASTER_KEY_FILE", directory.resolve("key").toString());
    variables.put("LATCHKEY_SEALEDFILE", "classpath:/prod.sealed");
    useKeyset();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, before)) {
      Thread.currentThread().setContextClassLoader(loader);
      assertThat(password()).isEqualTo(PASSWORD);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Test
  void needsNeitherFileNorKeyInMemory() throws IOException {
    variables.clear();
    Files.delete(file);
    properties.put("latchkey.store.type", "memory");

    assertThat(password()).isEqualTo("fallback");
  }

  @Test
  void failsDespiteAFallbackWithoutTheRightKey() {
    useKeyset();
    String need = "needs master key " + key.id();
    variables.clear();
    fails(need, "no master key is set");
    variables.put("LATCHKEY_MASTER_KEY", other.text());
    fails(need, "LATCHKEY_MASTER_KEY has only " + other.id());
    variables.put("LATCHKEY_MASTER_KEY", key.text() + "," + other.text().substring(0, 70));
    fails(need, "mistyped", other.id());
    variables.put("LATCHKEY_MASTER_KEY", other.text() + "," + key.text());
    fails("the first master key is " + other.id(), key.id());
  }

  @ParameterizedTest
  @CsvSource({"latchkey.master.key", "latchkey.master-key"})
  void ignoresTheKeyThatAnotherLibraryLists(String name, CapturedOutput log) throws IOException {
    sources.add(new MapPropertySource("key-vault", Map.of(name, other.text())));
    assertThat(password()).isEqualTo(PASSWORD);
    assertThat(log).containsOnlyOnce(name + " is ignored").doesNotContain(other.text());

    variables.clear();
    fails("LATCHKEY_MASTER_KEY");

    Path keyFile = Files.writeString(directory.resolve("master.key"), key.text());
    properties.put("latchkey.master-key-file", keyFile.toString());
    assertThat(password()).isEqualTo(PASSWORD);
  }

  @ParameterizedTest
  @CsvSource({"latchkey.master.key, commandLineArgs", "latchkey.master-key, systemProperties"})
  void refusesTheKeyInTheApplicationsOwnSources(String name, String source) throws IOException {
    sources.add(new MapPropertySource(source, Map.of(name, key.text())));
    fails(name, "LATCHKEY_MASTER_KEY");

    sources.clear();
    Path imported = Files.writeString(directory.resolve("key.properties"), name + "=" + key.text());
    properties.put("spring.config.import", imported.toUri().toString());
    fails(name, "LATCHKEY_MASTER_KEY");
  }

  @Test
  void failsWhenTheKeyIsInTheWrongPlace() {
    useKeyset();
    properties.put("latchkey.master-key-file", directory.resolve("none").toString());
    fails("Both latchkey.master-key-file", "defaultProperties", "LATCHKEY_MASTER_KEY");
    variables.clear();
    fails("none does not exist", key.id());
    properties.put("latchkey.master-key-file", directory.toString());
    fails("is a directory");
    properties.put("latchkey.master-key-file", key.text());
    fails("contains a master key instead of a path");
    properties.remove("latchkey.master-key-file");
    properties.put("latchkey.master-key", key.text());
    fails("latchkey.master-key", "defaultProperties", "LATCHKEY_MASTER_KEY");
  }

  @ParameterizedTest
  @CsvSource({
    "app.password,${vault@secret/db#password:fallback}",
    "spring.config.import,optional:latchkey:secret/db",
    "app.password,no reference"
  })
  void failsWhenTheFileIsUnusable(String property, String value) throws IOException {
    useKeyset();
    properties.remove("app.password");
    properties.put(property, value);
    Files.writeString(file, Files.readString(file).replace("secret/db", "secret/bd"));
    fails("line 2 is damaged");
    Files.delete(file);
    fails(file + " does not exist");
    properties.put("latchkey.sealed-file", "prod.sealed");
    fails("expected 'classpath:' or 'file:'");
    properties.put("latchkey.sealed-file", "classpath:none.sealed");
    fails("classpath:none.sealed does not exist");
    properties.put("latchkey.vault.uri", "unused");
    fails("secret copy --from sealed --to vault");
    properties.put("latchkey.vault.uri", "${ADDRESS_THAT_IS_NOT_SET}");
    fails("latchkey.vault.uri=${ADDRESS_THAT_IS_NOT_SET}");
  }

  @ParameterizedTest
  @CsvSource({
    "secret/db#token,`latchkey secret put secret/db token --profiles prod`",
    "secret/api#token,`latchkey secret put secret/api token --profiles prod`",
    "secret/db?generate=32#token,`openssl rand -hex 32 | latchkey secret put secret/db token --profiles prod`",
    "secret/api?generate=32#token,`openssl rand -hex 32 | latchkey secret put secret/api token --profiles prod`",
    "secret/db?version=1#password,Remove ?version"
  })
  void namesTheFileAndTheFixOfAReference(String reference, String fix, CapturedOutput output) {
    properties.put("app.token", "${vault@%s}".formatted(reference));

    fails("prod.sealed", fix);

    assertThat(output).doesNotContain("Vault", "let Latchkey generate");
  }

  @Test
  void replacesTheKeyOfKeysetsAlone(CapturedOutput output) throws Exception {
    useKeyset();
    properties.remove("app.password");
    properties.put("latchkey.sealed-file", "");
    byte[] row = encrypt();

    variables.put("LATCHKEY_MASTER_KEY", other.text() + "," + key.text());
    perform(KeyAction.ROTATE);
    assertThat(output)
        .contains("awaits rewrap from master key %s to %s".formatted(key.id(), other.id()));
    variables.put("LATCHKEY_MASTER_KEY", other.text());
    properties.put("latchkey.keysets.added.template", "AES256_SIV");
    assertThatThrownBy(this::start)
        .hasStackTraceContaining("shop/orders needs master key " + key.id());
    assertThat(store.load(new KeysetId("shop", "added"))).isEmpty();

    variables.put("LATCHKEY_MASTER_KEY", other.text() + "," + key.text());
    perform(KeyAction.REWRAP);
    variables.put("LATCHKEY_MASTER_KEY", other.text());
    assertDecrypts(row);
  }

  @Test
  void importsAKeysetIntoAnotherKmsAndThenNeedsNoKey() throws Exception {
    useKeyset();
    byte[] row = encrypt();
    properties.remove("latchkey.sealed-file");
    properties.remove("latchkey.kms.type");
    useEmbeddedStore();
    properties.put("latchkey.keysets.orders.import-from", "bean:");
    properties.put("latchkey.keysets.orders.import.kms.type", "master-key");

    assertDecrypts(row);
    variables.clear();
    assertDecrypts(row);
  }

  @Test
  void rewrapsWithAnActionOfTheJar() throws Exception {
    useKeyset();
    useEmbeddedStore();
    byte[] row = encrypt();
    variables.clear();
    Path keys = Files.writeString(directory.resolve("keys"), other.text() + "\n" + key.text());
    properties.put("latchkey.master-key-file", keys.toString());
    List<String> rewrap =
        new ArrayList<>(
            List.of(Shop.class.getName(), "--latchkey.action=rewrap", "--latchkey.keyset=orders"));
    rewrap.addAll(arguments());
    SealedFileWriter.update(file, it -> it.rekeyed(MasterKeys.of(key), other));

    try (ActionJvm action = ActionJvm.start(directory, rewrap)) {
      assertThat(action.exitsWith(0)).contains("wrapped by master key " + other.id());
    }

    Files.writeString(keys, other.text());
    assertDecrypts(row);
  }

  @Test
  void leadsThroughTheReplacementOfTheKeyWithTheStatus() throws Exception {
    useKeyset();
    useEmbeddedStore();
    properties.put("latchkey.keysets.tokens.template", "JWT_ES256");
    byte[] row = encrypt();
    variables.clear();
    Path keys = Files.writeString(directory.resolve("keys"), other.text() + "\n" + key.text());
    properties.put("latchkey.master-key-file", keys.toString());
    SealedFileWriter.update(file, it -> it.rekeyed(MasterKeys.of(key), other));

    String top = jar("--latchkey.action=status").lines().limit(5).collect(Collectors.joining("\n"));

    assertThat(top)
        .startsWith("shop: ok")
        .contains(key.id() + ": orders, tokens.", "Neither key alone", "every instance")
        .doesNotContain("lkm1_");
    assertThat(jar(top.substring(top.lastIndexOf(' ') + 1)))
        .contains("remove the old key " + key.id(), "Keep it offline");
    Files.writeString(keys, other.text());
    assertDecrypts(row);
  }

  private String jar(String action) throws Exception {
    List<String> command = new ArrayList<>(List.of(Shop.class.getName(), action));
    command.addAll(arguments());
    try (ActionJvm jvm = ActionJvm.start(directory, command)) {
      return jvm.exitsWith(0);
    }
  }

  @Test
  void loadsNoneOfItsCryptographyWhenUnused() throws Exception {
    properties.remove("latchkey.sealed-file");
    properties.put("latchkey.keysets.orders.template", "AES256_GCM");
    useEmbeddedStore();
    RecordingClassLoader classes = new RecordingClassLoader();

    classes.run(Shop.class, arguments().toArray(String[]::new));

    assertThat(classes.loaded())
        .filteredOn(
            name ->
                name.startsWith("dev.latchkey.sealed.")
                    || name.contains("Hpke")
                    || name.contains("25519"))
        .map(name -> name.substring(name.lastIndexOf('.') + 1))
        .containsExactlyInAnyOrder(
            "Shop", "SealedFileProvider", "MasterKeyKmsProvider", "SealedSettings");
  }

  private List<String> arguments() {
    return properties.entrySet().stream()
        .map(it -> "--" + it.getKey() + "=" + it.getValue())
        .toList();
  }

  private void useKeyset() {
    properties.put("latchkey.store.type", "bean");
    properties.put("latchkey.kms.type", "master-key");
    properties.put("latchkey.keysets.orders.template", "AES256_GCM");
  }

  private void useEmbeddedStore() {
    properties.put("latchkey.store.type", "file");
    properties.put("latchkey.store.file.directory", directory.resolve("store").toString());
    properties.put("latchkey.store.file.key", directory.resolve("store.key").toString());
  }

  private void fails(String... texts) {
    Throwable failure = catchThrowable(() -> start().close());
    assertThat(failure).isNotNull();
    assertThat(Causes.of(failure).map(Throwable::toString).collect(Collectors.joining("\n")))
        .contains(texts)
        .doesNotContain("canary", key.text().substring(14, 30), other.text().substring(14, 30));
    assertThat(store.load(new KeysetId("shop", "orders"))).isEmpty();
  }

  private String password() {
    try (ConfigurableApplicationContext context = start()) {
      return context.getEnvironment().getRequiredProperty("app.password");
    }
  }

  private byte[] encrypt() throws GeneralSecurityException {
    try (ConfigurableApplicationContext context = start()) {
      return context.getBean(Aead.class).encrypt(new byte[] {7}, new byte[0]);
    }
  }

  private void assertDecrypts(byte[] row) throws GeneralSecurityException {
    try (ConfigurableApplicationContext context = start()) {
      assertThat(context.getBean(Aead.class).decrypt(row, new byte[0])).containsExactly(7);
    }
  }

  private void perform(KeyAction action) {
    try (ConfigurableApplicationContext context = start()) {
      context
          .getBean(RotationService.class)
          .find("orders")
          .orElseThrow()
          .perform(action, null, true, "test");
    }
  }

  private ConfigurableApplicationContext start() {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, Map.copyOf(variables)));
    sources.forEach(environment.getPropertySources()::addFirst);
    return new SpringApplicationBuilder(Shop.class)
        .environment(environment)
        .properties(properties)
        .initializers(context -> context.getBeanFactory().registerSingleton("store", store))
        .run();
  }
}
