package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration of the health indicator of keysets and secrets.
 *
 * @since 0.1
 */
@AutoConfiguration(after = {KeysetAutoConfiguration.class, RotatingSecretAutoConfiguration.class})
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(name = {"latchkeyRotationService", "latchkeyRotatingSecrets"})
@Import(ProblemsConfiguration.class)
public final class RotationHealthAutoConfiguration {

  @Bean
  @ConditionalOnEnabledHealthIndicator("latchkey")
  @ConditionalOnMissingBean(name = "latchkeyHealthIndicator")
  RotationHealthIndicator latchkeyHealthIndicator(
      RotationStatus rotation,
      RotatingSecrets secrets,
      ObjectProvider<RotatingCertificates> bundles,
      StoreProblems store,
      ProblemList problems) {
    RotatingCertificates certificates = ApplicationStatus.certificates(bundles);
    return new RotationHealthIndicator(rotation, secrets, certificates, store::first, problems);
  }
}
