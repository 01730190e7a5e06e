package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two instances of Spring's authorization server share a keyset in Vault that rotates after every
 * hundred tokens, and Spring's resource server knows them by their JWK set. {@code
 * -Dlatchkey.tokens.rotations=100} lets them run longer.
 */
class AuthorizationServerIntegrationTests {

  private static final int ROTATIONS = Integer.getInteger("latchkey.tokens.rotations", 2);
  private static final int TOKENS = 100;
  private static final int RESTART_AFTER = Math.max(1, ROTATIONS / 10);

  private final TokenClient client = new TokenClient();
  private final Queue<String> refused = new ConcurrentLinkedQueue<>();
  private final AtomicInteger accepted = new AtomicInteger();

  @Test
  void resourceServerAcceptsEveryTokenUntilItsKeyIsCompromised() throws Exception {
    try (BaoServer vault = BaoServer.start()) {
      vault.post("sys/mounts/transit", Map.of("type", "transit"));
      try (Instance one = new Instance(vault);
          Instance two = new Instance(vault);
          TcpProxy both = TcpProxy.before(one.port, two.port);
          ConfigurableApplicationContext resources = resourceServer(both.port())) {
        int port = port(resources);
        issueWhileKeysRotateAndInstancesRestart(List.of(one, two), port);
        assertThat(refused).isEmpty();
        assertThat(accepted).hasValueGreaterThanOrEqualTo(ROTATIONS * TOKENS);
        System.out.printf("%d tokens accepted, %d refused%n", accepted.get(), refused.size());

        publishesWhatSigns(one);
        refusesTokensOfACompromisedKey(one);
      }
    }
  }

  private void issueWhileKeysRotateAndInstancesRestart(List<Instance> servers, int resources)
      throws Exception {
    AtomicBoolean ended = new AtomicBoolean();
    ExecutorService clients = Executors.newFixedThreadPool(servers.size());
    try {
      List<Future<?>> running = new ArrayList<>();
      for (Instance server : servers) {
        running.add(clients.submit(() -> issue(server, resources, ended)));
      }
      for (int rotation = 1; rotation <= ROTATIONS; rotation++) {
        await(() -> servers.get(0).generation() == servers.get(1).generation());
        servers.get(rotation % 2).perform(KeyAction.ROTATE);
        if (rotation % RESTART_AFTER == 0) {
          servers.get(rotation / RESTART_AFTER % 2).restart();
        }
        int tokens = rotation * TOKENS;
        await(() -> accepted.get() >= tokens || running.stream().anyMatch(Future::isDone));
      }
      ended.set(true);
      for (Future<?> each : running) {
        each.get();
      }
    } finally {
      clients.shutdownNow();
    }
  }

  /** Presents each new token, and one that was issued before. */
  private @Nullable Void issue(Instance server, int resources, AtomicBoolean ended)
      throws Exception {
    List<String> issued = new ArrayList<>();
    while (!ended.get()) {
      List<String> tokens = server.use(() -> client.tokens(server.port));
      issued.addAll(tokens);
      for (String token : tokens) {
        present(token, resources);
      }
      present(issued.get(ThreadLocalRandom.current().nextInt(issued.size())), resources);
    }
    return null;
  }

  private void present(String token, int resources) throws Exception {
    int status = client.get(resources, "/", "Authorization", "Bearer " + token).statusCode();
    if (status == 200) {
      accepted.incrementAndGet();
    } else {
      refused.add(status + " " + token);
    }
  }

  private void publishesWhatSigns(Instance server) throws Exception {
    JsonNode metadata = json(server, "/.well-known/openid-configuration");
    assertThat(metadata.path("id_token_signing_alg_values_supported").valueStream())
        .extracting(JsonNode::stringValue)
        .containsExactly("ES256");
    assertThat(metadata.path("issuer").stringValue()).isEqualTo("https://issuer.example.org");
    JsonNode keys = json(server, "/oauth2/jwks").path("keys");
    assertThat(keys).hasSize(server.keys());
    assertThat(keys)
        .allSatisfy(
            key ->
                assertThat(key.propertyNames())
                    .doesNotContain("d", "p", "q", "dp", "dq", "qi", "oth", "k"));
  }

