package dev.latchkey.hikari;

import dev.latchkey.property.internal.EffectiveProperty;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Role;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Auto-configuration of HikariCP pools that log in with a rotating secret.
 *
 * @since 0.1
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@Conditional(HikariSecretAutoConfiguration.OnProperties.class)
@EnableConfigurationProperties(LatchkeyDatasourceProperties.class)
public final class HikariSecretAutoConfiguration {

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static HikariSecretClient latchkeyHikariSecretClient(
      ObjectProvider<LatchkeyDatasourceProperties> properties,
      ConfigurableListableBeanFactory beans,
      Environment environment) {
    return new HikariSecretClient(
        () -> properties.getObject().datasource().drain(), beans.getBeanClassLoader(), environment);
  }

  /** After ahead-of-time processing, the properties may still be set at run time. */
  static final class OnProperties implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return EffectiveProperty.existsBelow("latchkey.datasource", context.getEnvironment())
          || EffectiveProperty.existsBelow("latchkey.datasources", context.getEnvironment())
          || Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
    }
  }
}
