package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.store.internal.disk.ProcessKind.TrainingSigns;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;

/** A training run in this JVM. It writes no cache, and ends where Spring would halt the JVM. */
final class Training {

  static final TrainingSigns SIGNS =
      new TrainingSigns("onRefresh", () -> List.of("-XX:AOTCacheOutput=app.aot"));

  private Training() {}

  /** Inspects the application at the point of its exit, or throws why it did not get there. */
  static void run(
      SpringApplication application,
      Consumer<ConfigurableApplicationContext> inspection,
      String... arguments) {
    application.addBootstrapRegistryInitializer(it -> it.register(TrainingSigns.class, _ -> SIGNS));
    ApplicationContextInitializer<ConfigurableApplicationContext> exit =
        context ->
            context
                .getBeanFactory()
                .registerSingleton(
                    AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME,
                    new DefaultLifecycleProcessor() {
                      @Override
                      public void onRefresh() {
                        inspection.accept(context);
                        throw new AbandonedRunException(context);
                      }
                    });
    application.addInitializers(exit);
    try (ConfigurableApplicationContext started = application.run(arguments)) {
      throw new AssertionError("The application has started: " + started);
    } catch (AbandonedRunException ex) {
      assertThat(ex.getApplicationContext()).isNotNull();
    } finally {
      LoggingSystem.get(Training.class.getClassLoader()).setLogLevel("dev.latchkey", null);
    }
  }
}
