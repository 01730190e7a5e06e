package dev.latchkey.mail;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/** Imported if any mail sender has a secret. */
@EnableConfigurationProperties(LatchkeyMailProperties.class)
final class MailClientConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static MailSecretClient latchkeyMailSecretClient(Environment environment) {
    return new MailSecretClient(environment);
  }
}
