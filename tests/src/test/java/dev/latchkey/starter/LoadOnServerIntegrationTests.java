package dev.latchkey.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.RecordingProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Measures the load on a server, and how soon every instance knows a rotation. */
@ExtendWith(OutputCaptureExtension.class)
class LoadOnServerIntegrationTests {

  /** The last of them has a public half. */
  private static final int KEYSETS = 10;

  private static final Predicate<String> POLL =
      request -> request.contains("/detailed-metadata/") || request.endsWith("/.changes");

  private final BaoServer server = BaoServer.shared();
  private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
  private String kv;
  private String transit;

  @BeforeEach
  void mountEngines() {
    kv = server.mountKv(2);
    transit = server.mountTransit();
  }

  @AfterEach
  void stop() {
    instances.forEach(ConfigurableApplicationContext::close);
  }

  @Test
  @Tag("openbao")
  void receivesAtMostAHundredRequestsAnHourWhileNothingChanges() {
    try (RecordingProxy proxy = RecordingProxy.before(server)) {
      Map<String, Long> requests = requestsInAnHour(proxy);

      assertThat(requests)
          .containsEntry("GET /v1/KV/detailed-metadata/latchkey/shop?list=true", 60L)
          .containsEntry("GET /v1/sys/leader", 6L)
          .doesNotContainKey("GET /v1/KV/data/latchkey/shop/KEYSET.usage");
      assertThat(sum(requests)).isLessThanOrEqualTo(100);
    }
  }

  /** Without a list of versions, each change of a keyset is announced by a change mark. */
  @Test
  void receivesAtMostTwoHundredRequestsAnHourWhenItIsHashiCorpVault() {
    try (RecordingProxy proxy = RecordingProxy.before(server).likeHashiCorpVault()) {
      Map<String, Long> requests = requestsInAnHour(proxy);

      assertThat(requests)
          .containsEntry("GET /v1/KV/data/latchkey/shop/.changes", 60L)
          .containsAnyOf(
              Map.entry("POST /v1/cubbyhole/latchkey", 6L), Map.entry("GET /v1/sys/leader", 6L))
          .containsEntry("GET /v1/KV/data/latchkey/shop/KEYSET", 2L * KEYSETS)
          .containsEntry("GET /v1/KV/data/latchkey/shop/KEYSET.usage", (long) KEYSETS)
          .containsEntry("GET /v1/KV/data/latchkey/shop/KEYSET.public", 6L);
      assertThat(sum(requests)).isLessThanOrEqualTo(200);
    }
  }

  @Test
  @Tag("openbao")
  void receivesOneRequestForEachKeysetWhenTheTokenMayNotListVersions(CapturedOutput output) {
    start(server.uri().toString(), "1h"); // creates the keysets
    try (RecordingProxy proxy = RecordingProxy.before(server)) {
      Map<String, Long> requests = requestsInAnHour(proxy, tokenThatMayNotPoll());

      assertThat(sum(requests)).as("about 640, as the manual says").isBetween(630L, 650L);
      assertThat(requests)
          .containsEntry("GET /v1/KV/data/latchkey/shop/KEYSET", 60L * KEYSETS)
          .containsKey("POST /v1/sys/capabilities-self")
          .doesNotContainKey("GET /v1/KV/detailed-metadata/latchkey/shop?list=true");
      assertThat(output)
          .containsOnlyOnce(missingLine(kv + "/detailed-metadata/latchkey/shop", "list"));
    }
  }

  @Test
  void receivesOneRequestForEachKeysetWhenTheTokenMayNotReadTheChangeMark(CapturedOutput output) {
    try (RecordingProxy proxy = RecordingProxy.before(server).likeHashiCorpVault()) {
      start(proxy.uri().toString(), "1h"); // creates the keysets and the mark
      instances.remove(0).close();

      Map<String, Long> requests = requestsInAnHour(proxy, tokenThatMayNotPoll());

      assertThat(sum(requests)).as("about 640, as the manual says").isBetween(630L, 650L);
      assertThat(requests)
          .containsEntry("GET /v1/KV/data/latchkey/shop/KEYSET", 60L * KEYSETS)
          .containsKey("POST /v1/sys/capabilities-self")
          .doesNotContainKey("GET /v1/KV/data/latchkey/shop/.changes");
      assertThat(output).containsOnlyOnce(missingLine(kv + "/data/latchkey/shop/.changes", "read"));
    }
  }

  private String tokenThatMayNotPoll() {
    String policy =
        """
        path "%s/data/latchkey/shop/k*" { capabilities = ["read", "update"] }
        path "%s/*" { capabilities = ["read", "update"] }
        """
            .formatted(kv, transit);
    return "--latchkey.vault.token=" + server.token(server.policy(policy), "default");
  }

  private static String missingLine(String path, String capability) {
    return "Keysets of shop are polled one by one. To poll them with one request, add this line to"
        + " a policy of the application's token:\n"
        + "  path \"%s\" { capabilities = [\"%s\"] }".formatted(path, capability);
  }

