package dev.latchkey.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.internal.FixedSecret;
import dev.latchkey.test.internal.Inherited;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Tag("slow")
class InheritedPasswordTests {

  /** The username is overridden like a secret that exists, and must win over {@code guest}. */
  @Test
  void replacesThePasswordAndKeepsAUsernameThatTheSecretLacks() {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                RabbitAutoConfiguration.class,
                LookupAutoConfiguration.class,
                RabbitSecretAutoConfiguration.class,
                SecretClientAutoConfiguration.class))
        .withBean("broker", RotatingSecret.class, () -> new FixedSecret(Map.of("password", "own")))
        .withPropertyValues("latchkey.store.type=memory", "latchkey.rabbitmq.secret=broker")
        .withInitializer(
            Inherited.properties(
                "vault@secret/users#broker=shop",
                "spring.rabbitmq.username=${vault@secret/users#broker}",
                "spring.rabbitmq.password=" + Inherited.ABSENT))
        .run(
            context ->
                assertThat(
                        context
                            .getBean(RabbitSecretClient.BEAN, CachingConnectionFactory.class)
                            .getRabbitConnectionFactory())
                    .extracting("username", "password")
                    .containsExactly("shop", "own"));
  }
}
