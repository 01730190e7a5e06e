package dev.latchkey.rabbitmq;

import dev.latchkey.client.ConditionalOnSecret;
import dev.latchkey.client.SecretClients;
import dev.latchkey.internal.DaemonThreads;
import java.util.stream.Stream;
import org.springframework.amqp.core.MessageListenerContainer;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;

/**
 * Auto-configuration of RabbitMQ connections that log in with a rotating secret.
 *
 * @since 0.1
 */
@AutoConfiguration(
    afterName = {
      BootRabbit.BEFORE_4_2 + "RabbitAutoConfiguration",
      BootRabbit.SINCE_4_2 + "RabbitAutoConfiguration"
    })
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@ConditionalOnSecret(RabbitSecretAutoConfiguration.SECRET)
@EnableConfigurationProperties(LatchkeyRabbitProperties.class)
public final class RabbitSecretAutoConfiguration {

  static final String SECRET = "latchkey.rabbitmq.secret";

  private static final String LIBRARY =
      "org.springframework.amqp.rabbit.connection.CachingConnectionFactory";

  private static final String TWIN = "latchkeyRabbitTwin";

  /** Enough that one slow listener does not delay the others. */
  private static final int MOVERS = 4;

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static RabbitSecretClient latchkeyRabbitSecretClient() {
    return new RabbitSecretClient();
  }

  @Bean
  static BootRabbit.CustomizerFactory latchkeyRabbitCredentials(
      ObjectProvider<SecretClients> clients, ObjectProvider<RabbitSecretClient> client) {
    return new BootRabbit.CustomizerFactory(
        factory ->
            clients.getObject().connect(client.getObject(), factory, RabbitSecretClient.BEAN));
  }

  @Bean(name = TWIN, defaultCandidate = false)
  @ConditionalOnBean(name = RabbitSecretClient.BEAN)
  @Conditional(OnConfigurer.class)
  CachingConnectionFactory latchkeyRabbitTwin(
      @Qualifier(RabbitSecretClient.BEAN) CachingConnectionFactory factory,
      ConfigurableListableBeanFactory beans) {
    CachingConnectionFactory twin =
        new CachingConnectionFactory(factory.getRabbitConnectionFactory().clone());
    BootRabbit.configure(twin, beans, beans.getBeanClassLoader());
    return twin;
  }

  @Bean
  @Primary
  @ConditionalOnBean(name = TWIN)
  ConnectionFactory latchkeyRabbitConnectionFactory(
      LatchkeyRabbitProperties properties,
      RabbitSecretClient client,
      @Qualifier(RabbitSecretClient.BEAN) CachingConnectionFactory factory,
      @Qualifier(TWIN) CachingConnectionFactory twin,
      ObjectProvider<RabbitListenerEndpointRegistry> registries,
      ConfigurableListableBeanFactory beans) {
    return client
        .credentials()
        .<ConnectionFactory>map(
            credentials ->
                new RotatingConnectionFactory(
                    factory,
                    twin,
                    credentials,
                    properties.drain(),
                    () ->
                        Stream.concat(
                            registries.stream()
                                .flatMap(each -> each.getListenerContainers().stream()),
                            containers(beans)),
                    DaemonThreads.executor("latchkey-rabbitmq", MOVERS)))
        .orElse(factory);
  }

  /** Only those that exist: a lookup would create those that are not needed yet. */
  private static Stream<MessageListenerContainer> containers(
      ConfigurableListableBeanFactory beans) {
    return Stream.of(beans.getBeanNamesForType(MessageListenerContainer.class, false, false))
        .filter(beans::containsSingleton)
        .map(name -> beans.getBean(name, MessageListenerContainer.class));
  }

  /** Fails startup with the name of the starter that Spring Boot has before 4.2. */
  @Configuration(proxyBeanMethods = false)
  @Conditional(BootRabbit.OnOldModule.class)
  @ConditionalOnSecret(
      value = SECRET,
      library = {LIBRARY, BootRabbit.BEFORE_4_2 + BootRabbit.CUSTOMIZER},
      starter = "org.springframework.boot:spring-boot-starter-amqp")
  static class OldStarterCheck {}

  /** Fails startup with the name of the starter that Spring Boot has since 4.2. */
  @Configuration(proxyBeanMethods = false)
  @Conditional(BootRabbit.OnNewModule.class)
  @ConditionalOnSecret(
      value = SECRET,
      library = {LIBRARY, BootRabbit.SINCE_4_2 + BootRabbit.CUSTOMIZER},
      starter = "org.springframework.boot:spring-boot-starter-rabbitmq")
  static class NewStarterCheck {}

  /** Matches if Spring Boot's auto-configuration of RabbitMQ is active. */
  static final class OnConfigurer extends AnyNestedCondition {

    OnConfigurer() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnBean(type = BootRabbit.BEFORE_4_2 + BootRabbit.CONFIGURER)
    static class OldModule {}

    @ConditionalOnBean(type = BootRabbit.SINCE_4_2 + BootRabbit.CONFIGURER)
    static class NewModule {}
  }
}
