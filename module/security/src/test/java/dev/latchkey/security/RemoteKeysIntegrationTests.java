package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.store.Backend;
import dev.latchkey.test.BaoCluster;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Three instances sign in the Transit engine of a real server, with the policy that Latchkey
 * prints. The {@link TokenOracle} checks them after each fault.
 */
class RemoteKeysIntegrationTests {

  private static final String KEY = "transit/keys/latchkey.shop.tokens.ecdsa-p256";

  /** Nothing waits, so the test refreshes all instances before they sign. */
  private static final RotationPolicy POLICY =
      SigningPolicies.destroyingAtOnce(SigningPolicies.onRequest());

  private static final KeysetDefinition LOCAL = Issuer.local("JWT_ES256", POLICY);

  private final BaoCluster cluster = BaoCluster.ofOne();
  private final BaoServer server = cluster.active();
  private final TcpProxy network = TcpProxy.before(server.uri().getPort());
  private final ExecutorService threads = Executors.newFixedThreadPool(3);
  private final List<Backend> backends = Collections.synchronizedList(new ArrayList<>());
  private final List<Issuer> instances = new ArrayList<>();
  private final TokenOracle oracle = new TokenOracle();

  private String token = "";

  @AfterEach
  void stop() {
    threads.shutdownNow();
    backends.forEach(Backend::close);
    network.close();
    cluster.close();
  }

  @Test
  void returnsOnlyValidTokensAndShowsEachFailure() throws Exception {
    server.post("sys/mounts/transit", Map.of("type", "transit"));
    token = server.token(server.policy(ConfiguredPolicies.of("application", environment())));
    Callable<Issuer> start = this::started;
    for (Future<Issuer> each : threads.invokeAll(Collections.nCopies(3, start))) {
      instances.add(each.get());
    }
    allSign();
    Issuer first = instances.get(0);
    long oldest = first.active();

    raceToRotate();
    crashWhileRotating();
    byte[] backup = cluster.snapshot();
    changeTheKeyByHand();
    destroy(oldest);
    loseTheNetwork();
    restore(backup, oldest);
    makeExportableAndFollowTheAdvice();

    instances.forEach(each -> assertThat(each.attention()).isEmpty());
  }

  @Test
  void getsThroughEmergenciesWithoutTheRightToRotate() throws Exception {
    server.post("sys/mounts/transit", Map.of("type", "transit"));
    String rules = ConfiguredPolicies.of("application", environment());
    String name = server.policy(rules);
    String policy = "sys/policies/acl/" + name;
    token = server.token(name);
    instances.add(started());
    String denial = "\npath \"%s/rotate\" { capabilities = [\"deny\"] }".formatted(KEY);
    Emergencies emergencies =
        new Emergencies(
            instances,
            oracle,
            () -> server.post(policy, Map.of("policy", rules + denial)),
            KEY + "/rotate",
            () -> {
              server.post(policy, Map.of("policy", rules));
              awaitActiveKey(active -> !active.compromised());
            });
    int newest = server.get(KEY).at("/data/latest_version").asInt();

    emergencies.loseTheActiveKey(
        key -> {
          server.post(KEY + "/config", Map.of("min_decryption_version", newest));
          awaitActiveKey(active -> active.id() != key);
        });
    emergencies.compromiseTheActiveKey();
    emergencies.compromiseAllKeys(false);
  }

