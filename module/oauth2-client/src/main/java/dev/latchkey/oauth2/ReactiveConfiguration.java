package dev.latchkey.oauth2;

import dev.latchkey.client.CompositeSecretClient;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.annotation.RegisterReflection;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.security.oauth2.client.AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.ReactiveOAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.WebClientReactiveAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.web.DefaultReactiveOAuth2AuthorizedClientManager;

/** The beans for reactive applications. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "reactor.core.publisher.Mono")
@RegisterReflection(
    classes = {
      DefaultReactiveOAuth2AuthorizedClientManager.class,
      AuthorizedClientServiceReactiveOAuth2AuthorizedClientManager.class
    },
    memberCategories = MemberCategory.ACCESS_DECLARED_FIELDS)
final class ReactiveConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static CompositeSecretClient<?> latchkeyReactiveOAuth2SecretClient(Registrations registrations) {
    return new ReactiveRepositories(registrations);
  }

  @Bean
  static BeanPostProcessor latchkeyReactiveOAuth2TokenRequests(
      ConfigurableListableBeanFactory beans) {
    return new ReactiveTokenRequests(beans);
  }

  /** Spring Security's default, as a bean that can be wrapped. */
  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  ReactiveOAuth2AccessTokenResponseClient<OAuth2AuthorizationCodeGrantRequest>
      latchkeyReactiveOAuth2CodeClient() {
    return new WebClientReactiveAuthorizationCodeTokenResponseClient();
  }
}
