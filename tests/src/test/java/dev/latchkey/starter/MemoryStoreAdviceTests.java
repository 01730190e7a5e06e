package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.secret.RotatingSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootContextLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestPropertySource;

/** Which reports of a failed startup name the memory store. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class MemoryStoreAdviceTests {

  private static final String OFFER = "a missing secret becomes a random text";
  private static final String EXPLANATION = "selects the memory store";

  private static final String SECRET = ";a=${vault@secret/shop#key}";
  private static final String IMPORT = ";spring.config.import=latchkey:secret/shop";
  private static final String KEYSET = ";latchkey.keysets.orders.template=AES256_GCM";
  private static final String ROTATING = ";latchkey.secrets.db.reference=vault@secret/db";
  private static final String MEMORY = "latchkey.store.type=memory";
  private static final String DOWN = "latchkey.vault.uri=CLOSED;latchkey.vault.retry.attempts=1";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        SECRET,
        IMPORT,
        DOWN + ";latchkey.vault.token=t" + SECRET,
        DOWN + ";latchkey.vault.token=t" + KEYSET,
        DOWN + ";latchkey.vault.token=${NOT_SET}" + SECRET,
        DOWN + ";latchkey.vault.token-file=DIRECTORY/token" + KEYSET,
        "latchkey.vault.uri=${NOT_SET}" + SECRET,
        "latchkey.vault.uri=${NOT_SET}" + IMPORT,
        "latchkey.vault.uri=${NOT_SET}" + KEYSET,
        "latchkey.vault.uri=${NOT_SET:}" + SECRET,
        "latchkey.store.type=vault" + KEYSET,
        "latchkey.sealed-file=file:DIRECTORY/dev.sealed;latchkey.master-key-file=DIRECTORY/none"
            + SECRET
      })
  void offersMemoryOnlyToATestWhichThenStarts(String lines, CapturedOutput output)
      throws IOException {
    configure(lines);

    assertThatException().isThrownBy(this::startApplication);
    assertThat(output).contains("FAILED TO START").doesNotContain(OFFER, EXPLANATION);

    assertThatException().isThrownBy(() -> startTest(AsConfigured.class));
    assertThat(output).contains(OFFER).doesNotContain(EXPLANATION);

    startTest(InMemory.class);
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.store.type=file, application",
    "spring.profiles.active=dev, application",
    "'spring.profiles.active=dev,local;latchkey.store.type=file', application-local"
  })
  void namesAFileThatOutranksTheChosenStore(String lines, String file, CapturedOutput output)
      throws IOException {
    configure(lines + SECRET);

    assertThatException().isThrownBy(() -> startTest(AsConfigured.class));

    assertThat(output).contains("src/test/resources/config/%s.properties".formatted(file));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a=${vault@secret/shop#key#twice}",
        "latchkey.keysets.orders.template=AES",
        "latchkey.store.type=file;latchkey.directory.root=${NOT_SET};a=${dir@shop#key}",
        MEMORY + ROTATING
      })
  void offersNoMemoryWhereItWouldNotHelp(String lines, CapturedOutput output) throws IOException {
    configure(lines);

    assertThatException().isThrownBy(() -> startTest(AsConfigured.class));

    assertThat(output).contains("FAILED TO START").doesNotContain(OFFER, EXPLANATION);
  }

  @ParameterizedTest
  @ValueSource(strings = {SECRET, IMPORT, ROTATING})
  void tellsAnApplicationWhatChoseTheMemoryStore(String lines, CapturedOutput output)
      throws IOException {
    configure(MEMORY + lines);

    assertThatException().isThrownBy(this::startApplication);

    assertThat(output.getAll())
        .containsPattern(MEMORY + " \\(.*shop.properties.* - 1:21\\) " + EXPLANATION)
        .doesNotContain(OFFER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a=${dir@shop#key}", "spring.config.import=latchkey:dir@shop"})
  void doesNotBlameMemoryForTheSecretOfAnotherSource(String line, CapturedOutput output)
      throws IOException {
    configure(MEMORY + ";latchkey.directory.root=DIRECTORY;" + line);

    assertThatException().isThrownBy(this::startApplication);

    assertThat(output).contains("dir@shop").doesNotContain(OFFER, EXPLANATION);
  }

  private void configure(String lines) throws IOException {
    Files.writeString(
        directory.resolve("dev.sealed"),
        SealedFile.empty(MasterKey.generate(), "dev.sealed").text());
    String store =
        ";latchkey.store.file.directory=DIRECTORY/store;latchkey.store.file.key=DIRECTORY/key";
    Files.writeString(
        directory.resolve("shop.properties"),
        (lines + ";spring.application.name=shop" + store)
            .replace(';', '\n')
            .replace("CLOSED", "http://127.0.0.1:" + closedPort())
            .replace("DIRECTORY", directory.toString().replace('\\', '/')));
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void startApplication() {
    start(() -> new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE).run());
  }

  /** Avoids the cache of contexts, which would not repeat a startup that has failed. */
  private void startTest(Class<?> test) {
    MergedContextConfiguration configuration =
        BootstrapUtils.resolveTestContextBootstrapper(test).buildMergedContextConfiguration();
    start(() -> new SpringBootContextLoader().loadContext(configuration));
  }

  private void start(Callable<ApplicationContext> startup) {
    String location = directory.resolve("shop.properties").toUri().toString();
    ApplicationContext context =
        TestPropertyValues.of(Map.of("spring.config.location", location))
            .applyToSystemProperties(startup);
    ((ConfigurableApplicationContext) context).close();
  }

  @SpringBootTest(classes = Shop.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
  static class AsConfigured {}

  @TestPropertySource(properties = MEMORY)
  static class InMemory extends AsConfigured {}

  @SpringBootConfiguration(proxyBeanMethods = false)
  @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
  static class Shop {

    @Bean
    @ConditionalOnProperty("latchkey.secrets.db.reference")
    String client(@RotatingKey("db") RotatingSecret db) {
      return db.toString();
    }
  }
}
