package dev.latchkey.together;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.client.RestClient;

/** A column in an application with a web server, meters and tokens, as its operator sees it. */
final class EncryptedColumnIntegrationTests {

  private static final String IBAN = "canary-iban";

  private static final Map<String, Object> FORCED = Map.of("action", "decrypt", "force", true);

  private final PostgresServer database = PostgresServer.shared();

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Unsecured {

    @Bean
    SecurityFilterChain open(HttpSecurity http) {
      return http.csrf(csrf -> csrf.disable()).build();
    }
  }

  @BeforeEach
  void createTable() {
    database.execute(
        """
        DROP SCHEMA IF EXISTS leaving CASCADE;
        CREATE SCHEMA leaving;
        CREATE TABLE leaving.customer (name text PRIMARY KEY, iban text)
        """);
  }

  @Test
  void createsNoKeysetInTheWrongStore(@TempDir Path keys) throws IOException {
    database.execute(
        "INSERT INTO leaving.customer VALUES ('bob', 'lk:AQAAAAcA%s')".formatted("A".repeat(40)));

    assertThatException()
        .isThrownBy(() -> start(keys, "refuse").close())
        .withStackTraceContaining("rows of customer.iban were written with other keys");

    try (Stream<Path> files = Files.walk(keys)) {
      assertThat(files.map(keys::relativize).map(Path::toString))
          .noneMatch(name -> name.contains("customers") || name.contains("tokens"));
    }
  }

  @Test
  void decryptsOnlyWithForceAndWhenTheColumnIsWrittenAsPlaintext(@TempDir Path keys) {
    try (ConfigurableApplicationContext shop = start(keys, "accept")) {
      Customer customer = new Customer();
      customer.name = "alice";
      customer.iban = IBAN;
      shop.getBean(EntityManagerFactory.class).runInTransaction(it -> it.persist(customer));

      assertRefused(shop, FORCED, "Plaintext.WRITE");
    }
    try (ConfigurableApplicationContext shop = start(keys, "write")) {
      assertRefused(shop, Map.of("action", "decrypt"), "force");
      assertRefused(shop, Map.of("action", "decrypt", "force", false), "force");

      ResponseEntity<String> response = post(shop, FORCED);

      assertThat(response.getStatusCode()).isEqualTo(HttpStatus.OK);
      assertThat(response.getBody()).contains("\"risk\"", "customer.iban").doesNotContain(IBAN);
      assertThat(
              await()
                  .atMost(Duration.ofMinutes(1))
                  .until(() -> status(shop), it -> it.contains("\"complete\":true,\"read\"")))
          .contains("\"action\":\"decrypt\"", "\"reencrypted\":1,\"failed\":0")
          .doesNotContain(IBAN);
      assertThat(stored(shop)).isEqualTo(IBAN);
    }
  }

  private static void assertRefused(ApplicationContext shop, Map<String, ?> request, String fix) {
    ResponseEntity<String> response = post(shop, request);

    assertThat(response.getStatusCode()).isEqualTo(HttpStatus.CONFLICT);
    assertThat(response.getBody()).contains(fix);
    assertThat(status(shop)).doesNotContain("\"reencryption\"");
    assertThat(stored(shop)).startsWith("lk:");
  }

  private static ResponseEntity<String> post(ApplicationContext shop, Map<String, ?> request) {
    return keyset(shop)
        .post()
        .contentType(MediaType.APPLICATION_JSON)
        .body(request)
        .retrieve()
        .toEntity(String.class);
  }

  private static String status(ApplicationContext shop) {
    return String.valueOf(
        keyset(shop).get().accept(MediaType.APPLICATION_JSON).retrieve().body(String.class));
  }

  private static RestClient keyset(ApplicationContext shop) {
    String port = shop.getEnvironment().getProperty("local.server.port");
    return RestClient.builder()
        .baseUrl("http://127.0.0.1:%s/actuator/rotation/customers".formatted(port))
        .defaultStatusHandler(status -> true, (request, response) -> {})
        .build();
  }

  private static String stored(ApplicationContext shop) {
    return String.valueOf(
        shop.getBean(JdbcTemplate.class).queryForObject("select iban from customer", String.class));
  }

  private ConfigurableApplicationContext start(Path keys, String mode) {
    return new SpringApplicationBuilder(Unsecured.class)
        .properties(
            "spring.application.name=leaving",
            "spring.main.banner-mode=off",
            "spring.datasource.url=" + database.url() + "?currentSchema=leaving",
            "spring.datasource.username=postgres",
            "server.address=127.0.0.1",
            "server.port=0",
            "server.shutdown=immediate",
            "management.endpoints.web.exposure.include=rotation",
            "management.endpoint.rotation.access=unrestricted",
            "latchkey.store.type=file",
            "latchkey.store.file.directory=" + keys.resolve("store"),
            "latchkey.store.file.key=" + keys.resolve("key"),
            "latchkey.keysets.customers.template=AES256_GCM",
            "latchkey.keysets.tokens.template=JWT_ES256",
            "latchkey.security.jwt.keyset=tokens",
            "latchkey.fields.plaintext.customer.iban=" + mode)
        .run();
  }
}
