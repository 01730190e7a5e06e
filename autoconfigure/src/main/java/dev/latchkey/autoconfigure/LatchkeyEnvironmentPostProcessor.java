package dev.latchkey.autoconfigure;

import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.store.internal.disk.ApplicationClass;
import java.util.Objects;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Answers references to secrets in properties. Runs as soon as configuration files and profiles are
 * known, so that what Spring Boot reads next, such as {@code logging.*}, may contain references.
 */
final class LatchkeyEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

  private final ConfigurableBootstrapContext bootstrapContext;

  LatchkeyEnvironmentPostProcessor(ConfigurableBootstrapContext bootstrapContext) {
    this.bootstrapContext = bootstrapContext;
  }

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    if (bootstrapContext.isRegistered(PropertyLookups.class)) {
      // Spring Cloud refreshes the application, and will copy the property sources into it
      Objects.requireNonNull(bootstrapContext.get(PropertyLookups.class)).answerIn(environment);
      return;
    }
    Class<?> main = application.getMainApplicationClass();
    if (main != null) {
      bootstrapContext.registerIfAbsent(
          ApplicationClass.class, InstanceSupplier.of(new ApplicationClass(main)));
    }
    BackendHolder backend = new BackendHolder(environment, bootstrapContext);
    bootstrapContext.register(BackendHolder.class, InstanceSupplier.of(backend));
    PropertyLookups lookups = backend.resolveReferences();
    bootstrapContext.addCloseListener(
        event -> {
          ConfigurableApplicationContext context = event.getApplicationContext();
          context.addBeanFactoryPostProcessor(backend.takePartIn(context, lookups));
          bootstrapContext.register(PropertyLookups.class, InstanceSupplier.of(lookups));
        });
  }

  @Override
  public int getOrder() {
    return ConfigDataEnvironmentPostProcessor.ORDER + 1;
  }
}
