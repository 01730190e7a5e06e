package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.internal.AttentionMetrics;
import dev.latchkey.actuate.internal.LookupMetrics;
import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.actuate.internal.SecretMetrics;
import dev.latchkey.actuate.internal.StuckLookupMetrics;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration of the meters of keysets and secrets.
 *
 * @since 0.1
 */
@AutoConfiguration(after = {KeysetAutoConfiguration.class, RotatingSecretAutoConfiguration.class})
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean(name = {"latchkeyRotationService", "latchkeyRotatingSecrets"})
@Import(ProblemsConfiguration.class)
public final class RotationMetricsAutoConfiguration {

  @Bean
  AttentionMetrics latchkeyAttentionMetrics(ProblemList problems) {
    return new AttentionMetrics(problems);
  }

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

  @Bean
  MeterBinder latchkeyLookupMetrics(ObjectProvider<PropertyLookups> lookups) {
    return ApplicationStatus.followed(lookups)
        .<MeterBinder>map(followed -> new LookupMetrics(followed::onHolders, followed::isOutdated))
        .orElse(registry -> {});
  }

  @Bean
  MeterBinder latchkeyStuckLookupMetrics(ObjectProvider<PropertyLookups> lookups) {
    return ApplicationStatus.followed(lookups)
        .<MeterBinder>map(followed -> new StuckLookupMetrics(followed::onPaths, followed::isStuck))
        .orElse(registry -> {});
  }
}
