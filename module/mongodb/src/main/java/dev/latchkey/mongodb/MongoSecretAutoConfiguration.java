package dev.latchkey.mongodb;

import dev.latchkey.client.ConditionalOnSecret;
import dev.latchkey.client.SecretClient;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of MongoDB clients, blocking and reactive, that log in with a rotating secret.
 *
 * @since 0.1
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@ConditionalOnSecret(
    value = "latchkey.mongodb.secret",
    library = {
      "com.mongodb.MongoClientSettings",
      "org.springframework.boot.mongodb.autoconfigure.MongoProperties"
    },
    starter = "org.springframework.boot:spring-boot-starter-data-mongodb")
@EnableConfigurationProperties(LatchkeyMongoProperties.class)
public final class MongoSecretAutoConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static SecretClient<?> latchkeyMongoDetails(ListableBeanFactory beans, Environment environment) {
    return new DetailsSecretClient(beans, environment);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @ConditionalOnClass(name = "com.mongodb.client.MongoClient")
  static SecretClient<?> latchkeyMongoSecretClient(ConfigurableListableBeanFactory beans) {
    return new MongoSecretClient<>(new BlockingDriver(), beans);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @ConditionalOnClass(name = "com.mongodb.reactivestreams.client.MongoClient")
  static SecretClient<?> latchkeyReactiveMongoSecretClient(ConfigurableListableBeanFactory beans) {
    return new MongoSecretClient<>(new ReactiveDriver(), beans);
  }
}
