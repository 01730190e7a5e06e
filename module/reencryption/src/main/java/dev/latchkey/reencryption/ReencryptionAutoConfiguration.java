package dev.latchkey.reencryption;

import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.store.Backend;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the action {@code reencrypt} of the rotation endpoint, for every {@link
 * Reencryption} bean and what {@link ReencryptionSource} beans find.
 *
 * @since 0.1
 */
@AutoConfiguration(after = KeysetAutoConfiguration.class)
@ConditionalOnBean(RotationService.class)
public final class ReencryptionAutoConfiguration {

  @Bean
  static TenantsPostProcessor latchkeyTenantsPostProcessor(ObjectProvider<Tenants> tenants) {
    return new TenantsPostProcessor(tenants);
  }

  @Bean
  ReencryptionJobs latchkeyReencryptionJobs(
      RotationService rotation,
      Followers followers,
      RefreshProperties refresh,
      ObjectProvider<Backend> backend,
      @SuppressWarnings("rawtypes") ObjectProvider<Reencryption> beans,
      ObjectProvider<ReencryptionSource> sources,
      ObjectProvider<Tenants> tenants) {
    return new ReencryptionJobs(
        rotation,
        followers,
        refresh.interval(),
        () -> backend.getObject().keysets(),
        () -> beans.stream().<Reencryption<?>>map(each -> each),
        () ->
            sources.stream()
                .flatMap(source -> source.reencryptions().stream())
                .map(each -> each.withDefaultTenants(tenants::getIfAvailable)));
  }
}
