package dev.latchkey.oauth2;

import org.springframework.boot.WebApplicationType;
import org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizedClientRepository;

final class ServletIntegrationTests extends WebApplicationContract {

  ServletIntegrationTests() {
    super(WebApplicationType.SERVLET, HttpSessionOAuth2AuthorizedClientRepository.class);
  }
}
