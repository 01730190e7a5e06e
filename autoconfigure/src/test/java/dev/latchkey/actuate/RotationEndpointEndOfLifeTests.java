package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.store.Backend;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedKms;
import dev.latchkey.test.internal.TestKeysets;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests for the destruction of keys over HTTP. */
@Tag("slow")
class RotationEndpointEndOfLifeTests {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final JsonMapper json = new JsonMapper();
  private ConfigurableApplicationContext application;
  private String user = "alice";

  @BeforeEach
  void start() {
    application =
        SpringApplication.run(
            Application.class,
            "--latchkey.store.type=memory",
            "--latchkey.keysets.orders.template=AES256_GCM",
            "--latchkey.rotation.max-clock-difference=36500d", // the store has a clock of its own
            "--management.endpoints.web.exposure.include=*",
            "--management.endpoint.rotation.access=unrestricted",
            "--server.port=0",
            "--spring.main.banner-mode=off");
  }

  @AfterEach
  void stop() {
    application.close();
  }

  @Test
  void refusesActionWithAllowedTimeWhenItIsTooEarly() throws Exception {
    String key = firstKey();
    assertThat(act("destroy", key, 409).at("/error").asString())
        .isEqualTo("Keyset orders: key %s is ACTIVE, not scheduled for destruction".formatted(key));
    act("rotate", null, 200);
    assertThat(act("destroy", key, 409).at("/error").asString()).contains("is RETIRED");
    act("schedule-destroy", key, 200);
    JsonNode refusal = act("destroy", key, 409);
    assertThat(refusal.at("/allowedFrom").asString()).isEqualTo("2026-01-08T00:00:00Z");
    assertThat(refusal.at("/error").asString())
        .contains("can be destroyed from 8 Jan 2026 00:00 UTC on");
    assertThat(act("destroy", "7", 409).at("/error").asString()).contains("there is no key 7");
    act("destroy", null, 400);
    assertThat(act("restore", null, 409).at("/error").asString())
        .isEqualTo("Keyset orders: the store holds generation 3, and nothing in memory is newer");
    act("restore", key, 400);
  }

  @Test
  void refusesDestructionWhenKeyIsStillReferenced() throws Exception {
    application
        .getBean(RotationService.class)
        .addReferences("orders", TestKeysets.counted((keyset, key) -> 3));
    String key = firstKey();
    act("rotate", null, 200);
    assertThat(act("schedule-destroy", key, 409).at("/error").asString())
        .isEqualTo("Keyset orders: 3 references are still encrypted with key " + key);
  }

  @Test
  void showsAKeysetOfANewerFormatAsFrozen() {
    RotationService rotation = application.getBean(RotationService.class);
    KeysetId orders = rotation.keyset("orders").orElseThrow().id();
    KeysetStore store = application.getBean(Backend.class).keysets();
    byte[] document = Base64.getDecoder().decode(store.load(orders).orElseThrow().content());
    document[8] = 4; // the format
    store.save(orders, Base64.getEncoder().encodeToString(document), 1);

    rotation.refresh();

    assertThat(application.getBean(RotationEndpoint.class).rotation().attention())
        .singleElement()
        .asString()
        .contains("Keyset orders", "has format 4", "Upgrade Latchkey", "DO NOT RESTART");
    JsonNode health =
        json.valueToTree(application.getBean(RotationHealthIndicator.class).health().getDetails());
    assertThat(health.at("/orders/frozen").asBoolean()).isTrue();
    assertThat(health.at("/orders/problem").asString()).contains("Upgrade Latchkey");
  }

  @Test
  void forgetsDataWithTheRequestThatARefusalShows() throws Exception {
    String name = "rows of \"Card\".number";
    new ReferenceNames(application.getBean(Backend.class).keysets())
        .change(
            application.getBean(RotationService.class).keyset("orders").orElseThrow().id(),
            true,
            names -> names.registering(Map.of(name, ReferenceNames.Kind.REENCRYPTED)));
    String key = firstKey();
    act("rotate", null, 200);
    String fix = act("schedule-destroy", key, 409).at("/fix").asString();
    assertThat(application.getBean(RotationEndpoint.class).rotation().attention())
        .singleElement()
        .asString()
        .contains(name);
    assertThat(act("forget", null, 409).at("/error").asString()).contains("requires \"data\"");
    send("POST", "{\"action\": \"rotate\", \"data\": \"rows\"}", 400);

    send("POST", fix.substring(fix.indexOf('{'), fix.indexOf('}') + 1), 200);

    act("schedule-destroy", key, 200);
    assertThat(application.getBean(RotationEndpoint.class).rotation().attention()).isEmpty();
  }

