package dev.latchkey.reactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.nimbusds.jose.jwk.JWKSet;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCipher;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "spring.application.name=orders",
      "latchkey.store.type=memory",
      "latchkey.keysets.tokens.template=JWT_ES256",
      "latchkey.keysets.tokens.jwks.path=/jwks",
      "latchkey.keysets.links.template=JWT_HS256",
      "latchkey.keysets.customers.template=AES256_GCM",
      "latchkey.certificates.web.common-name=localhost",
      "latchkey.security.jwt.keyset=tokens",
      "spring.security.oauth2.resourceserver.jwt.issuer-uri=" + WithoutServletsTests.ISSUER,
      "spring.security.oauth2.resourceserver.jwt.audiences=orders",
      "management.endpoints.web.exposure.include=health,rotation",
      "management.endpoint.rotation.access=unrestricted"
    })
class WithoutServletsTests {

  /** Nothing listens there: a decoder that ignores the keyset cannot verify. */
  static final String ISSUER = "http://127.0.0.1:1";

  @Autowired JwtEncoder encoder;

  @RotatingKey("links")
  JwtEncoder linkEncoder;

  @RotatingKey("links")
  ReactiveJwtDecoder linkDecoder;

  @RotatingKey("tokens")
  ReactiveJwtDecoder tokenDecoder;

  @RotatingKey("customers")
  FieldCipher cipher;

  @LocalServerPort int port;

  @Test
  void hasNoServletApi() {
    assertThat(ClassUtils.isPresent("jakarta.servlet.Filter", null)).isFalse();
  }

  @Test
  void acceptsTokensOfTheKeysetAcrossARotation() {
    String before = token(encoder, ISSUER, "orders");

    client()
        .post()
        .uri("/actuator/rotation/tokens")
        .bodyValue(Map.of("action", "rotate", "force", true))
        .exchange()
        .expectStatus()
        .isOk();

    orders(before).expectBody(String.class).isEqualTo("alice");
    orders(token(encoder, ISSUER, "orders")).expectBody(String.class).isEqualTo("alice");
  }

  @Test
  void refusesAnotherIssuerAudienceOrKey() {
    orders(token(encoder, "https://other.example.org", "orders")).expectStatus().isUnauthorized();
    orders(token(encoder, ISSUER, "billing")).expectStatus().isUnauthorized();
    orders(token(linkEncoder, ISSUER, "orders")).expectStatus().isUnauthorized();
    orders("e30.e30.e30").expectStatus().isUnauthorized();
  }

  @Test
  void injectsReactiveDecodersByKeyset() {
    String link = token(linkEncoder, ISSUER, "orders");

    assertThat(linkDecoder.decode(link).map(jwt -> jwt.getSubject()).block()).isEqualTo("alice");
    assertThat(tokenDecoder.decode(token(encoder, ISSUER, "any")).block()).isNotNull();
    assertThatExceptionOfType(BadJwtException.class)
        .isThrownBy(() -> tokenDecoder.decode(link).block());
  }

  @Test
  void servesTheJwkSetThePageAndHealth() throws Exception {
    assertThat(JWKSet.parse(get("/jwks", "application/json")).getKeys()).hasSizeGreaterThan(1);
    assertThat(get("/actuator/rotation", "text/html"))
        .contains("<html", "customers", "CN=localhost")
        .contains("http://localhost:%d/actuator/rotation/destruction/".formatted(port));
    assertThat(get("/actuator/rotation/customers", "application/json")).contains("AES256_GCM");
    assertThat(get("/actuator/health", "application/json")).contains("UP");
  }

  @Test
  void answersARefusedActionWithItsStatus() {
    client()
        .post()
        .uri("/actuator/rotation/customers")
        .bodyValue(Map.of("action", "unknown"))
        .exchange()
        .expectStatus()
        .isBadRequest();
  }

  @Test
  void encryptsFields() {
    EncryptedColumn<String> iban = cipher.column("customer", "iban", String.class);

    assertThat(iban.fromText(iban.toText("DE02"))).isEqualTo("DE02");
  }

  private static String token(JwtEncoder signer, String issuer, String audience) {
    JwtClaimsSet claims =
        JwtClaimsSet.builder()
            .subject("alice")
            .issuer(issuer)
            .audience(List.of(audience))
            .expiresAt(Instant.now().plusSeconds(600))
            .build();
    return signer.encode(JwtEncoderParameters.from(claims)).getTokenValue();
  }

  private WebTestClient.ResponseSpec orders(String token) {
    return client()
        .get()
        .uri("/orders")
        .headers(headers -> headers.setBearerAuth(token))
        .exchange();
  }

  private String get(String path, String type) {
    return Objects.requireNonNull(
        client()
            .get()
            .uri(path)
            .header("Accept", type)
            .exchange()
            .expectStatus()
            .isOk()
            .expectBody(String.class)
            .returnResult()
            .getResponseBody());
  }

  private WebTestClient client() {
    return WebTestClient.bindToServer()
        .baseUrl("http://127.0.0.1:" + port)
        .responseTimeout(Duration.ofSeconds(30))
        .build();
  }

  @SpringBootConfiguration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @RestController
  static class Application {

    @Bean
    SecurityWebFilterChain security(ServerHttpSecurity http) {
      return http.csrf(ServerHttpSecurity.CsrfSpec::disable)
          .authorizeExchange(
              paths -> paths.pathMatchers("/orders").authenticated().anyExchange().permitAll())
          .oauth2ResourceServer(server -> server.jwt(Customizer.withDefaults()))
          .build();
    }

    @GetMapping("/orders")
    String orders(Principal user) {
      return user.getName();
    }
  }
}
