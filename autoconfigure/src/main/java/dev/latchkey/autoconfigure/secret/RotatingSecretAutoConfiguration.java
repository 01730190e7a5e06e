package dev.latchkey.autoconfigure.secret;

import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.autoconfigure.internal.EventRelay;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.autoconfigure.internal.SharedConfiguration;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.Parallel;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.RotatingValue;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.internal.LineBreaks;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.ForgottenPrefix;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of rotating secrets. A secret is read when it is first used, and at the latest
 * before startup completes if a bean has it. Latchkey follows it while the application runs, and
 * revokes its leases when the application stops.
 *
 * @since 0.1
 */
@AutoConfiguration
public final class RotatingSecretAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
  @EnableConfigurationProperties(RotatingSecretProperties.class)
  @Import(SharedConfiguration.class)
  static class Secrets {

    @Bean
    RotatingSecrets latchkeyRotatingSecrets(
        ConfigurableListableBeanFactory beans,
        ConfigurableEnvironment environment,
        RotatingSecretProperties properties,
        RefreshProperties refresh,
        ObjectProvider<Backend> backend,
        ObjectProvider<BackendHolder> holder,
        ObjectProvider<SecretSource> own,
        Followers followers,
        ApplicationTime time,
        EventRelay events) {
      // closed in this order, whichever is created first: secrets, then the store with their leases
      for (String store : beans.getBeanNamesForType(Backend.class, true, false)) {
        beans.registerDependentBean(store, "latchkeyRotatingSecrets");
      }
      return new RotatingSecrets(
              properties.definitions(),
              prefix ->
                  holder
                      .getObject()
                      .sources()
                      .get(prefix, own.stream(), backend::getObject, beans, environment),
              refresh.interval(),
              refresh.longestInterval(),
              followers,
              time.clock(),
              events)
          .examinedBy(LineBreaks.logged());
    }

    /** Reads the secrets that beans have, so that a missing one fails startup. */
    @Bean
    static SmartInitializingSingleton latchkeySecretReader(
        ObjectProvider<RotatingSecrets> secrets,
        ObjectProvider<SecretSource> own,
        Environment environment) {
      return () -> {
        own.forEach(source -> ForgottenPrefix.warnOf(source, environment));
        secrets.ifAvailable(used -> Parallel.withThreads(used::openUsed));
      };
    }
  }

  @Bean
  @ConfigurationPropertiesBinding
  static Converter<String, RotatingSecret> latchkeyRotatingSecretConverter(
      ObjectProvider<RotatingSecrets> secrets) {
    return new RotatingSecretConverter(secrets);
  }

  @Bean
  @ConfigurationPropertiesBinding
  static Converter<String, RotatingValue> latchkeyRotatingValueConverter(
      ObjectProvider<RotatingSecrets> secrets) {
    return new RotatingValueConverter(secrets);
  }
}
