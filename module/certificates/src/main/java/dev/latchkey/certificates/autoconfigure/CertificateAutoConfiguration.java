package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.EventRelay;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.autoconfigure.internal.SharedConfiguration;
import dev.latchkey.certificates.CertificateEvent;
import dev.latchkey.certificates.internal.bundle.JettyReloader;
import dev.latchkey.certificates.internal.renewal.CertificateMetrics;
import dev.latchkey.certificates.internal.renewal.Certificates;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.Purpose;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.store.Backend;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Server;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jetty.JettyWebServer;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Auto-configuration of SSL bundles whose certificates Latchkey renews. The web server needs the
 * bundles while it is created, so they must not depend on the application's beans.
 *
 * @since 0.1
 */
@AutoConfiguration(before = SslAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@Conditional(CertificateAutoConfiguration.OnCertificates.class)
@EnableConfigurationProperties(CertificateProperties.class)
@Import(SharedConfiguration.class)
public final class CertificateAutoConfiguration {

  private static final String REGISTRY = "latchkeySslBundleRegistry";

  @Bean
  Certificates latchkeyCertificates(
      CertificateProperties properties,
      ConfigurableEnvironment environment,
      ObjectProvider<Backend> backend,
      RefreshProperties refresh,
      Followers followers,
      ApplicationTime time,
      EventRelay events) {
    boolean isTraining = ProcessPurpose.in(environment) == Purpose.TRAINING;
    return Certificates.open(
        properties.definitions(
            environment, isTraining ? EntryReader::readWithoutNames : EntryReader::read),
        Authorities.open(backend.getObject(), environment),
        refresh.interval(),
        followers,
        time.clock(),
        events);
  }

  @Bean(REGISTRY)
  DefaultSslBundleRegistry latchkeySslBundleRegistry(
      Certificates certificates,
      ObjectProvider<SslBundleRegistrar> registrars,
      Environment environment) {
    ServerBundles.check(certificates.bundles(), environment);
    return CertificateRegistry.of(certificates.bundles(), registrars.orderedStream());
  }

  @Bean
  static BeanFactoryPostProcessor latchkeySslBundlesCheck() {
    return beans ->
        Stream.of(SslBundles.class, SslBundleRegistry.class)
            .flatMap(
                type ->
                    Stream.of(
                        beans.getBeanNamesForType(
                            type, /* includeNonSingletons= */ true, /* allowEagerInit= */ false)))
            .filter(name -> !name.equals(REGISTRY))
            .findFirst()
            .ifPresent(
                name -> {
                  throw new LatchkeyException(
                      "latchkey.certificates cannot add its bundles to the application's own SslBundles bean '%s'"
                          .formatted(name),
                      "Remove that bean, and register its bundles with an SslBundleRegistrar bean.");
                });
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({JettyWebServer.class, Server.class})
  static class Jetty {

    @Bean
    JettyReloader latchkeyJettyReloader(Certificates certificates) {
      return new JettyReloader(certificates.bundles().values());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class Meters {

    @Bean
    CertificateMetrics latchkeyCertificateMetrics(Certificates certificates, ApplicationTime time) {
      return new CertificateMetrics(certificates, time.clock());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(AuditApplicationEvent.class)
  static class Audit {

    @EventListener
    AuditApplicationEvent on(CertificateEvent event) {
      return new AuditApplicationEvent(
          "latchkey",
          "LATCHKEY_CERTIFICATE",
          Map.of("name", event.certificate(), "event", event.toString()));
    }
  }

  static final class OnCertificates extends SpringBootCondition {

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      boolean found =
          EffectiveProperty.existsBelow(CertificateProperties.GROUP, context.getEnvironment());
      return new ConditionOutcome(
          found, "latchkey.certificates has " + (found ? "entries" : "no entry"));
    }
  }
}
