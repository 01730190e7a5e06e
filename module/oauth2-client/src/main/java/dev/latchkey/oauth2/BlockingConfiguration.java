package dev.latchkey.oauth2;

import dev.latchkey.client.CompositeSecretClient;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.annotation.RegisterReflection;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.security.oauth2.client.AuthorizedClientServiceOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.endpoint.OAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizedClientManager;

/** The beans for servlet applications, and for those without a web server. */
@Configuration(proxyBeanMethods = false)
@RegisterReflection(
    classes = {
      DefaultOAuth2AuthorizedClientManager.class,
      AuthorizedClientServiceOAuth2AuthorizedClientManager.class
    },
    memberCategories = MemberCategory.ACCESS_DECLARED_FIELDS)
final class BlockingConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static CompositeSecretClient<?> latchkeyOAuth2SecretClient(Registrations registrations) {
    return new BlockingRepositories(registrations);
  }

  @Bean
  static BeanPostProcessor latchkeyOAuth2TokenRequests(ConfigurableListableBeanFactory beans) {
    return new BlockingTokenRequests(beans);
  }

  /** Spring Security's default, as a bean that can be wrapped. */
  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  OAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest> latchkeyOAuth2CodeClient() {
    return new RestClientAuthorizationCodeTokenResponseClient();
  }
}
