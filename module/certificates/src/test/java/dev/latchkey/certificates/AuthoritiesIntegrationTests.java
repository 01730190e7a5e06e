package dev.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.certificates.internal.renewal.CertificateMetrics;
import dev.latchkey.test.BaoServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;

/** CAs that are signed again, expire, or are replaced while an application runs. */
@ExtendWith(OutputCaptureExtension.class)
class AuthoritiesIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final Pki pki = Pki.on(server);

  @ParameterizedTest
  @ValueSource(strings = {"Next", "Root"})
  void sendsThePathOfTheIssuerThatSignedWhenACaIsCrossSigned(String nextRoot) throws Exception {
    try (Application running = Application.start(pki.properties("web"))) {
      X509Certificate byOld = chain(running).get(1);
      String next = root(nextRoot, "500h");
      String csr = existingKey(pki.mount(), "Services");
      List<String> imported = importAll(pki.mount(), sign(next, csr, "Services", "300h"));
      server.post(
          pki.mount() + "/issuer/default",
          Map.of("manual_chain", List.of("self", imported.get(0), imported.get(1))));

      running.rotate("web");

      try (Application started = Application.start(pki.properties("web"))) {
        for (Application each : List.of(running, started)) {
          assertThat(chain(each)).hasSize(2).endsWith(byOld);
          assertThat(each.status("web").problems()).isEmpty();
        }
        assertThat(call(running, started)).endsWith("ok");

        pki.signWith(imported.get(0));
        running.rotate("web");

        assertThat(chain(running)).hasSize(2).doesNotContain(byOld);
        assertThat(call(started, running)).endsWith("ok");
      }
    }
  }

  @Test
  void followsAMiddleCaThatIsSignedAgain() throws Exception {
    String middle = Pki.mount(server);
    importAll(middle, sign(pki.root(), newKey(middle, "Middle"), "Middle", "10h"));
    permitLongerLeaves(middle);
    Pki low = new Pki(server, middle, Pki.mount(server));
    low.signWith(low.addIssuer());
    low.role("shop", Map.of("key_type", "ec"));
    try (Application application = Application.start(low.properties("web"))) {
      assertThat(application.status("web").problems())
          .singleElement()
          .asString()
          .startsWith("CA CN=Middle");

      importAll(low.mount(), sign(pki.root(), existingKey(middle, "Middle"), "Middle", "150h"));
      application.rotate("web");

      assertThat(chain(application))
          .extracting(X509::subject)
          .containsExactly("CN=shop.example.org", "CN=Services", "CN=Middle");
      assertThat(application.status("web").problems()).isEmpty();
    }
  }

  @Test
  void warnsOfACaThatTruncatesCertificates(CapturedOutput output) {
    String mount = root("Short", "30m");
    server.post(mount + "/issuer/default", Map.of("leaf_not_after_behavior", "truncate"));
    Pki own = new Pki(server, mount, mount);
    own.role("shop", Map.of("key_type", "ec"));
    Map<String, Object> properties = own.properties("web");
    properties.put("latchkey.certificates.partners.trust-mounts", mount);

    try (Application application = Application.start(properties, WithStatus.class)) {
      for (String name : List.of("web", "partners")) {
        assertThat(application.status(name).problems())
            .singleElement()
            .asString()
            .containsPattern("CA CN=Short .* expires at .* lasts longer");
        assertThat(output).containsOnlyOnce("Certificate %s: CA CN=Short".formatted(name));
        assertThat(minutes(application, name, "remaining"))
            .isBetween(25.0, 30.0)
            .isLessThan(minutes(application, name, "notice"));
      }
    }
  }

  @Test
  void noticesARootThatHasExpiredBeforeItsIntermediate() {
    String root = root("Brief", "3s");
    permitLongerLeaves(root);
    Pki own = new Pki(server, root, Pki.mount(server));
    own.signWith(own.addIssuer());
    own.role("shop", Map.of("key_type", "ec"));

    try (Application application = Application.start(own.properties("web"))) {
      await()
          .untilAsserted(
              () ->
                  assertThat(application.status("web").problems())
                      .singleElement()
                      .asString()
                      .containsPattern("CA CN=Brief .* expired at"));
      assertThat(minutes(application, "web", "remaining")).isNegative();
    }
  }

  @Test
  void warnsOfARootThatOnlyATrustedMountKnows() {
    String roots = root("Old", "10h");
    permitLongerLeaves(roots);
    Pki own = new Pki(server, roots, Pki.mount(server));
    String withRoot = sign(roots, newKey(own.mount(), "Services"), "Services", "100h");
    importAll(own.mount(), withRoot.substring(0, withRoot.lastIndexOf("-----BEGIN")));
    own.role("shop", Map.of("key_type", "ec"));
    server.post(
        roots + "/root/generate/internal",
        Map.of("common_name", "Next", "key_type", "ec", "ttl", "500h"));
    Map<String, Object> properties = own.properties("web");
    properties.put("latchkey.certificates.web.trust-mounts", roots);

    try (Application application = Application.start(properties)) {
      assertThat(application.status("web").problems())
          .singleElement()
          .asString()
          .containsPattern("CA CN=Old .* expires at");
      assertThat(minutes(application, "web", "remaining")).isBetween(540.0, 600.0);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void explainsARoleWhoseIssuerIsGoneAndRecoversByItsAdvice(boolean isRevoked) throws Exception {
    String old = pki.signingIssuer();
    pki.role("shop", Map.of("key_type", "ec", "issuer_ref", old));
    try (Application application = Application.start(pki.properties("web"))) {
      String before = application.status("web").issuer();
      pki.signWith(pki.addIssuer());
      application.rotate("web");
      assertThat(application.status("web").issuer())
          .isEqualTo(before)
          .isEqualTo(X509.describe(chain(application).get(1)));

      if (isRevoked) {
        server.post(pki.mount() + "/issuer/" + old + "/revoke", Map.of());
      } else {
        pki.remove(old);
      }

      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> application.rotate("web"))
          .isNotInstanceOf(StoreUnavailableException.class)
          .withMessageContaining("refuses to sign it");
      assertThat(application.status("web").problems())
          .anyMatch(it -> it.contains("peers reject it"))
          .anyMatch(
              it ->
                  it.contains(
                      "vault patch %s/roles/shop issuer_ref=default".formatted(pki.mount())));

      pki.role("shop", Map.of("key_type", "ec", "issuer_ref", "default"));
      application.rotate("web");

      assertThat(application.status("web").problems()).isEmpty();
      assertThat(application.status("web").trusts())
          .containsExactly(application.status("web").issuer())
          .doesNotContain(before);
    }
  }

  @Test
  void trustsNoLeftOverRootAfterARestart(CapturedOutput output) throws Exception {
    Map<String, Object> siblings = pki.sibling().properties("web");
    siblings.put("latchkey.certificates.web.trust-mounts", pki.mount());
    try (Application running = Application.start(pki.properties("web"))) {
      String old = pki.signingIssuer();
      pki.signWith(new Pki(server, root("Next", "500h"), pki.mount()).addIssuer());
      pki.remove(old);
      running.rotate("web");

      try (Application restarted = Application.start(pki.properties("web"));
          Application sibling = Application.start(siblings)) {
        assertThat(restarted.status("web").trusts())
            .hasSize(1)
            .isEqualTo(running.status("web").trusts());
        assertThat(call(running, restarted)).endsWith("ok");
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> call(sibling, restarted));
        assertThat(output).containsPattern("CN=Root .* is not trusted");
      }
    }
  }

  @Test
  void reportsALeftOverRootThatOnlyARunningInstanceRecognizes() {
    Pki partners = pki.sibling();
    Map<String, Object> properties = pki.properties("web");
    properties.put("latchkey.certificates.partners.trust-mounts", partners.mount());
    try (Application application = Application.start(properties)) {
      String root = parentIn(partners);

      partners.remove(partners.signingIssuer());
      application.rotate("partners");

      assertThat(application.status("partners").trusts()).isEmpty();
      assertThat(application.status("partners").problems())
          .anyMatch(
              it -> it.contains("vault delete %s/issuer/%s".formatted(partners.mount(), root)));
    }
  }

  @Test
  void warnsOfARoleThatLeasesCertificates(CapturedOutput output) {
    pki.role("shop", Map.of("key_type", "ec", "no_store", false, "generate_lease", true));
    try (Application application = Application.start(pki.properties("web"), WithStatus.class)) {
      String fix = "vault patch %s/roles/shop generate_lease=false".formatted(pki.mount());
      application.rotate("web");
      assertThat(output).containsOnlyOnce(fix);
      assertThat(application.status("web").problems()).singleElement().asString().contains(fix);

      pki.role("shop", Map.of("key_type", "ec", "no_store", false, "generate_lease", false));
      application.rotate("web");

      assertThat(application.status("web").problems()).isEmpty();
      assertThat(minutes(application, "web", "remaining"))
          .isGreaterThan(minutes(application, "web", "notice"));
    }
  }

  private String root(String name, String ttl) {
    String mount = Pki.mount(server);
    server.post(
        mount + "/root/generate/internal",
        Map.of("common_name", name, "key_type", "ec", "ttl", ttl));
    return mount;
  }

  private void permitLongerLeaves(String mount) {
    server.post(mount + "/issuer/default", Map.of("leaf_not_after_behavior", "permit"));
  }

  private String newKey(String mount, String name) {
    return csr(mount, "internal", Map.of("common_name", name, "key_type", "ec"));
  }

  private String existingKey(String mount, String name) {
    String key = server.get(mount + "/issuer/default").at("/data/key_id").asString();
    return csr(mount, "existing", Map.of("common_name", name, "key_ref", key));
  }

  private String csr(String mount, String kind, Map<String, String> settings) {
    return server
        .post(mount + "/intermediate/generate/" + kind, settings)
        .at("/data/csr")
        .asString();
  }

  /** Returns the certificate and that of the root. */
  private String sign(String root, String csr, String name, String ttl) {
    JsonNode signed =
        server
            .post(
                root + "/root/sign-intermediate",
                Map.of(
                    "csr",
                    csr,
                    "common_name",
                    name,
                    "ttl",
                    ttl,
                    "enforce_leaf_not_after_behavior",
                    true))
            .path("data");
    return signed.path("certificate").asString() + "\n" + signed.path("issuing_ca").asString();
  }

  private List<String> importAll(String mount, String pem) {
    return server
        .post(mount + "/intermediate/set-signed", Map.of("certificate", pem))
        .at("/data/imported_issuers")
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  /** The ID of the root that was imported with the first intermediate CA. */
  private String parentIn(Pki engine) {
    return server
        .get(engine.mount() + "/issuers?list=true")
        .at("/data/keys")
        .valueStream()
        .map(JsonNode::asString)
        .filter(id -> pem(engine.mount(), id).equals(pem(engine.root(), "default")))
        .findFirst()
        .orElseThrow();
  }

  private String pem(String mount, String issuer) {
    return server.get(mount + "/issuer/" + issuer).at("/data/certificate").asString().strip();
  }

  private static List<X509Certificate> chain(Application application) throws KeyStoreException {
    return Stream.of(
            application.bundle("web").getStores().getKeyStore().getCertificateChain("latchkey-web"))
        .map(X509Certificate.class::cast)
        .toList();
  }

  private static String call(Application client, Application server) throws IOException {
    try (TlsListener listener =
        new TlsListener(server.bundle("web").createSslContext(), "TLSv1.3")) {
      return Exchange.over(
              client.bundle("web").createSslContext(), listener.port(), "TLSv1.3", true)
          .response();
    }
  }

  private static double minutes(Application application, String name, String meter) {
    MeterRegistry meters = new SimpleMeterRegistry();
    application.context().getBean(CertificateMetrics.class).bindTo(meters);
    return meters
        .get("latchkey.certificate.ca." + meter)
        .tag("certificate", name)
        .timeGauge()
        .value(TimeUnit.MINUTES);
  }

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class
  })
  static class WithStatus {}
}
