package dev.latchkey.autoconfigure.internal;

import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.store.Backend;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** The store and the events of keysets and secrets. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RefreshProperties.class)
@Import(StandaloneLookups.class)
public class SharedConfiguration {

  /** Its holder closes it, after it has revoked the leases of lookups. */
  @Bean(destroyMethod = "")
  @Lazy
  @ConditionalOnMissingBean
  Backend latchkeyBackend(ObjectProvider<BackendHolder> holder) {
    return holder.getObject().get();
  }

  /** Not before there are beans: what handles observations may itself log in with a secret. */
  @Bean
  static SmartInitializingSingleton latchkeyObservations(
      ObjectProvider<BackendHolder> holder, ObjectProvider<ObservationRegistry> registry) {
    return () -> registry.ifAvailable(found -> holder.getObject().observe(found));
  }

  /**
   * Its threads end when there is nothing to follow, so closing the beans that use it is enough.
   */
  @Bean(destroyMethod = "")
  Followers latchkeyFollowers(ObjectProvider<BackendHolder> holder) {
    return holder.getObject().followers();
  }

  @Bean
  ApplicationTime latchkeyTime(ObjectProvider<BackendHolder> holder) {
    return holder.getObject().time();
  }

  @Bean
  EventRelay latchkeyEventRelay(ApplicationEventPublisher publisher) {
    return new EventRelay(publisher);
  }
}
