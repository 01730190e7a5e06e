package dev.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewalFailed;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewed;
import dev.latchkey.certificates.CertificateEvent.TrustChanged;
import dev.latchkey.certificates.CertificateEvent.TrustRefreshFailed;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import dev.latchkey.test.internal.RecordingProxy;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.Assert;

/** What the PKI engine signs and refuses, and which of its issuers a bundle trusts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IssuingIntegrationTests {

  private static final String WEB = "latchkey.certificates.web.";

  private final BaoServer server = BaoServer.shared();
  private final Pki pki = Pki.on(server);

  private Map<String, Object> with(String property, Object value) {
    Map<String, Object> properties = pki.properties("web");
    properties.put(
        property.startsWith("spring.") || property.startsWith("latchkey.")
            ? property
            : WEB + property,
        value);
    return properties;
  }

  @Test
  void signsAllNamesAndANewKeyEachTimeAndSendsNoRoot() throws Exception {
    pki.role("names", Map.of("key_type", "ec", "allowed_uri_sans", "spiffe://example.org/*"));
    Map<String, Object> properties = with("role", "names");
    properties.put(WEB + "ip-addresses", "127.0.0.1,::1");
    properties.put(WEB + "uris", "spiffe://example.org/shop");
    try (RecordingProxy proxy = RecordingProxy.before(server)) {
      properties.put("latchkey.vault.uri", proxy.uri());
      try (Application application = Application.start(properties)) {
        X509Certificate first = application.certificate("web");
        application.rotate("web");

        assertThat(first.getSubjectX500Principal().getName()).isEqualTo("CN=shop.example.org");
        assertThat(first.getSubjectAlternativeNames().stream().map(each -> each.get(1).toString()))
            .containsExactlyInAnyOrder(
                "shop.example.org",
                "shop",
                "localhost",
                "127.0.0.1",
                "0:0:0:0:0:0:0:1",
                "spiffe://example.org/shop");
        assertThat(application.certificate("web").getPublicKey())
            .isNotEqualTo(first.getPublicKey());
        assertThat(
                application
                    .bundle("web")
                    .getStores()
                    .getKeyStore()
                    .getCertificateChain("latchkey-web"))
            .hasSize(2);
        assertThat(application.events(CertificateRenewed.class))
            .containsExactly(
                new CertificateRenewed(
                    "web",
                    application.serial("web"),
                    X509.serial(first),
                    X509.end(application.certificate("web"))));
        assertThat(proxy.requests())
            .filteredOn(each -> each.startsWith("POST"))
            .containsOnly("POST /v1/%s/sign/names".formatted(pki.mount()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "rsa,0,,rsa-2048",
    "ec,384,,ec-384",
    "ec,224,,ec-256",
    "ed25519,0,,ed25519",
    "any,0,,ec-256",
    "any,0,ec-521,ec-521"
  })
  void keyFollowsTheRoleOrTheProperty(
      String family, int bits, @Nullable String configured, String expected) throws Exception {
    pki.role("keys", Map.of("key_type", family, "key_bits", bits));
    Map<String, Object> properties = with("role", "keys");
    if (configured != null) {
      properties.put(WEB + "key-type", configured);
    }
    try (Application application = Application.start(properties);
        TlsListener listener =
            new TlsListener(Exchange.frozen(application.bundle("web")), "TLSv1.3")) {
      assertThat(application.status("web").keyType()).isEqualTo(expected);
      assertThat(
              Exchange.over(
                      application.bundle("web").createSslContext(),
                      listener.port(),
                      "TLSv1.3",
                      true)
                  .response())
          .endsWith("ok");
    }
  }

  @Test
  void signsACertificateThatHasOnlyAUriWithARoleThatIgnoresNamesInTheRequest() throws Exception {
    pki.role(
        "uri",
        Map.of(
            "key_type", "ec", "require_cn", false, "use_csr_sans", false, "allowed_uri_sans", "*"));
    Map<String, Object> properties = with("role", "uri");
    properties.keySet().removeAll(List.of(WEB + "common-name", WEB + "alt-names"));
    properties.put(WEB + "uris", "spiffe://example.org/shop");
    try (Application application = Application.start(properties)) {
      assertThat(application.certificate("web").getSubjectAlternativeNames())
          .containsExactly(List.of(6, "spiffe://example.org/shop"));
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void renewsByTheLifeThatTheRoleAllows(CapturedOutput output) {
    pki.role("short", Map.of("key_type", "ec", "max_ttl", "1h"));
    Map<String, Object> properties = with("role", "short");
    properties.put(WEB + "ttl", "24h");
    try (Application application = Application.start(properties)) {
      CertificateDescriptor own = application.status("web");

      assertThat(Duration.between(own.nextRenewal(), own.expires()))
          .isBetween(Duration.ofMinutes(19), Duration.ofMinutes(29));
      assertThat(output).contains("does not allow latchkey.certificates.web.ttl=24h");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      mount        | nowhere      | has no PKI engine at nowhere              | web.mount
      mount        | ../sys       | expected the path of a mount              | such as pki
      trust-mounts | nowhere      | has no PKI engine at nowhere              | web.trust-mounts
      role         | shpo         | there is no role named 'shpo'             | /roles` lists the roles
      role         | ""           | web.role is not set                       | lists them
      common-name  | shop.test    | common name shop.test not allowed         | allow them in the role
      alt-names    | other.test   | other.test not allowed                    | allow them in the role
      alt-names    | 10.0.0.7     | expected a DNS name                       | ip-addresses
      alt-names    | bücher.shop  | expected a DNS name                       | Punycode
      ip-addresses | localhost    | expected an IP address                    | web.alt-names
      uris         | shop         | expected an absolute URI                  | spiffe://
      uris         | spiffe://x/y | URI Subject Alternative Names             | allow them in the role
      key-type     | rsa-2048     | role requires keys of type ec             | Remove latchkey.certificates.web.key-type
      ttl          | 500h         | beyond the expiration of the CA           | web.ttl
      ttl          | 24           | expected at least 1s                      | with a unit
      latchkey.secrets.web.reference | vault@secret/x | has the same name as latchkey.secrets.web | Rename
      spring.ssl.bundle.jks.web.protocol | TLS | has the same name as another SSL bundle | spring.ssl.bundle.jks.web
      """)
  void failsStartupWithTheFix(String property, String value, String problem, String fix) {
    LatchkeyException failure = failure(with(property, value));

    assertThat(failure).hasMessageContaining(problem);
    assertThat(failure.action()).contains(fix);
  }

  @ParameterizedTest
  @CsvSource({"server.ssl.bundle", "management.server.ssl.bundle"})
  void failsStartupWhenAServerHasABundleWithoutKey(String property) {
    Map<String, Object> properties =
        with("latchkey.certificates.partners.trust-mounts", pki.root());
    properties.put(property, "partners");

    LatchkeyException failure = failure(properties);

    assertThat(failure).hasMessageStartingWith(property).hasMessageEndingWith("has no key");
    assertThat(failure.action()).contains("latchkey.certificates.partners.role");
  }

  @Test
  void failsStartupWhenAServerHasACertificateForClientsOnly() {
    pki.role("clients", Map.of("key_type", "ec", "server_flag", false));
    Map<String, Object> properties = with("role", "clients");
    properties.put("server.ssl.bundle", "web");

    LatchkeyException failure = failure(properties);

    assertThat(failure).hasMessageEndingWith("whose certificate is not valid for servers");
    assertThat(failure.action()).contains(WEB + "role", "server_flag=true");
  }

  @Test
  void failsStartupForAnUnknownRoleThatItDoesNotRead() {
    Map<String, Object> properties = with("role", "shpo");
    properties.put(WEB + "key-type", "ec-256");

    assertThat(failure(properties)).hasMessageContaining("there is no role named 'shpo'");
  }

  @Test
  void failsStartupForAnotherKindOfEngine() {
    String versioned = server.mountKv(2);

    assertThat(failure(with("mount", versioned)))
        .hasMessageContaining("has no PKI engine at " + versioned);
    assertThat(failure(with("mount", server.mountKv(1))).action())
        .contains("web.mount to the mount of a PKI engine");
  }

  @Test
  void failsStartupForNamesThatDifferOnlyByDashes() {
    Map<String, Object> properties = pki.properties("my-web");
    properties.put("latchkey.certificates.myweb.ttl", "1h");

    assertThat(failure(properties)).hasMessageContaining("differ only by dashes");
  }

  @Test
  void failsStartupForAMountWithoutCa() {
    assertThat(failure(with("mount", Pki.mount(server))).action()).contains("give the mount a CA");
  }

  @Test
  void failsStartupForAnOwnRegistry() {
    assertThat(failure(pki.properties("web"), OwnRegistry.class).action())
        .contains("SslBundleRegistrar");
  }

  private static LatchkeyException failure(Map<String, Object> properties, Class<?>... more) {
    Throwable thrown = catchThrowable(() -> Application.start(properties, more).close());
    assertThat(thrown).isNotNull();
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(thrown);
    assertThat(cause).isInstanceOf(LatchkeyException.class);
    return (LatchkeyException) cause;
  }

  @Test
  void printedPolicyIsSufficientAndEachLineForCertificatesIsNecessary() {
    Map<String, Object> properties =
        with("latchkey.certificates.partners.trust-mounts", pki.root());
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
    String policy = ConfiguredPolicies.of("application", environment);
    List<String> lines = policy.lines().filter(line -> line.contains("pki")).toList();

    properties.put("latchkey.vault.token", server.tokenWithoutDefault(server.policy(policy)));
    Application.start(properties).close();

    assertThat(lines).hasSize(4);
    for (String line : lines) {
      properties.put(
          "latchkey.vault.token",
          server.tokenWithoutDefault(server.policy(policy.replace(line, ""))));
      assertThat(failure(properties).action()).contains(line + " # missing");
    }
    properties.put(WEB + "mount", "nowhere");
    assertThat(failure(properties)).hasMessageContaining("has no PKI engine at nowhere");
  }

  @Test
  void bundleWithoutKeyTrustsTheNextRootButNoRevokedOne() throws Exception {
    String mount = Pki.mount(server);
    String first =
        server
            .post(
                mount + "/root/generate/internal", Map.of("common_name", "First", "key_type", "ec"))
            .at("/data/issuer_id")
            .asString();
    try (Application application =
        Application.start(with("latchkey.certificates.partners.trust-mounts", mount))) {
      server.post(mount + "/root/rotate/internal", Map.of("common_name", "Next", "key_type", "ec"));
      application.rotate("partners");
      assertThat(trusted(application.bundle("partners")))
          .containsExactlyInAnyOrder("CN=First", "CN=Next");

      server.post(mount + "/issuer/" + first + "/revoke", Map.of());
      application.rotate("partners");

      assertThat(trusted(application.bundle("partners"))).containsExactly("CN=Next");
      assertThat(application.bundle("partners").getStores().getKeyStore()).isNull();
      assertThat(application.events(TrustChanged.class))
          .hasSize(2)
          .last()
          .satisfies(
              event ->
                  assertThat(event.removed()).singleElement().asString().startsWith("CN=First"));

      server.delete(mount + "/root");
      application.rotate("partners");

      assertThat(trusted(application.bundle("partners"))).containsExactly("CN=No trusted issuer");
      assertThat(application.status("partners").problems())
          .singleElement()
          .asString()
          .contains("trusts no issuer");
    }
  }

  @Test
  void renewsAtOnceWhenItsIssuerIsRemovedAndKeepsItsTrustWhenAMountFails() throws Exception {
    Pki own = pki.sibling();
    Map<String, Object> properties = own.properties("web");
    properties.put("latchkey.refresh.interval", "200ms");
    try (Application application = Application.start(properties)) {
      assertThat(trusted(application.bundle("web")))
          .as("not the root, which only completes the chain")
          .containsExactly("CN=Services");
      String old = own.signingIssuer();

      own.signWith(own.addIssuer());
      own.remove(old);
      await().until(() -> application.events(CertificateRenewed.class).size() == 1);

      server.delete("sys/mounts/" + own.mount());
      await().until(() -> !application.events(TrustRefreshFailed.class).isEmpty());
      assertThat(trusted(application.bundle("web"))).containsExactly("CN=Services");
    }
  }

  @Test
  void renewsOnScheduleOnceVaultIsBack() throws Exception {
    try (TcpProxy network = TcpProxy.before(server.uri().getPort())) {
      Map<String, Object> properties = with("ttl", "4s");
      properties.put("latchkey.vault.uri", "http://127.0.0.1:" + network.port());
      try (Application application = Application.start(properties)) {
        network.down();
        await().until(() -> !application.events(CertificateRenewalFailed.class).isEmpty());
        String kept = application.serial("web");

        network.up();

        await().until(() -> !application.serial("web").equals(kept));
      }
    }
  }

  private static List<String> trusted(SslBundle bundle) {
    return Stream.of(
            ((X509ExtendedTrustManager) bundle.getManagers().getTrustManagers()[0])
                .getAcceptedIssuers())
        .map(X509::subject)
        .toList();
  }

  @Test
  void handlerThatFailsIsReportedAndCalledAgainAndSkipsNoOther() {
    try (Application application = Application.start(with("latchkey.refresh.interval", "200ms"))) {
      AtomicBoolean broken = new AtomicBoolean(true);
      AtomicInteger later = new AtomicInteger();
      SslBundles bundles = application.context().getBean(SslBundles.class);
      bundles.addBundleUpdateHandler("web", bundle -> Assert.state(!broken.get(), "broken"));
      bundles.addBundleUpdateHandler("web", bundle -> later.incrementAndGet());

      application.rotate("web");
      assertThat(application.status("web").problems())
          .singleElement()
          .asString()
          .contains("handler failed");
      broken.set(false);

      await().until(() -> application.status("web").problems().isEmpty());
      assertThat(later).hasValue(1);
    }
  }

  static class OwnRegistry {

    @Bean
    SslBundles own() {
      return new DefaultSslBundleRegistry();
    }
  }
}
