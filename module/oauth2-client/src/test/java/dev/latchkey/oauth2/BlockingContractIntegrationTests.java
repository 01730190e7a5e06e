package dev.latchkey.oauth2;

import static org.assertj.core.api.Assertions.assertThat;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.security.oauth2.client.AuthorizedClientServiceOAuth2AuthorizedClientManager;

final class BlockingContractIntegrationTests extends OAuth2Contract {

  @Override
  ApplicationContextRunner withManager(ApplicationContextRunner runner) {
    return runner
        .withConfiguration(AutoConfigurations.of(OAuth2ClientAutoConfiguration.class))
        .withBean(AuthorizedClientServiceOAuth2AuthorizedClientManager.class);
  }

  @Override
  protected void login(ApplicationContext context) {
    assertThat(
            context
                .getBean(AuthorizedClientServiceOAuth2AuthorizedClientManager.class)
                .authorize(request()))
        .isNotNull();
  }
}
