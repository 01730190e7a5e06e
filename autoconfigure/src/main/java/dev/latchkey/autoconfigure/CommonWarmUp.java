package dev.latchkey.autoconfigure;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.autoconfigure.internal.StandaloneLookups;
import dev.latchkey.autoconfigure.internal.StartupSummary;
import dev.latchkey.autoconfigure.internal.UnknownProperties;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationHealthAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationMetricsAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.warmup.internal.WarmUp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Rehearses what Latchkey does in every application, in the order of a startup. Unlike a {@link
 * WarmUp}, it runs while Spring Boot initializes logging, so it must log nothing, not even at
 * {@code DEBUG}: Logback would print a warning.
 */
final class CommonWarmUp {

  private static final String REFERENCE = "vault@secret/warm-up#field";

  /** A class from each of the libraries that the actuator's starter adds. */
  private static final List<String> ACTUATOR =
      List.of(
          "org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration",
          "org.springframework.boot.health.contributor.HealthIndicator",
          "io.micrometer.core.instrument.binder.MeterBinder");

  private CommonWarmUp() {}

  static void run() {
    SharedBinder.initialize();
    ConfigurableEnvironment environment =
        WarmUp.environmentWith("latchkey.refresh.interval", "60s");
    GenericApplicationContext context = new GenericApplicationContext();
    context.setEnvironment(environment);
    BeanDefinitionRegistryPostProcessor lookups = StandaloneLookups.in(context);
    lookups.postProcessBeanDefinitionRegistry(context);
    ConfiguredReferences.in(WarmUp.environmentWith("warm-up", "${" + REFERENCE + "}"));
    if (!AotDetector.useGeneratedArtifacts()) {
      readBeanDefinitions(context);
    }
    new UnknownProperties(environment, CommonWarmUp.class.getClassLoader())
        .postProcessBeanDefinitionRegistry(context);
    ConfiguredKeysets.from(environment);
    lookups.postProcessBeanFactory(context.getBeanFactory());
    Binder.get(environment).bindOrCreate("latchkey.refresh", RefreshProperties.class);
    summarize();
  }

  /** The context is never refreshed: it creates no bean, and leaves nothing to close. */
  private static void readBeanDefinitions(GenericApplicationContext context) {
    AnnotatedBeanDefinitionReader classes = new AnnotatedBeanDefinitionReader(context);
    classes.register(
        LookupAutoConfiguration.class,
        RotatingKeyAutoConfiguration.class,
        RotatingSecretAutoConfiguration.class,
        KeysetAutoConfiguration.class,
        RotationStatusAutoConfiguration.class,
        SecretClientAutoConfiguration.class);
    if (ACTUATOR.stream()
        .allMatch(type -> ClassUtils.isPresent(type, CommonWarmUp.class.getClassLoader()))) {
      classes.register(
          RotationEndpointAutoConfiguration.class,
          RotationHealthAutoConfiguration.class,
          RotationMetricsAutoConfiguration.class);
    }
    ConfigurationClassPostProcessor reader = new ConfigurationClassPostProcessor();
    reader.setEnvironment(context.getEnvironment());
    reader.processConfigBeanDefinitions(context);
    for (String bean : context.getBeanDefinitionNames()) {
      Class<?> type = context.getBeanFactory().getType(bean, false);
      if (type != null) { // Spring looks for annotations on the members of each bean
        type.getDeclaredMethods();
        type.getDeclaredFields();
      }
    }
  }

  private static void summarize() {
    RotationService none = new RotationService(new KeysetRegistry(Map.of()), List.of(), () -> null);
    LookupStatus lookup =
        new LookupStatus("warm-up", SecretReference.parse(REFERENCE), 1L, Instant.EPOCH, false);
    StartupSummary.rehearse(
        RotationDescriptor.of(none, Map.of(), List.of(lookup), Optional.empty()));
  }
}
