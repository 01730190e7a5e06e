package dev.latchkey.autoconfigure.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.RotationEndpointWebExtension;
import dev.latchkey.actuate.internal.text.EndpointAddress;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.internal.EventRelay;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.store.Backend;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Applications on a servlet container, on a reactive server, and on none. */
@Tag("slow")
class WebStackTests {

  private final HttpClient http = HttpClient.newHttpClient();

  @ParameterizedTest
  @CsvSource({"SERVLET, 0", "SERVLET, ''", "REACTIVE, 0", "REACTIVE, ''"})
  @ExtendWith(OutputCaptureExtension.class)
  void printsOnlyAddressesAtWhichTheEndpointAnswers(
      WebApplicationType type, String managementPort, CapturedOutput output) throws Exception {
    try (ConfigurableApplicationContext context =
        run(
            type,
            "--management.server.port=" + managementPort,
            "--management.server.base-path=/manage",
            "--management.endpoints.web.base-path=/ops",
            "--management.endpoints.web.path-mapping.rotation=keys",
            "--server.servlet.context-path=/shop",
            "--spring.mvc.servlet.path=/api",
            "--spring.webflux.base-path=/flux")) {
      String port = context.getEnvironment().getRequiredProperty("local.server.port");
      String shown = output.getAll().replaceFirst("(?s).*  endpoint +(\\S+) \\(.*", "$1");
      URI address = URI.create("http://localhost:" + port).resolve(shown);

      assertThat(http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString()).body())
          .as("the answer of %s", address)
          .contains("AES256_GCM");
      assertThat(EndpointAddress.of(context.getEnvironment())).isEqualTo(address.toString());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void rotatesWhenTheEndpointIsCalledOverHttp(WebApplicationType type) throws Exception {
    try (ConfigurableApplicationContext context = run(type)) {
      Aead aead = context.getBean(Application.class).aead;
      byte[] ciphertext = aead.encrypt(new byte[] {1}, null);

      assertThat(post(context, "orders", "{\"action\":\"rotate\"}").statusCode()).isEqualTo(200);
      HttpResponse<String> refused =
          post(context, "orders", "{\"action\":\"disable\",\"key\":\"1\"}");
      assertThat(refused.statusCode()).isEqualTo(409);
      assertThat(refused.body()).contains("there is no key 1");
      assertThat(post(context, "order", "{\"action\":\"rotate\"}").statusCode()).isEqualTo(404);
      assertThat(aead.decrypt(ciphertext, null)).containsExactly(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SERVLET, management.endpoint.rotation.enabled=true, true",
    "REACTIVE, management.endpoint.rotation.enabled=true, true",
    "SERVLET, management.endpoints.enabled-by-default=true, false"
  })
  void refusesActionsThatOnlyAGeneralSettingAllows(
      WebApplicationType type, String setting, boolean conflicts) throws Exception {
    try (ConfigurableApplicationContext context =
        run(
            type,
            "--management.endpoint.rotation.access=",
            "--management.endpoints.web.exposure.include=rotation,loggers",
            "--" + setting)) {
      HttpResponse<String> refused = post(context, "orders", "{\"action\":\"compromise\"}");

      assertThat(refused.statusCode()).isEqualTo(405);
      assertThat(refused.body()).contains("set management.endpoint.rotation.access=unrestricted");
      assertThat(refused.body().contains("remove management.endpoint.rotation.enabled"))
          .isEqualTo(conflicts);
      assertThat(get(context, "/actuator/rotation/orders").body()).contains("\"generation\":1");
      assertThat(context.getBean(WebEndpointsSupplier.class).getEndpoints())
          .as("the endpoints with a route that writes")
          .filteredOn(
              it -> it.getOperations().stream().anyMatch(op -> op.getType() != OperationType.READ))
          .map(it -> it.getEndpointId().toString())
          .containsExactly("loggers");
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void returnsTextWhenPoliciesAreRequested(WebApplicationType type) throws Exception {
    try (ConfigurableApplicationContext context = run(type, "--policies=fake")) {
      HttpResponse<String> policy = get(context, "/actuator/rotation/policies/operator");

      assertThat(policy.statusCode()).isEqualTo(200);
      assertThat(policy.body()).isEqualTo("path \"x\" {}\n");
      assertThat(policy.headers().firstValue("Content-Type").orElseThrow())
          .startsWith("text/plain");
      HttpResponse<String> unknown = get(context, "/actuator/rotation/policies/unknown");
      assertThat(unknown.statusCode()).isEqualTo(404);
      assertThat(unknown.body()).isEqualTo("There are these policies: policies/operator.\n");
    }
    try (ConfigurableApplicationContext context = run(type)) {
      assertThat(get(context, "/actuator/rotation/policies/operator").statusCode())
          .as("without Vault")
          .isEqualTo(404);
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void namesThePropertiesThatAllowActionsWhenAccessIsLimited(WebApplicationType type)
      throws Exception {
    try (ConfigurableApplicationContext context =
        run(type, "--management.endpoints.access.max-permitted=read-only")) {
      HttpResponse<String> refused = post(context, "orders", "{\"action\":\"rotate\"}");

      assertThat(refused.statusCode()).isEqualTo(405);
      assertThat(refused.headers().firstValue("Allow")).contains("GET");
      assertThat(refused.body())
          .contains("management.endpoint.rotation.access=unrestricted")
          .contains("management.endpoints.access.max-permitted=unrestricted");
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void returnsAPageToBrowsersAndJsonToOthers(WebApplicationType type) throws Exception {
    try (ConfigurableApplicationContext context = run(type)) {
      for (String browser :
          List.of("text/html", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8")) {
        HttpResponse<String> page = get(context, "/actuator/rotation", "Accept", browser);
        assertThat(type(page)).isEqualToIgnoringCase("text/html;charset=UTF-8");
        assertThat(page.body()).startsWith("<!DOCTYPE html>").contains("<h3>orders</h3>");
      }
      String versioned = "application/vnd.spring-boot.actuator.v3+json";
      assertThat(type(get(context, "/actuator/rotation"))).isEqualTo(versioned);
      assertThat(type(get(context, "/actuator/rotation", "Accept", "*/*"))).isEqualTo(versioned);
      HttpResponse<String> json =
          get(context, "/actuator/rotation", "Accept", "application/json, text/plain, */*");
      assertThat(type(json)).contains("json");
      assertThat(json.body()).startsWith("{\"status\":\"ok\"");
    }
  }

  private static String type(HttpResponse<String> response) {
    return response.headers().firstValue("Content-Type").orElseThrow();
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void refreshesAndSharesUsageWhenARequestOutlivesTheShutdown(WebApplicationType type)
      throws Exception {
    ConfigurableApplicationContext context = run(type, "--drain=slow");
    Drain drain = context.getBean(Drain.class);
    RotationService rotation = context.getBean(RotationService.class);
    KeysetStore keysets = context.getBean(Backend.class).keysets();
    String uri = "http://localhost:" + context.getEnvironment().getProperty("local.server.port");
    CompletableFuture<HttpResponse<String>> answer =
        http.sendAsync(
            HttpRequest.newBuilder(URI.create(uri + "/slow")).build(), BodyHandlers.ofString());
    drain.asked.await();

    context.close();

    assertThat(answer.get().body())
        .as("refreshes continue, and events are published")
        .isEqualTo("true true");
    long active = rotation.keyset("orders").orElseThrow().metadata().active().id();
    assertThat(
            UsageTotals.nextTo(keysets)
                .add(new KeysetId("application", "orders"), Map.of(), Set.of(), false))
        .hasValue(Map.of(active, 1L));
  }

  @Test
  void startsWhenThereIsNoWebLayer() throws Exception {
    try (ConfigurableApplicationContext context = run(WebApplicationType.NONE)) {
      Aead aead = context.getBean(Application.class).aead;

      assertThat(aead.decrypt(aead.encrypt(new byte[] {1}, null), null)).containsExactly(1);
    }
  }

  private static ConfigurableApplicationContext run(WebApplicationType type, String... more) {
    return new SpringApplicationBuilder(Application.class)
        .web(type)
        .properties(
            "server.port=0",
            "latchkey.store.type=memory",
            "latchkey.keysets.orders.template=AES256_GCM",
            "management.endpoints.web.exposure.include=rotation",
            "management.endpoint.rotation.access=unrestricted")
        .run(more);
  }

  private HttpResponse<String> get(
      ConfigurableApplicationContext context, String path, String... headers) throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://localhost:%s%s".formatted(port, path)));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.send(request.build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> post(
      ConfigurableApplicationContext context, String keyset, String body) throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    return http.send(
        HttpRequest.newBuilder(
                URI.create("http://localhost:%s/actuator/rotation/%s".formatted(port, keyset)))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Drain.class)
  static class Application {

    @RotatingKey("orders")
    Aead aead;

    @Bean
    @ConditionalOnProperty("policies")
    static BeanPostProcessor withPolicies(ObjectProvider<RotationEndpoint> endpoint) {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          return bean instanceof RotationEndpointWebExtension
              ? new RotationEndpointWebExtension(
                  endpoint.getObject(),
                  () -> Map.of("operator", "path \"x\" {}\n"),
                  Clock.systemUTC())
              : bean;
        }
      };
    }
  }

  /** Answers a request only after what stops before the web server has stopped. */
  @RestController
  @ConditionalOnProperty("drain")
  static class Drain implements SmartLifecycle {

    private final Aead aead;
    private final RefreshLifecycle refreshes;
    private final EventRelay events;
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    Drain(@RotatingKey("orders") Aead aead, RefreshLifecycle refreshes, EventRelay events) {
      this.aead = aead;
      this.refreshes = refreshes;
      this.events = events;
    }

    @GetMapping("/slow")
    String slow() throws Exception {
      asked.countDown();
      stopped.await();
      aead.encrypt(new byte[] {1}, null);
      return refreshes.isRunning() + " " + events.isRunning();
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
      stopped.countDown();
    }

    @Override
    public boolean isRunning() {
      return stopped.getCount() > 0;
    }

    @Override
    public int getPhase() {
      return WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 1;
    }
  }
}
