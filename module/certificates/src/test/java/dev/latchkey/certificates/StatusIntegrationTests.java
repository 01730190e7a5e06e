package dev.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.latchkey.certificates.CertificateEvent.CertificateRenewalFailed;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What an operator sees of a bundle with a key, and of one without. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class StatusIntegrationTests {

  private static final String ROTATE = "{\"action\": \"rotate\"}";

  private final Pki pki = Pki.on(BaoServer.shared());
  private final TcpProxy network = TcpProxy.before(pki.server().uri().getPort());
  private final HttpClient http = HttpClient.newHttpClient();

  private Application application;
  private String startupLog;

  @BeforeAll
  void start(CapturedOutput output) {
    Map<String, Object> properties = pki.properties("web");
    properties.put("latchkey.vault.uri", "http://127.0.0.1:" + network.port());
    properties.put("latchkey.certificates.partners.trust-mounts", pki.root());
    properties.put("management.endpoints.web.exposure.include", "health,rotation");
    properties.put("management.endpoint.rotation.access", "unrestricted");
    properties.put("management.endpoint.health.show-details", "always");
    application = Application.serve("reactor.netty", properties);
    startupLog = output.toString();
  }

  @AfterAll
  void stop() {
    application.close();
    network.close();
  }

  @Test
  void summaryListsEachBundle() {
    assertThat(startupLog)
        .contains("Latchkey: certificates in SSL bundles", "partners  no key, trusted issuers: 1")
        .containsPattern(
            "web +CN=shop.example.org from %s/sign/shop, serial [\\da-f:]+, expires .* UTC, next renewal "
                .formatted(pki.mount()));
  }

  @Test
  void endpointAndHealthShowTheCertificateInUse() throws Exception {
    JsonNode all = json("rotation");
    JsonNode web = all.at("/certificates/web");

    assertThat(all.path("status").asString()).isEqualTo("ok");
    assertThat(web.path("subject").asString()).isEqualTo("CN=shop.example.org");
    assertThat(web.path("serial").asString()).isEqualTo(application.serial("web"));
    assertThat(Instant.parse(web.path("expires").asString()))
        .isEqualTo(X509.end(application.certificate("web")))
        .isAfter(Instant.parse(web.path("nextRenewal").asString()));
    assertThat(all.at("/certificates/partners").propertyNames())
        .containsExactly("trusts", "trustConfirmed", "problems");
    assertThat(json("rotation/web")).isEqualTo(web);
    assertThat(json("health").at("/components/latchkey/details/web")).isEqualTo(web);
    assertThat(json("rotation/wep").path("fix").asString()).isEqualTo("Did you mean 'web'?");
  }

  @Test
  void pageShowsTheCertificateInUse() throws Exception {
    assertThat(send(request("rotation").header("Accept", "text/html")).body())
        .contains(
            "Certificates (2)", application.serial("web"), "next renewal <time", "Trusts CN=Root")
        .contains("Signed by CN=");
  }

  @Test
  void endpointPrintsThePolicy() throws Exception {
    assertThat(send(request("rotation/policies/application")).body())
        .contains("path \"%s/sign/shop\" { capabilities = [\"update\"] }".formatted(pki.mount()));
  }

  @Test
  void rotateRenewsNowAndIsCountedAndAudited() throws Exception {
    String before = application.serial("web");
    double renewals = renewals("success");

    HttpResponse<String> response = post("web", ROTATE);

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(JsonMapper.shared().readTree(response.body()).at("/certificate/serial").asString())
        .isEqualTo(application.serial("web"))
        .isNotEqualTo(before);
    assertThat(renewals("success")).isEqualTo(renewals + 1);
    assertThat(application.events(AuditApplicationEvent.class))
        .extracting(each -> each.getAuditEvent().getType())
        .contains("LATCHKEY_ACTION", "LATCHKEY_CERTIFICATE");
    assertThat(post("partners", ROTATE).statusCode()).isEqualTo(200);
  }

  @Test
  void refusesTheActionsOfKeysets() throws Exception {
    assertThat(post("web", "{\"action\": \"compromise\"}").body())
        .contains("'web' is a certificate: the only supported action");
    assertThat(post("web", "{\"action\": \"rotate\", \"key\": \"1\"}").statusCode()).isEqualTo(400);
  }

  @Test
  void metersShowTheTimes() {
    assertThat(minutes("lifetime", "web")).isCloseTo(60, within(1.0));
    assertThat(minutes("remaining", "web")).isBetween(50.0, minutes("lifetime", "web"));
    assertThat(minutes("trust.age", "partners")).isBetween(0.0, 10.0);
  }

  @Test
  void keepsTheCertificateAndStaysUpWhenRotateFails() throws Exception {
    String before = application.serial("web");
    double failures = renewals("failure");
    pki.role("shop", Map.of("key_type", "ec", "allowed_domains", "example.com"));
    try {
      assertThat(post("web", ROTATE).statusCode()).isEqualTo(502);

      assertThat(json("rotation").at("/attention/0").asString())
          .startsWith("Certificate web: renewal failed: ")
          .contains("allow them in the role");
      assertThat(json("health").at("/components/latchkey/status").asString()).isEqualTo("UP");
      assertThat(json("health").at("/components/latchkey/details/web/problems")).hasSize(1);
      assertThat(renewals("failure")).isEqualTo(failures + 1);
      assertThat(application.events(CertificateRenewalFailed.class)).hasSize(1);
      network.cut();
      assertThat(post("web", ROTATE).statusCode()).isEqualTo(503);
      assertThat(application.serial("web")).isEqualTo(before);
    } finally {
      network.join();
      pki.role("shop", Map.of("key_type", "ec"));
      application.rotate("web");
    }
    await().until(() -> json("rotation").path("attention").isEmpty());
  }

  private double minutes(String meter, String name) {
    return meters()
        .get("latchkey.certificate." + meter)
        .tag("certificate", name)
        .timeGauge()
        .value(TimeUnit.MINUTES);
  }

  private double renewals(String outcome) {
    return meters()
        .get("latchkey.certificate.renewals")
        .tags("certificate", "web", "outcome", outcome)
        .functionCounter()
        .count();
  }

  private MeterRegistry meters() {
    return application.context().getBean(MeterRegistry.class);
  }

  private JsonNode json(String path) throws Exception {
    return JsonMapper.shared().readTree(send(request(path)).body());
  }

  private HttpResponse<String> post(String name, String body) throws Exception {
    return send(
        request("rotation/" + name)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
        URI.create("http://localhost:%s/actuator/%s".formatted(application.port("server"), path)));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), BodyHandlers.ofString());
  }
}
