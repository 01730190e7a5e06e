package dev.latchkey.autoconfigure;

import dev.latchkey.warmup.internal.WarmUps;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.boot.bootstrap.BootstrapRegistryInitializer;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/** Starts the warm-ups of the modules. They may log, so logging is initialized first. */
final class WarmUpListener
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    WarmUps.startFor(event.getEnvironment());
  }

  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER + 1;
  }

  /**
   * Starts the common warm-up, once for all applications of a process. Spring Boot creates
   * extensions of this type before all others: with two processors, one is idle only during the
   * first second.
   */
  static final class Early implements BootstrapRegistryInitializer {

    static {
      WarmUps.start(CommonWarmUp::run);
    }

    /** Runs before the application binds its first property. */
    @Override
    public void initialize(BootstrapRegistry registry) {
      SharedBinder.initialize();
    }
  }
}
