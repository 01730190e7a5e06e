package dev.latchkey.oauth2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.internal.FixedSecret;
import dev.latchkey.test.internal.Inherited;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientAutoConfiguration;
import org.springframework.boot.security.oauth2.client.autoconfigure.reactive.ReactiveOAuth2ClientAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import reactor.core.publisher.Mono;

/** What startup makes of the configuration. No client sends a request. */
@Tag("slow")
final class OAuth2ClientSecretTests {

  private static final String CANARY = "canary-52ad";

  private static final String SHOP = "spring.security.oauth2.client.registration.myShop.";

  private static final String OTHER = "spring.security.oauth2.client.registration.other.";

  private static final String UNUSED = "http://127.0.0.1/unused";

  private final AutoConfigurations configurations =
      AutoConfigurations.of(
          OAuth2ClientAutoConfiguration.class,
          ReactiveOAuth2ClientAutoConfiguration.class,
          OAuth2ClientSecretAutoConfiguration.class,
          SecretClientAutoConfiguration.class);

  private final String[] properties = {
    "spring.security.oauth2.client.provider.own.authorization-uri=" + UNUSED,
    "spring.security.oauth2.client.provider.own.token-uri=" + UNUSED,
    SHOP + "provider=own",
    SHOP + "client-id=shop-id",
    SHOP + "scope=write,read,openid",
    SHOP + "authorization-grant-type=authorization_code",
    SHOP + "redirect-uri={baseUrl}/back",
    OTHER + "provider=own",
    OTHER + "client-id=other-id",
    OTHER + "client-secret=fixed",
    OTHER + "authorization-grant-type=client_credentials",
    "latchkey.oauth2.clients.my-shop.secret=shop"
  };

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(configurations)
          .withBean("shop", RotatingSecret.class, OAuth2ClientSecretTests::secret)
          .withPropertyValues(properties);

  private static RotatingSecret secret() {
    return new FixedSecret(Map.of("password", CANARY));
  }

  @Test
  void makesARegistrationWithoutASecretConfidentialAndLeavesOthersAlone() {
    runner.run(
        context -> {
          InMemoryClientRegistrationRepository repository =
              context.getBean(InMemoryClientRegistrationRepository.class);
          ClientRegistration shop = repository.findByRegistrationId("myShop");

          assertThat(shop.getClientId()).isEqualTo("shop-id");
          assertThat(shop.getClientAuthenticationMethod())
              .isEqualTo(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
          assertThat(shop.getScopes()).containsExactly("write", "read", "openid");
          assertThat(repository)
              .extracting(ClientRegistration::getClientSecret)
              .containsExactlyInAnyOrder(CANARY, "fixed");
          assertThat(repository.findByRegistrationId("unknown")).isNull();
        });
  }

  @Test
  void servesRepositoriesThatCannotListTheirRegistrations() {
    ClientRegistration own =
        ClientRegistration.withRegistrationId("my-shop")
            .clientId("own-id")
            .authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
            .tokenUri(UNUSED)
            .build();
    runner
        .withBean(ClientRegistrationRepository.class, () -> id -> id.equals("my-shop") ? own : null)
        .withBean(ReactiveClientRegistrationRepository.class, () -> id -> Mono.just(own))
        .run(
            context ->
                assertThat(
                        List.of(
                            context
                                .getBean(ClientRegistrationRepository.class)
                                .findByRegistrationId("my-shop"),
                            context
                                .getBean(ReactiveClientRegistrationRepository.class)
                                .findByRegistrationId("my-shop")
                                .block()))
                    .extracting(ClientRegistration::getClientSecret)
                    .containsOnly(CANARY));
  }

  @Test
  void wrapsTheApplicationsOwnClientForCodesAndNoOther() {
    new WebApplicationContextRunner()
        .withConfiguration(configurations)
        .withBean("shop", RotatingSecret.class, OAuth2ClientSecretTests::secret)
        .withPropertyValues(properties)
        .withUserConfiguration(TokenClients.class)
        .run(
            context -> {
              assertThat(
                      context.getBeanNamesForType(
                          ResolvableType.forClassWithGenerics(
                              OAuth2AccessTokenResponseClient.class,
                              OAuth2AuthorizationCodeGrantRequest.class)))
                  .containsExactly("code");
              assertThat(
                      context.getBeanNamesForType(
                          ResolvableType.forClassWithGenerics(
                              OAuth2AccessTokenResponseClient.class,
                              OAuth2RefreshTokenGrantRequest.class)))
                  .containsExactly("refresh");
              assertThat(context.getBean("code"))
                  .isNotInstanceOf(RestClientAuthorizationCodeTokenResponseClient.class);
              assertThat(context.getBean("refresh"))
                  .isInstanceOf(RestClientRefreshTokenTokenResponseClient.class);
            });
  }

  @Test
  void worksWithoutReactor() {
    runner
        .withClassLoader(new FilteredClassLoader("reactor"))
        .run(
            context ->
                assertThat(context)
                    .hasSingleBean(ClientRegistrationRepository.class)
                    .doesNotHaveBean(ReactiveConfiguration.class));
  }

  @Test
  void failsStartupWhenThereIsNoSuchRegistration() {
    assertRefused(
        runner.withPropertyValues("latchkey.oauth2.clients.othre.secret=shop"),
        "there is no client registration named 'othre' (found myShop, other)",
        "Did you mean latchkey.oauth2.clients.other?");
  }

  @Test
  void replacesAnInheritedClientSecret() {
    runner
        .withConfiguration(AutoConfigurations.of(LookupAutoConfiguration.class))
        .withPropertyValues("latchkey.store.type=memory")
        .withInitializer(Inherited.properties(SHOP + "client-secret=" + Inherited.ABSENT))
        .run(
            context ->
                assertThat(context.getBean(InMemoryClientRegistrationRepository.class))
                    .extracting(ClientRegistration::getClientSecret)
                    .containsExactlyInAnyOrder(CANARY, "fixed"));
  }

  @Test
  void failsStartupWhenTheRegistrationHasASecretOfItsOwn() {
    assertRefused(
        runner.withPropertyValues(SHOP + "client-secret=" + CANARY),
        "the client registration 'myShop' also has a password of its own from spring.security",
        "Remove");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "private_key_jwt", "tls_client_auth"})
  void failsStartupWhenTheMethodSendsNoSecret(String method) {
    assertRefused(
        runner.withPropertyValues(SHOP + "client-authentication-method=" + method),
        "sends no secret with method " + method,
        "Set " + SHOP + "client-authentication-method to client_secret_basic");
  }

  @Test
  void failsStartupWhenSpringSecurityIsMissing() {
    assertRefused(
        runner.withClassLoader(new FilteredClassLoader("org.springframework.security")),
        "the class ClientRegistration is missing",
        "spring-boot-starter-security-oauth2-client");
  }

  private static void assertRefused(
      ApplicationContextRunner runner, String message, String action) {
    runner.run(
        context -> {
          assertThat(context).hasFailed();
          assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
              .isInstanceOfSatisfying(
                  LatchkeyException.class,
                  failure -> {
                    assertThat(failure)
                        .hasMessageContaining(message)
                        .hasMessageNotContaining(CANARY);
                    assertThat(failure.action()).contains(action);
                  });
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class TokenClients {

    @Bean
    OAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest> code() {
      return new RestClientAuthorizationCodeTokenResponseClient();
    }

    @Bean
    OAuth2AccessTokenResponseClient<OAuth2RefreshTokenGrantRequest> refresh() {
      return new RestClientRefreshTokenTokenResponseClient();
    }
  }
}
