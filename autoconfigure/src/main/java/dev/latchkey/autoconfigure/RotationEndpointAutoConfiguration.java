package dev.latchkey.autoconfigure;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.RotationEndpointWebExtension;
import dev.latchkey.actuate.internal.ReadinessWhenStale;
import dev.latchkey.actuate.internal.RotationAudit;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.actuate.internal.SecretMetrics;
import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.autoconfigure.internal.StartupSummary;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Auto-configuration of the {@code rotation} endpoint, and of the health indicator and the meters
 * of keysets and secrets.
 *
 * @since 0.1
 */
@AutoConfiguration(after = {KeysetAutoConfiguration.class, RotatingSecretAutoConfiguration.class})
@ConditionalOnBean(name = {"latchkeyRotationService", "latchkeyRotatingSecrets"})
public final class RotationEndpointAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
  static class EndpointConfiguration {

    @Bean
    @ConditionalOnAvailableEndpoint
    @ConditionalOnMissingBean
    RotationEndpoint latchkeyRotationEndpoint(
        RotationService rotation,
        RotatingSecrets secrets,
        ObjectProvider<PropertyLookups> lookups,
        ObjectProvider<Backend> backend,
        ApplicationEventPublisher events) {
      return new RotationEndpoint(
          rotation, secrets, status(lookups), () -> problem(rotation, secrets, backend), events);
    }

    @Bean
    RotationAudit latchkeyRotationAudit(ApplicationEventPublisher events) {
      return new RotationAudit(events);
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = RotationEndpoint.class)
    StartupSummary.Endpoint latchkeyEndpointAddress(
        ObjectProvider<PathMappedEndpoints> paths, EndpointAccessResolver access) {
      EndpointId id = EndpointId.of("rotation");
      return () ->
          "%s (%s)"
              .formatted(
                  paths.stream()
                      .map(each -> each.getPath(id))
                      .filter(Objects::nonNull)
                      .findFirst()
                      .orElse("JMX"),
                  access.accessFor(id, Access.READ_ONLY) == Access.UNRESTRICTED
                      ? "unrestricted"
                      : "read-only");
    }

    @Bean
    @ConditionalOnAvailableEndpoint(endpoint = RotationEndpoint.class)
    @ConditionalOnMissingBean
    RotationEndpointWebExtension latchkeyRotationEndpointWebExtension(
        RotationEndpoint endpoint,
        RotationStatus rotation,
        ObjectProvider<Backend> backend,
        ConfigurableEnvironment environment,
        ApplicationTime time) {
      return new RotationEndpointWebExtension(
          endpoint,
          () ->
              rotation.store().isEmpty()
                  ? ConfiguredPolicies.in(environment) // without opening a store
                  : policies(backend.getObject(), environment),
          time.clock());
    }

    private static Map<String, String> policies(
        Backend backend, ConfigurableEnvironment environment) {
      return backend.policies() == StorePolicies.NONE
          ? Map.of()
          : backend.policies().texts(ConfiguredPolicies.accessIn(environment, backend.shared()));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
  static class HealthConfiguration {

    @Bean
    @ConditionalOnEnabledHealthIndicator("latchkey")
    @ConditionalOnMissingBean(name = "latchkeyHealthIndicator")
    RotationHealthIndicator latchkeyHealthIndicator(
        RotationStatus rotation, RotatingSecrets secrets, ObjectProvider<Backend> backend) {
      return new RotationHealthIndicator(
          rotation, secrets, () -> problem(rotation, secrets, backend));
    }
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "latchkey.summary", matchIfMissing = true)
  StartupSummary latchkeyStartupSummary(
      RotationStatus rotation,
      RotatingSecrets secrets,
      ObjectProvider<PropertyLookups> lookups,
      ObjectProvider<Backend> backend,
      ObjectProvider<StartupSummary.Endpoint> endpoint,
      ConfigurableListableBeanFactory beans) {
    Supplier<List<LookupStatus>> lookedUp = status(lookups);
    return new StartupSummary(
        () ->
            RotationDescriptor.of(
                rotation, secrets.status(), lookedUp.get(), problem(rotation, secrets, backend)),
        () -> backend.getObject().secrets().description(),
        endpoint,
        beans);
  }

  /** What an operator has to do for the store, or else for the source of a rotating secret. */
  private static Optional<String> problem(
      RotationStatus rotation, RotatingSecrets secrets, ObjectProvider<Backend> backend) {
    return Stream.concat(
            rotation.store().stream().map(open -> backend.getObject().secrets()),
            secrets.status().values().stream()
                .map(each -> each.reference().prefix())
                .distinct()
                .map(secrets::source))
        .flatMap(source -> source.problem().stream())
        .findFirst();
  }

  private static Supplier<List<LookupStatus>> status(ObjectProvider<PropertyLookups> lookups) {
    PropertyLookups answering = lookups.getIfAvailable();
    return () -> answering == null ? List.of() : answering.status();
  }

  @Bean
  @ConditionalOnProperty(name = "latchkey.rotation.when-stale", havingValue = "out-of-service")
  ReadinessWhenStale latchkeyReadinessWhenStale(ApplicationEventPublisher publisher) {
    return new ReadinessWhenStale(publisher);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetricsConfiguration {

    @Bean
    @ConditionalOnMissingBean
    RotationMetrics latchkeyRotationMetrics(RotationStatus rotation, ApplicationTime time) {
      return new RotationMetrics(rotation, time.clock());
    }

    @Bean
    @ConditionalOnMissingBean
    SecretMetrics latchkeySecretMetrics(RotatingSecrets secrets, ApplicationTime time) {
      return new SecretMetrics(secrets, time.clock());
    }
  }
}
