package dev.latchkey.autoconfigure;

import dev.latchkey.autoconfigure.internal.BackendHolder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Closes what early lookups have opened if startup fails before the context is refreshed. Spring
 * destroys no bean in that case, so leases, the token and threads would outlive the application.
 */
final class FailedStartupListener implements SpringApplicationRunListener {

  private @Nullable ConfigurableBootstrapContext bootstrapContext;

  /** Spring Boot 2 requires these parameters, before Latchkey can refuse that version. */
  FailedStartupListener(SpringApplication application, String[] args) {}

  @Override
  public void starting(ConfigurableBootstrapContext bootstrapContext) {
    this.bootstrapContext = bootstrapContext;
  }

  @Override
  public void failed(@Nullable ConfigurableApplicationContext context, Throwable exception) {
    if (bootstrapContext != null && (context == null || !context.isActive())) {
      Optional.ofNullable(bootstrapContext.getOrElse(BackendHolder.class, null))
          .ifPresent(BackendHolder::close);
    }
  }
}