  /** Counts the requests of an instance at rest. */
  private Map<String, Long> requestsInAnHour(RecordingProxy proxy, String... more) {
    int earlier = proxy.requests().size();
    RotationService rotation = start(proxy.uri().toString(), "10d", more);
    await("the uses that are shared in the background after startup")
        .until(() -> countersReadSince(earlier, proxy) == KEYSETS);
    ApplicationTime time = instances.get(instances.size() - 1).getBean(ApplicationTime.class);
    shareUsage(rotation);
    shareUsage(rotation); // reads what was written
    rotation.refresh();
    rotation.refresh();
    int before = proxy.requests().size();
    for (int minute = 0; minute < 60; minute++) {
      time.advance(Duration.ofMinutes(1));
      rotation.refresh();
    }
    shareUsage(rotation);
    Map<String, Long> requests =
        proxy.requests().subList(before, proxy.requests().size()).stream()
            .map(it -> it.replace(kv, "KV").replace(transit, "TRANSIT"))
            .map(it -> it.replaceAll("\\bk\\d+\\b", "KEYSET"))
            .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()));
    System.out.printf("%d requests in an hour: %s%n", sum(requests), requests);
    return requests;
  }

  private static long countersReadSince(int earlier, RecordingProxy proxy) {
    return proxy.requests().stream()
        .skip(earlier)
        .filter(it -> it.matches("GET .*/data/.*\\.usage"))
        .distinct()
        .count();
  }

  private static long sum(Map<String, Long> requests) {
    return requests.values().stream().mapToLong(Long::longValue).sum();
  }

  @Test
  void everyInstanceUsesANewKeyOnePollAfterARotation() {
    List<RotationService> all =
        IntStream.range(0, 4).mapToObj(i -> start(server.uri().toString(), "1h")).toList();
    all.get(0).find("k1").orElseThrow().perform(KeyAction.ROTATE, null, true, "unknown");
    long active = activeKey(all.get(0));
    assertThat(all.subList(1, 4)).noneMatch(it -> activeKey(it) == active);

    all.subList(1, 4).forEach(RotationService::refresh);

    assertThat(all).allMatch(it -> activeKey(it) == active);
  }

  /** {@code PollsTests} shows that the next poll is at most one interval away. */
  @Test
  void usesANewKeyAfterItsNextScheduledPoll() {
    RotationService rotating = start(server.uri().toString(), "1h");
    try (RecordingProxy proxy = RecordingProxy.before(server)) {
      RotationService following = start(proxy.uri().toString(), "2s");
      int atStartup = proxy.requests().size();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> proxy.requests().stream().skip(atStartup).anyMatch(POLL));

      rotating.find("k1").orElseThrow().perform(KeyAction.ROTATE, null, true, "unknown");
      int atRotation = proxy.requests().size();

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> activeKey(following) == activeKey(rotating));
      assertThat(
              proxy.requests().stream()
                  .skip(atRotation)
                  .takeWhile(it -> !it.endsWith("/shop/k1"))
                  .filter(POLL))
          .as("the polls until the keyset was read")
          .hasSizeLessThanOrEqualTo(1);
    }
  }

  @Test
  void countsInACounterThatAnOperatorMade() throws Exception {
    start(server.uri().toString(), "1h"); // creates the keysets
    instances.remove(0).close();
    server.delete(kv + "/metadata/latchkey/shop/k1.usage");
    server.delete(kv + "/metadata/latchkey/shop/k2.usage");
    server.post(
        kv + "/data/latchkey/shop/k1.usage",
        Map.of("data", Map.of("document", "{\"format\":1,\"protectedCounts\":{}}")));
    RotationService rotation =
        start(
            server.uri().toString(),
            "1h",
            "--latchkey.keysets.k1.create=never",
            "--latchkey.keysets.k2.create=never");
    for (String keyset : List.of("k1", "k2")) {
      rotation
          .registry()
          .primitive(keyset, Aead.class)
          .encrypt("text".getBytes(UTF_8), new byte[0]);
    }

    shareUsage(rotation);

    assertThat(rotation.keyset("k1").orElseThrow().activeKeyTotal()).hasValue(1);
    assertThat(rotation.keyset("k2").orElseThrow().activeKeyTotal()).isEmpty();
  }

  private static long activeKey(RotationService rotation) {
    return rotation.keyset("k1").orElseThrow().metadata().active().id();
  }

  private RotationService start(String uri, String interval, String... more) {
    List<String> arguments = new ArrayList<>(List.of(more));
    if (arguments.stream().noneMatch(it -> it.startsWith("--latchkey.vault.token="))) {
      arguments.add("--latchkey.vault.token=" + server.rootToken());
    }
    IntStream.rangeClosed(1, KEYSETS)
        .mapToObj(
            i ->
                "--latchkey.keysets.k%d.template=%s"
                    .formatted(i, i < KEYSETS ? "AES256_GCM" : "ED25519"))
        .forEach(arguments::add);
    arguments.addAll(
        List.of(
            "--spring.application.name=shop",
            "--latchkey.owner=shop",
            "--latchkey.vault.uri=" + uri,
            "--latchkey.store.vault.mount=" + kv,
            "--latchkey.store.vault.transit-mount=" + transit,
            "--latchkey.refresh.interval=" + interval));
    ConfigurableApplicationContext instance =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .properties("spring.main.banner-mode=off")
            .run(arguments.toArray(String[]::new));
    instances.add(instance);
    return instance.getBean(RotationService.class);
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(KeysetAutoConfiguration.class)
  static class Application {}

  private static void shareUsage(RotationService rotation) {
    rotation.keysets().keySet().forEach(name -> rotation.owned(name).orElseThrow().usage().share());
  }
}
