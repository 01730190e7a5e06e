package dev.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.latchkey.certificates.CertificateEvent.CertificateExpired;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewalFailed;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewed;
import dev.latchkey.certificates.CertificateEvent.TrustRefreshFailed;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.web.server.reactive.ReactiveWebServerFactory;
import reactor.netty.http.Http2SslContextSpec;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.tcp.SslProvider;

/** Applications on Tomcat, Netty and Jetty, and another that calls them with mutual TLS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServersIntegrationTests {

  private static final Duration TTL = Duration.ofSeconds(18);
  private static final int RENEWALS = 20;
  private static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

  private final Pki pki = Pki.on(BaoServer.shared());
  private final Pki partners = pki.sibling();
  private final TcpProxy network = TcpProxy.before(pki.server().uri().getPort());
  private final Map<String, Application> servers = new LinkedHashMap<>();

  /** How many rounds of calls each port has received. */
  private final Map<Integer, Integer> rounds = new ConcurrentHashMap<>();

  private Application client;

  @BeforeAll
  void start() {
    Map<String, Object> properties = pki.properties("web");
    properties.put("latchkey.vault.uri", "http://127.0.0.1:" + network.port());
    properties.put("latchkey.refresh.interval", "500ms");
    properties.put("latchkey.certificates.web.trust-mounts", pki.mount() + "," + partners.mount());
    properties.put("management.server.port", 0);
    properties.put("management.server.address", "localhost");
    properties.put("server.http2.enabled", true);
    for (String server : List.of("server", "management.server")) {
      properties.put(server + ".ssl.bundle", "web");
      properties.put(server + ".ssl.client-auth", "need");
    }
    for (String server : List.of("tomcat", "reactor.netty", "jetty")) {
      servers.put(server, Application.serve(server, properties));
    }
    client = Application.start(properties);
  }

  @AfterAll
  void stop() {
    all().forEach(Application::close);
    network.close();
  }

  private List<Application> all() {
    return Stream.concat(servers.values().stream(), Stream.ofNullable(client)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"tomcat", "reactor.netty", "jetty"})
  void bothPortsPresentTheNewCertificateToAClientThatWouldResume(String name) throws Exception {
    Application server = servers.get(name);
    assertThat(server.context().getBean(ReactiveWebServerFactory.class).getClass().getName())
        .contains(name);
    SSLContext context = Exchange.frozen(client.bundle("web"));
    for (String protocol : PROTOCOLS) {
      for (int port : List.of(server.port("server"), server.port("management"))) {
        Exchange.over(context, port, protocol, true);
        assertThat(Exchange.over(context, port, protocol, false).resumed()).isTrue();

        server.rotate("web");

        assertThat(Exchange.over(context, port, protocol, false).server())
            .isEqualTo(server.certificate("web"));
      }
    }
  }

  @Test
  void refusesTheClientOfARemovedCaAlsoIfItWouldResume() throws Exception {
    Map<String, Object> properties = partners.properties("web");
    properties.put("latchkey.certificates.web.trust-mounts", pki.mount());
    List<Callable<Exchange>> calls = new ArrayList<>();
    try (Application partner = Application.start(properties)) {
      for (Application server : servers.values()) {
        for (String protocol : PROTOCOLS) {
          SSLContext context = Exchange.frozen(partner.bundle("web"));
          calls.add(() -> Exchange.over(context, server.port("server"), protocol, false));
        }
      }
    }
    for (Callable<Exchange> call : calls) {
      assertThat(call.call().response()).contains("client ");
      assertThat(call.call().resumed()).isTrue();
    }

    partners.remove(partners.signingIssuer());
    awaitTrusted(1);

    calls.forEach(call -> assertThatIOException().isThrownBy(call::call));
  }

  @Test
  void noHandshakeFailsThroughRequestedRenewalsAChangeOfCaAndAnOutage() throws Exception {
    underLoad(
        () -> {
          int failures = client.events(TrustRefreshFailed.class).size();
          duringOutage(
              () -> await().until(() -> client.events(TrustRefreshFailed.class).size() > failures));
          changeCa(this::rotateAll);
        });
  }

  @Test
  @Tag("thorough")
  void noHandshakeFailsThroughScheduledRenewalsAChangeOfCaAndAnOutage() throws Exception {
    underLoad(
        () -> {
          signFor(TTL);
          rotateAll();
          loseVaultWhenRenewalIsDue();
          awaitRenewals(renewals(), RENEWALS / 2);
          changeCa(() -> awaitRenewals(renewals(), RENEWALS / 2));
        });
  }

  private void signFor(Duration ttl) {
    pki.role("shop", Map.of("key_type", "ec", "ttl", ttl.toSeconds() + "s"));
  }

  private void rotateAll() {
    all().forEach(each -> each.rotate("web"));
  }

  /** Follows the steps in the documentation. */
  private void changeCa(Runnable renew) {
    int trusted = client.status("web").trusts().size();
    String old = pki.signingIssuer();
    String next = pki.addIssuer();
    awaitTrusted(trusted + 1);
    pki.signWith(next);
    renew.run();
    pki.remove(old);
    awaitTrusted(trusted);
    awaitRound();
  }

  /** Waits until each server was called in every way since now. */
  private void awaitRound() {
    Map<Integer, Integer> before = Map.copyOf(rounds);
    await()
        .atMost(TTL)
        .until(
            () ->
                before.entrySet().stream()
                    .allMatch(each -> rounds.get(each.getKey()) > each.getValue() + 1));
  }

  /** For a quarter of a lifetime. */
  private void loseVaultWhenRenewalIsDue() {
    Map<Application, Integer> renewals = renewals();
    Duration outage = TTL.dividedBy(4);
    Instant due = client.status("web").nextRenewal(); // rounded down to the second
    awaitTime(due.plusSeconds(2).minus(outage));
    duringOutage(() -> awaitTime(Instant.now().plus(outage)));
    awaitRenewals(renewals, 1);

    assertThat(client.events(CertificateRenewalFailed.class)).isNotEmpty();
  }

  private void duringOutage(Runnable wait) {
    network.down();
    try {
      wait.run();
    } finally {
      network.up();
    }
  }

  private static void awaitTime(Instant time) {
    await().atMost(TTL).until(() -> Instant.now().isAfter(time));
  }

  private Map<Application, Integer> renewals() {
    return all().stream()
        .collect(
            Collectors.toMap(each -> each, each -> each.events(CertificateRenewed.class).size()));
  }

  private void awaitRenewals(Map<Application, Integer> before, int count) {
    await()
        .atMost(TTL.multipliedBy(count + 1L))
        .until(
            () ->
                renewals().entrySet().stream()
                    .allMatch(each -> each.getValue() >= before.get(each.getKey()) + count));
  }

  private void awaitTrusted(int issuers) {
    await()
        .until(
            () -> all().stream().allMatch(each -> each.status("web").trusts().size() == issuers));
  }

  /** Calls each server on new connections while something happens to the certificates. */
  private void underLoad(Runnable scenario) throws Exception {
    SSLContext context = client.bundle("web").createSslContext();
    SslManagerBundle managers = client.bundle("web").getManagers();
    SslProvider.GenericSslContextSpec<?> tls =
        Http2SslContextSpec.forClient()
            .configure(
                builder ->
                    builder
                        .keyManager(managers.getKeyManagerFactory())
                        .trustManager(managers.getTrustManagerFactory()));
    HttpClient http2 =
        HttpClient.newConnection().protocol(HttpProtocol.H2).secure(spec -> spec.sslContext(tls));
    AtomicBoolean running = new AtomicBoolean(true);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      Map<String, Future<Set<String>>> loads = new LinkedHashMap<>();
      for (Application server : servers.values()) {
        call(context, http2, server.port("server"), false); // loads classes before time matters
        rounds.put(server.port("server"), 0);
      }
      servers.forEach(
          (name, server) ->
              loads.put(
                  name,
                  threads.submit(() -> callWhile(running, context, http2, server.port("server")))));
      try {
        scenario.run();
      } finally {
        running.set(false);
        for (Future<Set<String>> load : loads.values()) {
          load.get(); // a failed handshake explains a scenario that timed out
        }
      }
      for (Map.Entry<String, Future<Set<String>>> load : loads.entrySet()) {
        assertThat(load.getValue().get())
            .as(load.getKey())
            .containsExactlyInAnyOrder(
                "TLSv1.2 full", "TLSv1.2 resumed", "TLSv1.3 full", "TLSv1.3 resumed", "HTTP/2.0");
      }
      all().forEach(each -> assertThat(each.events(CertificateExpired.class)).isEmpty());
    } finally {
      running.set(false);
      threads.shutdown();
      pki.role("shop", Map.of("key_type", "ec"));
      rotateAll();
    }
  }

  /**
   * Returns the kinds of handshakes that were made. The first that fails ends it with its error.
   */
  private Set<String> callWhile(
      AtomicBoolean running, SSLContext context, HttpClient http2, int port) throws Exception {
    Set<String> kinds = new HashSet<>();
    for (int round = 0; running.get(); round++) {
      kinds.addAll(call(context, http2, port, round % 2 == 0));
      rounds.merge(port, 1, Integer::sum);
    }
    return kinds;
  }

  private static List<String> call(SSLContext context, HttpClient http2, int port, boolean full)
      throws Exception {
    List<String> kinds = new ArrayList<>();
    for (String protocol : PROTOCOLS) {
      for (boolean isFull : List.of(full, false)) {
        Exchange exchange = Exchange.over(context, port, protocol, isFull);
        exchange.server().checkValidity();
        assertThat(exchange.response()).contains("client ");
        kinds.add(protocol + (exchange.resumed() ? " resumed" : " full"));
      }
    }
    String response =
        http2
            .get()
            .uri("https://localhost:" + port + "/")
            .responseSingle(
                (head, body) -> body.asString().map(text -> head.version() + " " + text))
            .block(Duration.ofSeconds(30));
    assertThat(response).contains(" client ");
    kinds.add(response.substring(0, response.indexOf(' ')));
    return kinds;
  }
}
