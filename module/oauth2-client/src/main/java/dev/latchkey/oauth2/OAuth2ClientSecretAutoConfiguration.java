package dev.latchkey.oauth2;

import dev.latchkey.client.ConditionalOnSecret;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of OAuth2 client registrations, servlet and reactive, with a rotating client
 * secret.
 *
 * @since 0.1
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@ConditionalOnSecret(
    value = "latchkey.oauth2.clients.*.secret",
    library = {
      "org.springframework.security.oauth2.client.registration.ClientRegistration",
      "org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties"
    },
    starter = "org.springframework.boot:spring-boot-starter-security-oauth2-client")
@EnableConfigurationProperties(LatchkeyOAuth2Properties.class)
@Import({BlockingConfiguration.class, ReactiveConfiguration.class})
public final class OAuth2ClientSecretAutoConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static Registrations latchkeyOAuth2Registrations(BeanFactory beans, Environment environment) {
    return new Registrations(beans, environment);
  }
}
