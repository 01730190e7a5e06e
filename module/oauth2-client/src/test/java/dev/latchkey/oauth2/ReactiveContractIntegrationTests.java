package dev.latchkey.oauth2;

import static org.assertj.core.api.Assertions.assertThat;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.security.oauth2.client.autoconfigure.reactive.ReactiveOAuth2ClientAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.security.oauth2.client.AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager;

final class ReactiveContractIntegrationTests extends OAuth2Contract {

  @Override
  ApplicationContextRunner withManager(ApplicationContextRunner runner) {
    return runner
        .withConfiguration(AutoConfigurations.of(ReactiveOAuth2ClientAutoConfiguration.class))
        .withBean(AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager.class);
  }

  @Override
  protected void login(ApplicationContext context) {
    assertThat(
            context
                .getBean(AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager.class)
                .authorize(request())
                .block())
        .isNotNull();
  }
}