  private JsonNode json(Instance server, String path) throws Exception {
    return JsonMapper.shared()
        .readTree(client.get(server.port, path, "Accept", "application/json").body());
  }

  private void refusesTokensOfACompromisedKey(Instance server) throws Exception {
    Cache published = new ConcurrentMapCache("jwks");
    JwtDecoder decoder =
        NimbusJwtDecoder.withJwkSetUri("http://localhost:%d/oauth2/jwks".formatted(server.port))
            .jwsAlgorithm(SignatureAlgorithm.ES256)
            .cache(published)
            .build();
    JwtDecoder own = server.context.getBean(JwtDecoder.class);
    String token = client.tokens(server.port).get(0);
    assertThat(decoder.decode(token)).isNotNull();
    assertThat(own.decode(token)).isNotNull();

    server.perform(KeyAction.COMPROMISE);

    assertThatExceptionOfType(BadJwtException.class).isThrownBy(() -> own.decode(token));
    assertThat(decoder.decode(token)).as("known from its cache").isNotNull();
    published.clear(); // as if it had expired
    assertThatExceptionOfType(BadJwtException.class).isThrownBy(() -> decoder.decode(token));
    assertThat(decoder.decode(client.tokens(server.port).get(0))).isNotNull();
  }

  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private static ConfigurableApplicationContext resourceServer(int issuer) {
    return new SpringApplicationBuilder(ResourceServer.class)
        .properties(
            "server.port=0",
            "latchkey.enabled=false",
            "spring.security.oauth2.resourceserver.jwt.jwk-set-uri=http://localhost:%d/oauth2/jwks"
                .formatted(issuer),
            "spring.security.oauth2.resourceserver.jwt.jws-algorithms=ES256")
        .run();
  }

  private static int port(ConfigurableApplicationContext context) {
    return Integer.parseInt(context.getEnvironment().getRequiredProperty("local.server.port"));
  }

  @RestController
  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class ResourceServer {

    @GetMapping("/")
    String accepted() {
      return "accepted";
    }
  }

  /** An authorization server that can be restarted between two uses. */
  private static final class Instance implements AutoCloseable {

    private final ReadWriteLock lock = new ReentrantReadWriteLock(true);
    private final BaoServer vault;
    private final int port = BaoServer.freePort();
    private ConfigurableApplicationContext context;

    Instance(BaoServer vault) {
      this.vault = vault;
      this.context = start();
    }

    private ConfigurableApplicationContext start() {
      return new SpringApplicationBuilder(AuthorizationServer.class)
          .properties(
              "server.port=" + port,
              "spring.application.name=issuer",
              "latchkey.owner=issuer",
              "latchkey.vault.uri=" + vault.uri(),
              "latchkey.vault.token=" + vault.rootToken(),
              "latchkey.refresh.interval=200ms",
              "latchkey.keysets.tokens.template=JWT_ES256",
              "latchkey.security.jwt.keyset=tokens")
          .run();
    }

    void restart() {
      lock.writeLock().lock();
      try {
        context.close();
        context = start();
      } finally {
        lock.writeLock().unlock();
      }
    }

    <T> T use(Callable<T> task) throws Exception {
      lock.readLock().lock();
      try {
        return task.call();
      } finally {
        lock.readLock().unlock();
      }
    }

    void perform(KeyAction action) {
      context
          .getBean(RotationService.class)
          .find("tokens")
          .orElseThrow()
          .perform(action, null, true, "unknown");
    }

    long generation() {
      return context.getBean(KeysetRegistry.class).snapshot("tokens").generation();
    }

    int keys() {
      return context.getBean(KeysetRegistry.class).snapshot("tokens").metadata().keys().size();
    }

    @Override
    public void close() {
      context.close();
    }
  }
}