  @Test
  void returnsOperatorCommandsAndThenReceipt() throws Exception {
    String key = firstKey();
    act("rotate", null, 200);
    act("schedule-destroy", key, 200);
    application.getBean(MutableClock.class).advance(Duration.ofDays(7));

    JsonNode begun = act("destroy", key, 202);
    assertThat(begun.at("/keyset/keys/0/state").asString()).isEqualTo("DESTROYED");
    JsonNode open = send("GET", null, 200).at("/keys/0/destruction");
    assertThat(open).isEqualTo(begun.at("/keyset/keys/0/destruction"));
    assertThat(open.at("/waitsFor/commands/0").asString()).isEqualTo("vault write -f there");
    assertThat(open.at("/waitsFor/reason").asString()).isEqualTo("The rest is not done");
    assertThat(open.at("/by").asString()).isEqualTo("alice");
    assertThat(open.has("receipt")).isFalse();

    application.getBean(Erasure.class).done = true;
    user = "bob";
    JsonNode destroyed = act("destroy", key, 200).at("/keyset/keys/0/destruction");
    assertThat(destroyed.has("waitsFor")).isFalse();
    assertThat(destroyed.at("/by").asString()).as("who requested it first").isEqualTo("alice");
    assertThat(destroyed.at("/receipt/verifiedAt").asString()).isEqualTo("2026-01-08T00:00:00Z");
    assertThat(destroyed.at("/receipt/evidence/1").asString()).isEqualTo("It is gone.");
    assertThat(destroyed.at("/receipt/beyondReach/0").asString()).isEqualTo("backups");
    assertThat(application.getBean(Listener.class).events)
        .filteredOn(RotationEvent.KeyDestroyed.class::isInstance)
        .hasSize(1);
    assertThat(act("destroy", key, 409).at("/error").asString()).contains("was destroyed");
  }

  @Test
  void returnsOperatorCommandsAfterACompromise() throws Exception {
    JsonNode commands = act("compromise", null, 200).at("/keyset/commands");

    assertThat(commands.values()).extracting(JsonNode::asString).containsExactly("first", "second");
    assertThat(send("GET", null, 200).at("/commands")).isEqualTo(commands);
    application.getBean(Erasure.class).done = true;
    application.getBean(RotationService.class).refresh();
    assertThat(send("GET", null, 200).has("commands")).isFalse();
  }

  @Test
  void showsAndRenewsTheKeyEncryptionKey() throws Exception {
    assertThat(send("GET", null, 200).at("/kms"))
        .isEqualTo(
            json.readTree("{\"type\":\"transit\",\"key\":\"transit/orders\",\"version\":\"1\"}"));
    application.getBean(Erasure.class).useVersion("2");

    assertThat(act("rewrap", null, 200).at("/keyset/kms"))
        .isEqualTo(
            json.readTree(
                "{\"type\":\"transit\",\"key\":\"transit/orders\",\"version\":\"2\",\"current\":true}"));
    act("rewrap", firstKey(), 400);
    assertThat(application.getBean(Listener.class).events)
        .hasAtLeastOneElementOfType(RotationEvent.KeysetRewrapped.class);
    assertThat(
            application
                .getBean(MeterRegistry.class)
                .get("latchkey.rewraps")
                .functionCounter()
                .count())
        .isEqualTo(1);
  }

  private String firstKey() throws Exception {
    return send("GET", null, 200).at("/keys/0/id").asString();
  }

  private JsonNode act(String action, String key, int status) throws Exception {
    String named = key == null ? "" : ",\"key\":\"%s\"".formatted(key);
    return send("POST", "{\"action\":\"%s\"%s}".formatted(action, named), status);
  }

  private JsonNode send(String method, String body, int status) throws Exception {
    var server = ((WebServerApplicationContext) application).getWebServer();
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(
                        URI.create(
                            "http://localhost:%d/actuator/rotation/orders"
                                .formatted(server.getPort())))
                    .header("Content-Type", "application/json")
                    .header("X-User", user)
                    .method(
                        method,
                        body == null
                            ? HttpRequest.BodyPublishers.noBody()
                            : HttpRequest.BodyPublishers.ofString(body))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return json.readTree(response.body());
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {

    @Bean
    MutableClock storeClock() {
      return new MutableClock(START);
    }

    @Bean
    Erasure erasure() {
      return new Erasure();
    }

    /** Simulates an authenticated user. */
    @Bean
    Filter users() {
      return (request, response, chain) ->
          chain.doFilter(
              new HttpServletRequestWrapper((HttpServletRequest) request) {
                @Override
                public Principal getUserPrincipal() {
                  return () -> getHeader("X-User");
                }
              },
              response);
    }

    @Bean
    Listener listener() {
      return new Listener();
    }

    @Bean
    Backend backend(MutableClock storeClock, Erasure erasure) {
      return new Backend(
          "memory", false, new MemoryKeysetStore(storeClock), erasure, new MemorySecretSource());
    }
  }

  static class Listener {

    private final List<RotationEvent> events = new CopyOnWriteArrayList<>();

    @EventListener
    void on(RotationEvent event) {
      events.add(event);
    }
  }

  /** Requires an operator. */
  static class Erasure extends ScriptedKms {

    private volatile boolean done;

    Erasure() {
      useVersion("1");
    }

    private void useVersion(String version) {
      reportVersion(new KekVersion("transit", "transit/orders", version));
    }

    @Override
    public Closing closing(KeysetId keyset, Instant before, byte[] wrapped) {
      return new Closing(false, done ? List.of() : List.of("first", "second"));
    }

    @Override
    public Erased end(KeysetId keyset, String retained, boolean onTrust) {
      if (!done) {
        throw new OperatorNeededException("The rest is not done", List.of("vault write -f there"));
      }
      return new Erased(List.of("It is gone."), List.of("backups"));
    }
  }
}
