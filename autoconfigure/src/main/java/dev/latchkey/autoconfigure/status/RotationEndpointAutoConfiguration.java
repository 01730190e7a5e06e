package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.RotationEndpointJmxExtension;
import dev.latchkey.actuate.RotationEndpointWebExtension;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.internal.RotationAudit;
import dev.latchkey.actuate.internal.StartupSummary;
import dev.latchkey.actuate.internal.page.RotationPage;
import dev.latchkey.actuate.internal.text.CurlCommands;
import dev.latchkey.actuate.internal.text.EndpointAddress;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Auto-configuration of the {@code rotation} endpoint.
 *
 * @since 0.1
 */
@AutoConfiguration(after = {KeysetAutoConfiguration.class, RotatingSecretAutoConfiguration.class})
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean(name = {"latchkeyRotationService", "latchkeyRotatingSecrets"})
@Import(ProblemsConfiguration.class)
public final class RotationEndpointAutoConfiguration {

  /** A child context keeps the endpoint of its parent, which has all sources of problems. */
  @Bean
  @ConditionalOnAvailableEndpoint
  @ConditionalOnMissingBean
  RotationEndpoint latchkeyRotationEndpoint(
      RotationOperations latchkeyRotationOperations,
      ProblemList latchkeyProblems,
      ObjectProvider<PropertyLookups> lookups,
      ConfigurableEnvironment environment) {
    Optional<PropertyLookups> answering = Optional.ofNullable(lookups.getIfAvailable());
    return new RotationEndpoint(
        latchkeyRotationOperations,
        environment,
        () -> answering.map(RotationEndpointAutoConfiguration::hiddenIn).orElse(List.of()),
        (status, text) ->
            RotationPage.of(
                status, latchkeyProblems.current(), latchkeyRotationOperations::notes, text));
  }

  private static List<HiddenReference> hiddenIn(PropertyLookups lookups) {
    return lookups.hidden().results().stream()
        .map(
            it ->
                new HiddenReference(
                    it.property(), it.reference(), it.hiddenBy(), it.result().text(), it.advice()))
        .toList();
  }

  @Bean
  RotationAudit latchkeyRotationAudit(ApplicationEventPublisher events) {
    return new RotationAudit(events);
  }

  @Bean
  @ConditionalOnAvailableEndpoint(endpoint = RotationEndpoint.class)
  StartupSummary.Endpoint latchkeyEndpointAddress(
      ObjectProvider<PathMappedEndpoints> paths,
      EndpointAccessResolver access,
      ConfigurableEnvironment environment) {
    EndpointId id = EndpointId.of("rotation");
    return () -> {
      Optional<String> path =
          paths.stream().map(each -> each.getPath(id)).filter(Objects::nonNull).findFirst();
      boolean allowsActions =
          access.accessFor(id, Access.READ_ONLY) == Access.UNRESTRICTED
              && (path.isEmpty() || CurlCommands.areAllowedIn(environment));
      return "%s (%s)"
          .formatted(
              path.map(it -> EndpointAddress.shown(environment, it)).orElse("JMX"),
              allowsActions ? "unrestricted" : "read-only");
    };
  }

  @Bean
  @ConditionalOnAvailableEndpoint(endpoint = RotationEndpoint.class)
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

  @Bean
  @ConditionalOnWebApplication
  WebActionsFilter latchkeyWebActionsFilter(ConfigurableEnvironment environment) {
    return new WebActionsFilter(environment);
  }

  @Bean
  @ConditionalOnAvailableEndpoint(
      endpoint = RotationEndpoint.class,
      exposure = EndpointExposure.JMX)
  RotationEndpointJmxExtension latchkeyRotationEndpointJmxExtension(RotationEndpoint endpoint) {
    return new RotationEndpointJmxExtension(endpoint);
  }

  private static Map<String, String> policies(
      Backend backend, ConfigurableEnvironment environment) {
    return backend.policies() == StorePolicies.NONE
        ? Map.of()
        : backend.policies().texts(ConfiguredPolicies.accessIn(environment, backend.shared()));
  }
}
