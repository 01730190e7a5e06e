package dev.latchkey.deprecated;

import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.rotation.RotationService;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** The beans and events of the deprecated types. The auto-configuration of keysets imports it. */
@Configuration(proxyBeanMethods = false)
@SuppressWarnings("deprecation")
final class DeprecatedTypesConfiguration {

  @Bean(ReencryptorBeans.NAME)
  static ReencryptorBeans latchkeyDeprecatedReencryptors() {
    return new ReencryptorBeans();
  }

  @Bean
  EventForwarder latchkeyDeprecatedEvents(
      ApplicationEventPublisher publisher, RotationStatus latchkeyRotationService) {
    return new EventForwarder(publisher, latchkeyRotationService);
  }

  @Bean
  @Lazy
  RotationService latchkeyDeprecatedRotationStatus(RotationStatus latchkeyRotationService) {
    return new ForwardingStatus(latchkeyRotationService);
  }
}
