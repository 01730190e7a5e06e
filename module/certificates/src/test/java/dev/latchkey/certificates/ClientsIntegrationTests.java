package dev.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import dev.latchkey.certificates.TlsListener.Handshake;
import dev.latchkey.test.BaoServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/** Each client is created once, and the listener at the other end says what it presents. */
class ClientsIntegrationTests {

  private final Pki pki = Pki.on(BaoServer.shared());

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void httpClientsPresentTheNewCertificateAndRefuseARemovedCa(String protocol) throws Exception {
    Pki partners = pki.sibling();
    try (Application application = Application.start(trusting(pki, partners));
        Application partner = Application.start(trusting(partners, pki));
        TlsListener listener = new TlsListener(Exchange.frozen(partner.bundle("web")), protocol)) {
      Map<String, Callable<?>> clients =
          httpClients(application.bundle("web"), "https://localhost:" + listener.port());
      for (int generation = 0; generation < 2; generation++) {
        application.rotate("web");
        for (Map.Entry<String, Callable<?>> client : clients.entrySet()) {
          for (boolean resumed : List.of(false, true)) {
            assertThat(client.getValue().call()).isEqualTo("ok");
            assertThat(listener.last().client())
                .as(client.getKey())
                .isEqualTo(application.serial("web"));
            if (resumed) {
              assertThat(listener.last().resumed()).as(client.getKey() + " resumes").isTrue();
            }
          }
        }
      }

      partners.remove(partners.signingIssuer());
      await().until(() -> application.status("web").trusts().size() == 1);

      clients.forEach(
          (name, client) ->
              assertThatException()
                  .as(name)
                  .isThrownBy(client::call)
                  .withStackTraceContaining("PKIX path"));
    }
  }

  private static Map<String, Object> trusting(Pki own, Pki other) {
    Map<String, Object> properties = own.properties("web");
    properties.put("latchkey.certificates.web.trust-mounts", own.mount() + "," + other.mount());
    properties.put("latchkey.refresh.interval", "200ms");
    return properties;
  }

  private static Map<String, Callable<?>> httpClients(SslBundle bundle, String url) {
    HttpClientSettings settings = HttpClientSettings.ofSslBundle(bundle);
    Map<String, Callable<?>> clients = new LinkedHashMap<>();
    for (ClientHttpRequestFactoryBuilder<?> library :
        List.of(
            ClientHttpRequestFactoryBuilder.jdk(),
            ClientHttpRequestFactoryBuilder.simple(),
            ClientHttpRequestFactoryBuilder.httpComponents(),
            ClientHttpRequestFactoryBuilder.jetty()
                .withHttpClientCustomizer(ClientsIntegrationTests::withoutSpareConnection),
            ClientHttpRequestFactoryBuilder.reactor())) {
      RestClient client = RestClient.builder().requestFactory(library.build(settings)).build();
      clients.put(
          library.getClass().getSimpleName(),
          () -> client.get().uri(url).retrieve().body(String.class));
    }
    for (ClientHttpConnectorBuilder<?> library :
        List.of(
            ClientHttpConnectorBuilder.jdk(),
            ClientHttpConnectorBuilder.httpComponents(),
            ClientHttpConnectorBuilder.jetty()
                .withHttpClientCustomizer(ClientsIntegrationTests::withoutSpareConnection),
            ClientHttpConnectorBuilder.reactor())) {
      WebClient client = WebClient.builder().clientConnector(library.build(settings)).build();
      clients.put(
          library.getClass().getSimpleName(),
          () ->
              client
                  .get()
                  .uri(url)
                  .retrieve()
                  .bodyToMono(String.class)
                  .block(Duration.ofSeconds(30)));
    }
    return clients;
  }

  /** Jetty's pool may open one ahead of a request, and an open connection keeps its certificate. */
  private static void withoutSpareConnection(org.eclipse.jetty.client.HttpClient client) {
    client.setMaxConnectionsPerDestination(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lettuce", "jedis"})
  void redisPresentsTheNewCertificate(String library) throws Exception {
    follows(
        port ->
            Map.of(
                "spring.data.redis.client-type",
                library,
                "spring.data.redis.port",
                port,
                "spring.data.redis.ssl.bundle",
                "web"),
        Redis.class,
        context -> {
          RedisConnectionFactory redis = context.getBean(RedisConnectionFactory.class);
          return () -> assertThatException().isThrownBy(() -> redis.getConnection().ping());
        });
  }

  @Test
  void rabbitPresentsTheNewCertificate() throws Exception {
    follows(
        port -> Map.of("spring.rabbitmq.port", port, "spring.rabbitmq.ssl.bundle", "web"),
        Rabbit.class,
        context ->
            () ->
                assertThatException()
                    .isThrownBy(context.getBean(ConnectionFactory.class)::createConnection));
  }

  /** Kafka's client connects again by itself. */
  @Test
  void kafkaPresentsTheNewCertificate() throws Exception {
    List<Admin> admins = new ArrayList<>();
    try {
      follows(
          port ->
              Map.of(
                  "spring.kafka.bootstrap-servers",
                  "localhost:" + port,
                  "spring.kafka.security.protocol",
                  "SSL",
                  "spring.kafka.ssl.bundle",
                  "web"),
          Kafka.class,
          context -> {
            admins.add(
                Admin.create(context.getBean(KafkaAdmin.class).getConfigurationProperties()));
            return admins.get(0)::describeCluster;
          });
    } finally {
      admins.forEach(each -> each.close(Duration.ZERO));
    }
  }

  /**
   * @param connector returns what connects once; the listener hangs up after the handshake
   */
  private void follows(
      Function<Integer, Map<String, Object>> client,
      Class<?> configuration,
      Function<ConfigurableApplicationContext, Runnable> connector)
      throws Exception {
    Map<String, Object> properties = pki.properties("web");
    try (Application broker = Application.start(properties);
        TlsListener listener = new TlsListener(Exchange.frozen(broker.bundle("web")), "TLSv1.3")) {
      properties.putAll(client.apply(listener.port()));
      try (Application application = Application.start(properties, configuration)) {
        Runnable connect = connector.apply(application.context());
        for (int generation = 0; generation < 2; generation++) {
          String serial = application.serial("web");
          connect.run();
          await()
              .untilAsserted(
                  () ->
                      assertThat(listener.handshakes())
                          .extracting(Handshake::client)
                          .contains(serial));
          application.rotate("web");
        }
      }
    }
  }

  @ImportAutoConfiguration(DataRedisAutoConfiguration.class)
  static class Redis {}

  @ImportAutoConfiguration(KafkaAutoConfiguration.class)
  static class Kafka {}

  @Import(RabbitSelector.class)
  static class Rabbit {}

  /** The package of this auto-configuration depends on the version of Spring Boot. */
  static class RabbitSelector implements DeferredImportSelector {

    @Override
    public String[] selectImports(AnnotationMetadata metadata) {
      return ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
          .filter(name -> name.endsWith(".RabbitAutoConfiguration"))
          .toArray(String[]::new);
    }
  }
}
