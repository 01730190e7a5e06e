package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.SecretDescriptor;
import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.actuate.internal.SecretMetrics;
import dev.latchkey.certificates.CertificateEvent;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.SecretEvent;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("slow")
class EndpointPageTests {

  private static final Page PAGE = Page.of("docs/reference/endpoint.md");

  private static final Page METERS = Page.of("docs/reference/meters.md");

  @AfterAll
  static void stop() {
    EndpointRequestor.stop();
  }

  @Test
  void showsTheFieldsOfTheOverview() {
    JsonNode shown = json(PAGE.snippets("json").findFirst().orElseThrow().text());
    assertThat(shown.propertyNames()).containsExactlyElementsOf(fields(RotationDescriptor.class));
    assertThat(shown.at("/lookups/0").propertyNames())
        .containsExactlyElementsOf(fields(RotationDescriptor.Lookup.class));
  }

  private static List<String> fields(Class<?> type) {
    return Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  @Test
  void showsTheFieldsOfAnActualResponse() throws Exception {
    ObjectNode shown =
        (ObjectNode) json(PAGE.snippets("json").skip(1).findFirst().orElseThrow().text());
    shown.remove("kms"); // the in-memory store has no key-encryption key with versions
    JsonNode real = json(EndpointRequestor.send("GET", "operator").body());
    assertThat(real.propertyNames()).containsExactlyElementsOf(shown.propertyNames());
    assertThat(paths(real)).containsAll(paths(shown));
  }

  @Test
  void showsTheFieldsOfASecret() {
    JsonNode shown = json(PAGE.snippets("json").skip(3).findFirst().orElseThrow().text());
    assertThat(
            paths(
                JsonMapper.shared()
                    .valueToTree(SecretDescriptor.of(LeasedSecret.status(Instant.now())))))
        .isEqualTo(paths(shown));
  }

  @Test
  void showsTheFieldsOfACertificate() {
    JsonNode shown = json(PAGE.snippets("json").skip(4).findFirst().orElseThrow().text());
    assertThat(shown.propertyNames())
        .containsExactlyElementsOf(fields(CertificateDescriptor.class));
  }

  @Test
  void postBehindSpringSecurityRequiresTheConfiguration() throws Exception {
    assertThat(EndpointRequestor.send("POST", "operator").statusCode()).isIn(401, 403);
    assertThat(EndpointRequestor.send("POST", "operator", ActuatorSecurity.class).statusCode())
        .isEqualTo(200);
    assertThat(EndpointRequestor.send("POST", "unknown", ActuatorSecurity.class).statusCode())
        .isEqualTo(401);
  }

  @Test
  void browserPageRequiresTheSameRightAsJson() throws Exception {
    assertThat(EndpointRequestor.page("operator", ActuatorSecurity.class).body())
        .contains("<h3>orders</h3>");
    HttpResponse<String> refused = EndpointRequestor.page("unknown", ActuatorSecurity.class);
    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.body()).doesNotContain("orders");
  }

  @Test
  void asksForCredentialsBesideAFormLogin() throws Exception {
    HttpResponse<String> refused =
        EndpointRequestor.page("unknown", ActuatorSecurity.class, FormLogin.class);

    assertThat(refused.statusCode()).isEqualTo(401);
    assertThat(refused.headers().allValues("WWW-Authenticate")).isNotEmpty();
  }

  @Test
  void postNeedsNoLoginOnTheMachineOfADeveloper() throws Exception {
    assertThat(
            EndpointRequestor.send("POST", "unknown", OpenRotation.class, FormLogin.class)
                .statusCode())
        .isEqualTo(200);
  }

  static class FormLogin {

    @Bean
    SecurityFilterChain application(HttpSecurity http) {
      return http.authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
          .formLogin(Customizer.withDefaults())
          .build();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ActuatorSecurity", "OpenRotation"})
  void pageShowsTheTestedSecurityConfiguration(String name) throws IOException {
    String source = Files.readString(Path.of("src/test/java/dev/latchkey/docs", name + ".java"));

    assertThat(PAGE.text()).contains(source.substring(source.indexOf("@Configuration")));
  }

  @Test
  void listsEveryMeterAndItsTags() {
    RotationStatus rotation = mock();
    given(rotation.keysets()).willReturn(Map.of("orders", mock(KeysetStatus.class)));
    MeterRegistry meters = new SimpleMeterRegistry();
    new RotationMetrics(rotation, Clock.systemUTC()).bindTo(meters);
    new SecretMetrics(LeasedSecret.read("payments", Instant.now()), Clock.systemUTC())
        .bindTo(meters);

    assertThat(meters.getMeters())
        .map(Meter::getId)
        .anyMatch(meter -> meter.getName().equals("latchkey.keys"))
        .anyMatch(meter -> meter.getName().equals("latchkey.secret.lease"))
        .allSatisfy(
            meter -> {
              assertThat(METERS.text()).contains("`" + meter.getName() + "`");
              assertThat(meter.getTags())
                  .isNotEmpty()
                  .allSatisfy(tag -> assertThat(METERS.text()).contains("`" + tag.getKey() + "`"));
            });
  }

  @ParameterizedTest
  @ValueSource(classes = {RotationEvent.class, SecretEvent.class, CertificateEvent.class})
  void linksTheSourceThatDescribesEachEvent(Class<?> events) {
    String link =
        METERS
            .links()
            .filter(each -> each.endsWith("/" + events.getSimpleName() + ".java"))
            .findFirst()
            .orElseThrow();
    String source = Page.of("docs/reference/" + link).text();

    assertThat(events.getPermittedSubclasses())
        .isNotEmpty()
        .allSatisfy(each -> assertThat(source).contains("*/\n  record " + each.getSimpleName()));
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  private static Set<String> paths(JsonNode node) {
    Set<String> paths = new TreeSet<>();
    collect("", node, paths);
    return paths;
  }

  private static void collect(String path, JsonNode node, Set<String> paths) {
    paths.add(path);
    node.properties().forEach(each -> collect(path + "." + each.getKey(), each.getValue(), paths));
    if (node.isArray()) {
      node.forEach(each -> collect(path + "[]", each, paths));
    }
  }
}