  /** Vault's clock has whole seconds, so a promotion can take a second to become due. */
  private void awaitActiveKey(Predicate<KeyMetadata> expected) {
    Issuer first = instances.get(0);
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> {
              first.owner.refresh();
              assertThat(first.key(first.active())).as("%s", first.attention()).matches(expected);
            });
  }

  private void raceToRotate() throws Exception {
    for (int race = 0; race < 2; race++) {
      List<Callable<Boolean>> rotations =
          instances.stream().<Callable<Boolean>>map(each -> () -> rotates(each)).toList();
      int won = 0;
      for (Future<Boolean> each : threads.invokeAll(rotations)) {
        won += each.get() ? 1 : 0;
      }
      assertThat(won).isPositive();
      allSign();
    }
  }

  private static boolean rotates(Issuer instance) {
    try {
      instance.perform(KeyAction.ROTATE, null, true);
      return true;
    } catch (WriteConflictException | StoreUnavailableException ex) {
      return false;
    }
  }

  private void crashWhileRotating() throws Exception {
    Issuer crashing = instances.get(2);
    crashing.beforeWrite =
        () -> {
          throw new Issuer.Crash();
        };
    assertThatThrownBy(() -> rotates(crashing)).isInstanceOf(Issuer.Crash.class);
    instances.set(2, started());
    allSign();
    assertThat(instances.get(0).status().signing().unused()).isNotEmpty();
  }

  private void changeTheKeyByHand() throws Exception {
    int newest = server.post(KEY + "/rotate", Map.of()).at("/data/latest_version").asInt();
    assertThat(oracle.check(instances)).as("after a rotation by hand").isEqualTo(3);

    server.post(KEY + "/config", Map.of("min_decryption_version", newest));
    assertThat(oracle.check(instances)).isZero();
    assertThat(instances.get(0).attention().toString())
        .contains("minimum version of the Transit key", "was raised to " + newest)
        .doesNotContain("unavailable");
    allSign();
  }

  private void destroy(long key) throws Exception {
    Issuer first = instances.get(0);
    oracle.revoke(key);
    first.perform(KeyAction.SCHEDULE_DESTROY, key, true);
    completeDestruction(key);
  }

  private void completeDestruction(long key) throws Exception {
    Issuer first = instances.get(0);
    first.perform(KeyAction.DESTROY, key, false);
    assertThat(first.key(key).destruction().receipt()).isNull();
    assertThat(first.commands()).last().asString().contains(KEY + "/trim");
    first.commands().forEach(this::run);
    first.perform(KeyAction.DESTROY, key, false);
    assertThat(first.key(key).destruction().receipt().evidence())
        .anyMatch(line -> line.contains("trimmed; no version before"))
        .anyMatch(line -> line.contains("is not exportable"));
    allSign();
  }

  private void loseTheNetwork() throws Exception {
    network.down();
    assertThat(oracle.check(instances)).isZero();
    network.up();
    allSign();
  }

  /** Afterwards, the versions of the newest keys belong to other keys. */
  private void restore(byte[] backup, long destroyed) throws Exception {
    int newest = server.get(KEY).at("/data/latest_version").asInt();
    cluster.restore(backup);
    while (server.get(KEY).at("/data/latest_version").asInt() < newest) {
      server.post(KEY + "/rotate", Map.of());
    }
    assertThat(oracle.check(instances)).isZero();
    assertThat(instances.get(0).attention().toString()).contains("does not verify");

    instances.get(0).perform(KeyAction.RESTORE, null, false);
    allSign();
    completeDestruction(destroyed);
  }

  private void makeExportableAndFollowTheAdvice() throws Exception {
    assertThat(
            server
                .exchange(token, "POST", KEY + "/config", Map.of("exportable", true))
                .statusCode())
        .isEqualTo(403);
    server.post(KEY + "/config", Map.of("exportable", true));
    Issuer first = instances.get(0);
    first.owner.refresh();
    assertThat(first.attention()).singleElement().asString().contains("is exportable");

    deploy(LOCAL);
    rotate();
    rotate();
    server.post(KEY + "/config", Map.of("deletion_allowed", true));
    server.delete(KEY);
    deploy(LOCAL.creatingKeysInKms());
    rotate();
    allSign();
    assertThat(instances.get(0).location(instances.get(0).active())).startsWith("transit/");
  }

  private void deploy(KeysetDefinition definition) throws Exception {
    for (int i = 0; i < instances.size(); i++) {
      instances.set(i, started(definition));
      assertThat(oracle.check(instances)).isEqualTo(3);
    }
  }

  private void rotate() throws Exception {
    instances.get(0).perform(KeyAction.ROTATE, null, true);
    instances.forEach(each -> each.owner.refresh());
    assertThat(oracle.check(instances)).isEqualTo(3);
  }

  private void allSign() throws Exception {
    await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              instances.forEach(each -> each.owner.refresh());
              assertThat(instances.stream().map(each -> each.status().generation()).distinct())
                  .hasSize(1);
              assertThat(instances)
                  .allSatisfy(
                      each -> {
                        assertThat(each.status().problem()).isNull();
                        assertThat(each.status().signing().failing()).isFalse();
                      });
            });
    assertThat(oracle.check(instances)).isEqualTo(3);
  }

  /** Runs {@code vault write PATH NAME=VALUE...}. */
  private void run(String command) {
    List<String> words = List.of(command.split(" "));
    Map<String, String> body = new HashMap<>();
    for (String each : words.subList(3, words.size())) {
      body.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
    }
    server.post(words.get(2), body);
  }

  private Issuer started() {
    return started(LOCAL.creatingKeysInKms());
  }

  private Issuer started(KeysetDefinition definition) {
    Backend backend = Backend.create(environment());
    backends.add(backend);
    Issuer issuer =
        new Issuer(definition, backend.keysets(), backend.keyEncryptionKeys(), Clock.systemUTC())
            .opened();
    backend.startupIsOver();
    return issuer;
  }

  private StandardEnvironment environment() {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "test",
                Map.of(
                    "spring.application.name", "shop",
                    "latchkey.owner", "shop",
                    "latchkey.vault.uri", "http://127.0.0.1:" + network.port(),
                    "latchkey.vault.token", token,
                    "latchkey.vault.read-timeout", "30s",
                    "latchkey.keysets.tokens.template", "JWT_ES256",
                    "latchkey.keysets.tokens.private-keys", "kms")));
    return environment;
  }
}
