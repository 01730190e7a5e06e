package dev.latchkey.certificates;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.Shell;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.store.Backend;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.StandardEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class DevelopmentCaIntegrationTests {

  @TempDir private Path directory;

  private Map<String, Object> properties() {
    return new HashMap<>(
        Map.of(
            "latchkey.store.file.directory", directory.resolve("store"),
            "latchkey.store.file.key", directory.resolve("key"),
            "latchkey.certificates.web.common-name", "localhost"));
  }

  @Test
  void survivesARestartAndSaysWhereItsCertificateIs(CapturedOutput output) throws Exception {
    SSLContext earlier;
    try (Application application = Application.start(properties())) {
      earlier = Exchange.frozen(application.bundle("web"));
    }
    Path exported = directory.resolve("store/development-ca.pem");
    String pem = Files.readString(exported);

    try (Application application = Application.start(properties());
        TlsListener listener = new TlsListener(earlier, "TLSv1.3")) {
      assertThat(
              Exchange.over(
                      application.bundle("web").createSslContext(),
                      listener.port(),
                      "TLSv1.3",
                      true)
                  .response())
          .endsWith("ok");
      application
          .certificate("web")
          .verify(
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(pem.getBytes(US_ASCII)))
                  .getPublicKey());
    }

    assertThat(output).contains("curl --cacert " + Shell.quote(exported));
    assertThat(exported).hasContent(pem).content().doesNotContain("PRIVATE");
    assertThat(directory.resolve("store/store"))
        .as("is encrypted")
        .content(StandardCharsets.ISO_8859_1)
        .doesNotContain("CERTIFICATE");
  }

  @Test
  void isNotStoredByAnAction() throws Exception {
    Path store = directory.resolve("store");
    Map<String, Object> properties = properties();
    FileStore.open(store, directory.resolve("key"), Host.current(), Clock.systemUTC()).close();
    byte[] before = Files.readAllBytes(store.resolve("store"));
    StandardEnvironment environment = new StandardEnvironment();
    ProcessPurpose.set(Purpose.INSPECTION, environment);

    try (Application action = Application.start(environment, properties)) {
      assertThat(action.status("web").signedBy()).isEqualTo("the development CA");
    }

    assertThat(store.resolve("store")).hasBinaryContent(before);
    assertThat(store.resolve("development-ca.pem")).doesNotExist();
  }

  @Test
  void isNotUsedWhereTheEmbeddedStoreIsNotTheDefault() {
    Map<String, Object> properties = properties();
    properties.put("spring.profiles.active", "production");

    assertThatThrownBy(() -> Application.start(properties))
        .rootCause()
        .hasMessageContaining("No store is configured");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void isNotUsedOnAnotherStore() {
    assertThatThrownBy(() -> Application.start(properties(), SharedStore.class))
        .rootCause()
        .hasMessageContaining("latchkey.certificates requires Vault");
  }

  @Test
  void isNotUsedWhenVaultIsUnavailable() throws IOException {
    try (TcpProxy network = TcpProxy.before(BaoServer.freePort())) {
      network.cut();
      Map<String, Object> properties = properties();
      properties.put("latchkey.store.type", "file");
      properties.put("latchkey.vault.uri", "http://127.0.0.1:" + network.port());
      properties.put("latchkey.vault.token", "any");

      assertThatThrownBy(() -> Application.start(properties))
          .hasStackTraceContaining("StoreUnavailableException");
      assertThat(directory.resolve("store/development-ca.pem")).doesNotExist();
    }
  }

  @Test
  void signsInMemoryForTestsAndAppliesTheOptions() {
    Map<String, Object> properties = properties();
    properties.put("latchkey.store.type", "memory");
    properties.put("latchkey.certificates.web.enabled-protocols", "TLSv1.3");

    try (Application application = Application.start(properties)) {
      assertThat(application.status("web").signedBy()).isEqualTo("the development CA");
      assertThat(application.bundle("web").getOptions().getEnabledProtocols())
          .containsExactly("TLSv1.3");
      assertThat(application.bundle("web").getOptions().getCiphers()).isNull();
    }
    assertThat(directory).isEmptyDirectory();
  }

  static class SharedStore {

    @Bean
    Backend backend() {
      return new Backend(
          "jdbc",
          true,
          new MemoryKeysetStore(Clock.systemUTC()),
          new MemoryKeyEncryptionKeys(),
          new MemorySecretSource());
    }
  }
}
