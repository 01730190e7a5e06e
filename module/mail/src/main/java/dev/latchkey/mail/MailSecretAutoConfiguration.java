package dev.latchkey.mail;

import dev.latchkey.client.ConditionalOnSecret;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration of mail senders that log in with a rotating secret.
 *
 * @since 0.1
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
public final class MailSecretAutoConfiguration {

  private static final String SENDER = "org.springframework.mail.javamail.JavaMailSenderImpl";
  private static final String TRANSPORT = "jakarta.mail.Transport";
  private static final String STARTER = "org.springframework.boot:spring-boot-starter-mail";

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnSecret(
      value = "latchkey.mail.secret",
      library = {TRANSPORT, SENDER},
      starter = STARTER)
  @Import(MailClientConfiguration.class)
  static class ForPrimarySender {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnSecret(
      value = "latchkey.mail.senders.*.secret",
      library = {TRANSPORT, SENDER},
      starter = STARTER)
  @Import(MailClientConfiguration.class)
  static class ForNamedSenders {}
}
