package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.internal.ReadinessWhenStale;
import dev.latchkey.actuate.internal.StartupSummary;
import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.env.internal.FollowedLookups;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.property.internal.IgnoredSettings;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Auto-configuration of the startup summary and of readiness.
 *
 * @since 0.1
 */
@AutoConfiguration(after = {KeysetAutoConfiguration.class, RotatingSecretAutoConfiguration.class})
@ConditionalOnBean(name = {"latchkeyRotationService", "latchkeyRotatingSecrets"})
@Import(ProblemsConfiguration.class)
public final class RotationStatusAutoConfiguration {

  @Bean
  @ConditionalOnBooleanProperty(name = "latchkey.summary", matchIfMissing = true)
  StartupSummary latchkeyStartupSummary(
      RotationStatus rotation,
      RotatingSecrets secrets,
      ObjectProvider<RotatingCertificates> bundles,
      ObjectProvider<PropertyLookups> lookups,
      ProblemList problems,
      ObjectProvider<BackendHolder> holder,
      ObjectProvider<StartupSummary.Endpoint> endpoint,
      ConfigurableListableBeanFactory beans) {
    Supplier<List<LookupStatus>> lookedUp =
        () -> lookups.stream().flatMap(each -> each.statusAsWritten().stream()).toList();
    RotatingCertificates certificates = ApplicationStatus.certificates(bundles);
    // The summary has the problems itself. The instance's name is left out, since it may wait for
    // DNS.
    return new StartupSummary(
        () ->
            RotationDescriptor.describing(
                rotation,
                secrets.status(),
                lookedUp.get(),
                certificates.status(),
                List.of(),
                null,
                null,
                List.of()),
        problems,
        prefix -> holder.getObject().sources().describe(prefix),
        endpoint,
        beans);
  }

  @Bean
  @ConditionalOnProperty(name = "latchkey.rotation.when-stale", havingValue = "out-of-service")
  ReadinessWhenStale latchkeyReadinessWhenStale(ApplicationEventPublisher publisher) {
    return new ReadinessWhenStale(publisher);
  }

  @Bean
  UnusedFeatures latchkeyUnusedFeatures(
      ConfigurableEnvironment environment, RotatingSecrets secrets) {
    return new UnusedFeatures(
        new IgnoredSettings(environment), secrets, FollowedLookups.areWantedIn(environment));
  }
}
