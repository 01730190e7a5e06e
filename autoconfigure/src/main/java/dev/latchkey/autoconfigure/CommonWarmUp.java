package dev.latchkey.autoconfigure;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.autoconfigure.internal.StandaloneLookups;
import dev.latchkey.autoconfigure.internal.StartupSummary;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.warmup.internal.WarmUp;
import dev.latchkey.warmup.internal.WarmUps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.aot.AotDetector;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Rehearses what Latchkey does in every application, in the order of a startup. Unlike a {@link
 * WarmUp}, it does not wait for the application's properties: with two processors, one is idle only
 * during the first second.
 */
final class CommonWarmUp implements ApplicationListener<ApplicationStartingEvent> {

  private static final String REFERENCE = "vault@secret/warm-up#field";

  @Override
  public void onApplicationEvent(ApplicationStartingEvent event) {
    WarmUps.start(CommonWarmUp::run);
  }

  static void run() {
    ConfigurableEnvironment environment =
        WarmUp.environmentWith("latchkey.refresh.interval", "60s");
    if (!AotDetector.useGeneratedArtifacts()) {
      readBeanDefinitions(environment);
    }
    Binder.get(environment).bindOrCreate("latchkey.refresh", RefreshProperties.class);
    ConfiguredReferences.in(WarmUp.environmentWith("warm-up", "${" + REFERENCE + "}"));
    summarize();
  }

  /**
   * A dry run, as at build time: it creates no beans other than post-processors, so it opens no
   * store, publishes no event, and leaves nothing to close.
   */
  private static void readBeanDefinitions(ConfigurableEnvironment environment) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.setDisplayName("Latchkey's warm-up");
    context.setEnvironment(environment);
    context.addBeanFactoryPostProcessor(StandaloneLookups.in(context));
    context.register(
        LookupAutoConfiguration.class,
        RotatingKeyAutoConfiguration.class,
        RotatingSecretAutoConfiguration.class,
        KeysetAutoConfiguration.class,
        RotationEndpointAutoConfiguration.class,
        SecretClientAutoConfiguration.class);
    context.refreshForAotProcessing(new RuntimeHints());
  }

  private static void summarize() {
    RotationService none = new RotationService(new KeysetRegistry(Map.of()), List.of(), () -> null);
    LookupStatus lookup =
        new LookupStatus("warm-up", SecretReference.parse(REFERENCE), 1L, Instant.EPOCH, false);
    StartupSummary.rehearse(
        RotationDescriptor.of(none, Map.of(), List.of(lookup), Optional.empty()));
  }
}
