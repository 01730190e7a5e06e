package dev.latchkey.oauth2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.Workload;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.security.oauth2.server.authorization.autoconfigure.servlet.OAuth2AuthorizationServerJwtAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.annotation.RegisteredOAuth2AuthorizedClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application with Spring Boot's default security, whose sessions hold the authorized clients.
 * The registration {@code shop} logs users in. The client ID of {@code billing} rotates too.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class WebApplicationContract {

  private static final String REGISTRATION = "spring.security.oauth2.client.registration.";

  private final AuthorizationServer server = AuthorizationServer.shared();
  private final String client = "client-" + UUID.randomUUID();
  private final ConfigurableApplicationContext context;
  private final String uri;
  private int version;

  WebApplicationContract(WebApplicationType type, Class<?> sessions) {
    context =
        new SpringApplicationBuilder(Application.class, sessions)
            .web(type)
            .properties(server.provider("own"))
            .properties(
                "spring.main.banner-mode=off",
                "spring.autoconfigure.exclude="
                    + OAuth2AuthorizationServerJwtAutoConfiguration.class.getName(),
                "server.address=127.0.0.1",
                "server.port=0",
                "server.shutdown=immediate",
                REGISTRATION + "shop.provider=own",
                REGISTRATION + "shop.client-id=" + client,
                REGISTRATION + "shop.scope=openid",
                REGISTRATION + "shop.authorization-grant-type=authorization_code",
                REGISTRATION + "shop.redirect-uri={baseUrl}/login/oauth2/code/shop",
                REGISTRATION + "billing.provider=own",
                REGISTRATION + "billing.client-id=unused",
                REGISTRATION + "billing.authorization-grant-type=client_credentials",
                REGISTRATION + "billing.client-authentication-method=client_secret_post",
                "latchkey.store.type=memory",
                "latchkey.refresh.interval=1h",
                "latchkey.secrets.shop.reference=vault@secret/shop",
                "latchkey.secrets.billing.reference=vault@secret/billing",
                "latchkey.oauth2.clients.shop.secret=shop",
                "latchkey.oauth2.clients.billing.secret=billing")
            .initializers(
                (GenericApplicationContext each) -> {
                  Backend backend = Backend.create(each.getEnvironment());
                  storeNext(backend);
                  each.registerBean(Backend.class, () -> backend);
                })
            .run();
    uri = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    server.allowRedirect(uri + "/login/oauth2/code/shop");
  }

  @AfterAll
  void stop() {
    context.close();
  }

  @Test
  void listsTheRegistrationOnTheLoginPage() throws Exception {
    assertThat(get(browser(), "/login").body()).contains("/oauth2/authorization/shop");
  }

  @Test
  void refreshesTheTokenOfASessionWithTheCurrentSecret() throws Exception {
    HttpClient browser = loggedIn();
    String token = token(browser, "/shop");
    int rejections = server.rejections();

    rotate();
    revokePrevious();

    assertThat(token(browser, "/shop")).isNotEqualTo(token);
    assertThat(server.rejections()).isEqualTo(rejections);
  }

  @Test
  void readsTheSecretAgainWhenTheExchangeOfACodeIsRejected() throws Exception {
    int rejections = server.rejections();
    storeNext(context.getBean(Backend.class));
    revokePrevious();

    loggedIn();

    assertThat(server.rejections()).isEqualTo(rejections + 1);
  }

  @Test
  void retriesOnlyOnceAndKeepsTheSessionsToken() throws Exception {
    HttpClient browser = loggedIn();
    int rejections = server.rejections();
    server.revoke(client, secret(version));

    int status = get(browser, "/shop").statusCode();
    server.allow(client, secret(version));

    assertThat(status).isEqualTo(500);
    assertThat(server.rejections()).isEqualTo(rejections + 2);
    assertThat(get(browser, "/shop").previousResponse()).as("redirect to the provider").isEmpty();
  }

  @Test
  void failsNothingAndMixesNoPairWhenSecretsAreRevokedAfterAnOverlap() {
    rotateWithOverlap(3);
  }

  @Test
  @Tag("thorough")
  void failsNothingAndMixesNoPairWhenSecretsAreRevokedAfterAnOverlapTwentyTimes() {
    rotateWithOverlap(20);
  }

  private void rotateWithOverlap(int rotations) {
    int rejections = server.rejections();
    Workload load = load();
    try (load) {
      for (int i = 0; i < rotations; i++) {
        rotate();
        load.awaitNewOperations();
        revokePrevious();
      }
      load.awaitNewOperations();
    }

    assertNoFailures(rotations, load);
    assertThat(server.rejections()).isEqualTo(rejections);
  }

  @Test
  void repeatsRequestsWhenSecretsAreRevokedBeforeTheApplicationKnows() {
    rotateWithoutOverlap(3);
  }

  @Test
  @Tag("thorough")
  void repeatsRequestsWhenSecretsAreRevokedBeforeTheApplicationKnowsTwentyTimes() {
    rotateWithoutOverlap(20);
  }

  private void rotateWithoutOverlap(int rotations) {
    int rejections = server.rejections();
    Workload load = load();
    try (load) {
      for (int i = 0; i < rotations; i++) {
        storeNext(context.getBean(Backend.class));
        server.revoke(client, secret(version - 1));
        load.awaitNewOperations();
      }
    }

    assertNoFailures(rotations, load);
    assertThat(server.rejections()).isGreaterThanOrEqualTo(rejections + rotations);
  }

  /** The tests share the application, which must know the stored version when one begins. */
  @BeforeEach
  void rotate() {
    storeNext(context.getBean(Backend.class));
    context
        .getBeansOfType(RotatingSecret.class)
        .values()
        .forEach(each -> assertThat(each.refresh(Duration.ofSeconds(30))).as("rotated").isTrue());
  }

  /** Each thread has a session, and asks for a token with each of the two grants. */
  private Workload load() {
    Map<Thread, HttpClient> browsers = new ConcurrentHashMap<>();
    Workload load =
        Workload.start(
            () -> {
              if (!browsers.containsKey(Thread.currentThread())) {
                browsers.put(Thread.currentThread(), loggedIn());
              }
              token(browsers.get(Thread.currentThread()), "/shop");
              token(browsers.get(Thread.currentThread()), "/billing");
            });
    load.awaitNewOperations();
    return load;
  }

  private static void assertNoFailures(int rotations, Workload load) {
    assertThat(load.failures()).isEmpty();
    System.out.printf(
        "MEASURED %d rotations: %d token requests, 0 failures%n", rotations, 2 * load.operations());
  }

  private void storeNext(Backend backend) {
    int next = version + 1;
    server.allow(client, secret(next));
    server.allow(client + next, secret(next));
    backend.secrets().write("secret/shop", Map.of("password", secret(next)), version);
    backend
        .secrets()
        .write(
            "secret/billing", Map.of("username", client + next, "password", secret(next)), version);
    version = next;
  }

  private void revokePrevious() {
    server.revoke(client, secret(version - 1));
    server.remove(client + (version - 1));
  }

  private static String secret(int version) {
    return "secret" + version;
  }

  private static HttpClient browser() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .cookieHandler(new CookieManager())
        .followRedirects(HttpClient.Redirect.NORMAL)
        .build();
  }

  private HttpClient loggedIn() throws Exception {
    HttpClient browser = browser();
    assertThat(get(browser, "/oauth2/authorization/shop").body()).isEqualTo("alice");
    return browser;
  }

  private String token(HttpClient browser, String path) throws Exception {
    HttpResponse<String> response = get(browser, path);
    assertThat(response.previousResponse()).as("redirect").isEmpty();
    assertThat(response.body()).startsWith("token ");
    return response.body();
  }

  private HttpResponse<String> get(HttpClient browser, String path) throws Exception {
    return browser.send(
        HttpRequest.newBuilder(URI.create(uri + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @RestController
  @EnableAutoConfiguration
  static class Application {

    @GetMapping("/")
    String user(Principal user) {
      return user.getName();
    }

    @GetMapping("/shop")
    String shop(@RegisteredOAuth2AuthorizedClient("shop") OAuth2AuthorizedClient client) {
      return "token " + client.getAccessToken().getTokenValue();
    }

    @GetMapping("/billing")
    String billing(@RegisteredOAuth2AuthorizedClient("billing") OAuth2AuthorizedClient client) {
      return "token " + client.getAccessToken().getTokenValue();
    }
  }
}
