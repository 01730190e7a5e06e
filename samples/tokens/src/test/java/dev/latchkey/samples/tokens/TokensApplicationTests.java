package dev.latchkey.samples.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

class TokensApplicationTests {

  @Test
  void resourceServerAcceptsTokenOfAuthorizationServer() {
    issueAndPresentToken("--server.port=0", "--latchkey.store.type=memory");
  }

  @Test
  @Tag("thorough") // RemoteKeysIntegrationTests sign on OpenBao too
  void resourceServerAcceptsTokenThatOpenBaoHasSigned() {
    try (BaoServer server = BaoServer.start()) {
      server.post("sys/mounts/transit", Map.of("type", "transit"));

      issueAndPresentToken(
          "--server.port=0",
          "--spring.profiles.active=openbao",
          "--latchkey.vault.uri=" + server.uri(),
          "--latchkey.vault.token=" + server.rootToken());

      assertThat(
              server
                  .get("transit/keys/latchkey.authorization-server.tokens.rsa-2048")
                  .at("/data/latest_version")
                  .asInt())
          .as("the active key and the next key")
          .isEqualTo(2);
    }
  }

  private static void issueAndPresentToken(String... arguments) {
    try (ConfigurableApplicationContext issuer =
            TokensApplication.start(AuthorizationServer.class, "authorization-server", arguments);
        ConfigurableApplicationContext resources =
            TokensApplication.start(
                ResourceServer.class,
                "resource-server",
                "--server.port=0",
                "--spring.security.oauth2.resourceserver.jwt.jwk-set-uri=%s/oauth2/jwks"
                    .formatted(uri(issuer)))) {
      Map<?, ?> response =
          RestClient.create(uri(issuer))
              .post()
              .uri("/oauth2/token")
              .headers(headers -> headers.setBasicAuth("shop", "secret"))
              .contentType(MediaType.APPLICATION_FORM_URLENCODED)
              .body("grant_type=client_credentials&scope=orders")
              .retrieve()
              .body(Map.class);
      String orders =
          RestClient.create(uri(resources))
              .get()
              .uri("/orders")
              .headers(headers -> headers.setBearerAuth((String) response.get("access_token")))
              .retrieve()
              .body(String.class);

      assertThat(orders).startsWith("Orders for shop, signed with key ");
    }
  }

  private static String uri(ConfigurableApplicationContext context) {
    return "http://localhost:" + context.getEnvironment().getProperty("local.server.port");
  }
}
