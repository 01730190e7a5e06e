package dev.latchkey.jwks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** JWK sets in servlet and reactive applications. */
@Tag("slow")
class JwkSetTests {

  private static final JsonMapper JSON = new JsonMapper();

  private final HttpClient http = HttpClient.newHttpClient();

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void servesTheSpareWhenAJwkSetIsConfigured(WebApplicationType type) throws Exception {
    try (ConfigurableApplicationContext context =
        run(
            type,
            "--latchkey.keysets.tokens.template=JWT_ES256",
            "--latchkey.keysets.tokens.jwks.path=/.well-known/jwks.json",
            "--latchkey.keysets.tokens.jwks.max-age=5m",
            "--latchkey.keysets.tokens.rotation.propagation=10m",
            "--latchkey.keysets.grants.template=JWT_RS256_2048_F4_RAW",
            "--latchkey.keysets.grants.jwks.path=/grants.json")) {
      HttpResponse<String> tokens = get(context, "/.well-known/jwks.json");

      assertThat(tokens.statusCode()).isEqualTo(200);
      assertThat(tokens.headers().firstValue("Cache-Control")).contains("max-age=300, public");
      assertThat(tokens.headers().firstValue("Content-Type")).contains("application/json");
      JsonNode keys = JSON.readTree(tokens.body()).path("keys");
      assertThat(keys.findValuesAsString("kid"))
          .containsExactlyElementsOf(
              context.getBean(KeysetRegistry.class).snapshot("tokens").metadata().keys().stream()
                  .map(key -> kid(key.id()))
                  .toList())
          .hasSize(2);
      assertThat(tokens.body()).doesNotContain("\"d\"");

      HttpResponse<String> grants = get(context, "/grants.json");
      assertThat(grants.headers().firstValue("Cache-Control")).contains("max-age=0, public");
      assertThat(JSON.readTree(grants.body()).path("keys").findValuesAsString("alg"))
          .containsExactly("RS256", "RS256");
      assertThat(grants.body()).doesNotContain("kid");
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void answersAsForAnyResource(WebApplicationType type) throws Exception {
    try (ConfigurableApplicationContext context =
        run(
            type,
            "--latchkey.keysets.tokens.template=JWT_ES256",
            "--latchkey.keysets.tokens.jwks.path=/jwks.json")) {
      HttpResponse<String> get = send(context, "/jwks.json", "GET");
      String tag = get.headers().firstValue("ETag").orElseThrow();

      HttpResponse<String> head = send(context, "/jwks.json", "HEAD");
      assertThat(head.statusCode()).isEqualTo(200);
      assertThat(head.body()).isEmpty();
      assertThat(head.headers().firstValue("ETag")).contains(tag);

      HttpResponse<String> unchanged = send(context, "/jwks.json", "GET", "If-None-Match", tag);
      assertThat(unchanged.statusCode()).isEqualTo(304);
      assertThat(unchanged.body()).isEmpty();

      HttpResponse<String> named =
          send(
              context,
              "/jwks.json",
              "GET",
              "Accept",
              "application/jwk-set+json, application/json;q=0.9");
      assertThat(named.headers().firstValue("Content-Type")).contains("application/jwk-set+json");
      assertThat(named.body()).isEqualTo(get.body());
      assertThat(send(context, "/jwks.json", "GET", "Accept", "json").statusCode()).isEqualTo(200);

      HttpResponse<String> preflight =
          send(
              context,
              "/jwks.json",
              "OPTIONS",
              "Origin",
              "https://app.example.org",
              "Access-Control-Request-Method",
              "GET");
      assertThat(preflight.headers().firstValue("Access-Control-Allow-Origin"))
          .contains("https://app.example.org");
      assertThat(
              send(context, "/jwks.json", "GET", "Origin", "https://app.example.org")
                  .headers()
                  .firstValue("Access-Control-Allow-Origin"))
          .contains("https://app.example.org");

      context
          .getBean(RotationService.class)
          .find("tokens")
          .orElseThrow()
          .perform(KeyAction.ROTATE, null, true, "unknown");
      assertThat(send(context, "/jwks.json", "GET", "If-None-Match", tag).statusCode())
          .isEqualTo(200);
    }
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void servesNoJwkSetWhenNoneIsConfigured(WebApplicationType type) throws Exception {
    try (ConfigurableApplicationContext context =
        run(type, "--latchkey.keysets.tokens.template=JWT_ES256")) {
      assertThat(context.containsBean("latchkeyJwkSets")).isFalse();
      assertThat(get(context, "/.well-known/jwks.json").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void letsTheKeysetsSayWhyTheyCannotBeBound() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> run(WebApplicationType.SERVLET, "--latchkey.keysets.template=AES256_GCM"))
        .withMessageStartingWith("latchkey.keysets.template")
        .withMessageEndingWith("cannot have a value: it groups other properties");
  }

  /** As Tink puts it into a token. */
  private static String kid(long keyId) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(ByteBuffer.allocate(4).putInt((int) keyId).array());
  }

  private static ConfigurableApplicationContext run(WebApplicationType type, String... more) {
    return new SpringApplicationBuilder(Application.class)
        .web(type)
        .properties("server.port=0", "latchkey.store.type=memory")
        .run(more);
  }

  private HttpResponse<String> get(ConfigurableApplicationContext context, String path)
      throws Exception {
    return send(context, path, "GET");
  }

  private HttpResponse<String> send(
      ConfigurableApplicationContext context, String path, String method, String... headers)
      throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://localhost:%s%s".formatted(port, path)))
            .method(method, BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.send(request.build(), BodyHandlers.ofString());
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {

    private static final String SCRIPTS = "https://app.example.org";

    @Bean
    WebMvcConfigurer servletCors() {
      return new WebMvcConfigurer() {
        @Override
        public void addCorsMappings(
            org.springframework.web.servlet.config.annotation.CorsRegistry cors) {
          cors.addMapping("/jwks.json").allowedOrigins(SCRIPTS);
        }
      };
    }

    @Bean
    WebFluxConfigurer reactiveCors() {
      return new WebFluxConfigurer() {
        @Override
        public void addCorsMappings(org.springframework.web.reactive.config.CorsRegistry cors) {
          cors.addMapping("/jwks.json").allowedOrigins(SCRIPTS);
        }
      };
    }
  }
}
