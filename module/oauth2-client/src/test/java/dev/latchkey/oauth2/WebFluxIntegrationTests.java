package dev.latchkey.oauth2;

import org.springframework.boot.WebApplicationType;
import org.springframework.security.oauth2.client.web.server.WebSessionServerOAuth2AuthorizedClientRepository;

final class WebFluxIntegrationTests extends WebApplicationContract {

  WebFluxIntegrationTests() {
    super(WebApplicationType.REACTIVE, WebSessionServerOAuth2AuthorizedClientRepository.class);
  }
}
