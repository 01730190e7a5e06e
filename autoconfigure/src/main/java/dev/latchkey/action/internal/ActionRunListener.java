package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.store.internal.disk.ProcessKind.TrainingSigns;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Turns the startup of an application into an action, if its command line asks for one, or into a
 * training run.
 *
 * <p>Spring Boot 3 creates this class before Latchkey can refuse that version. So it passes no type
 * of Spring Boot 4 as a supertype, which the JVM would load to verify the call.
 */
final class ActionRunListener implements SpringApplicationRunListener, Ordered {

  private final SpringApplication application;
  private final List<String> passed;

  private @Nullable ActionLaunch launch;
  private boolean isTraining;
  private @Nullable TrainingLaunch training;

  ActionRunListener(SpringApplication application, String[] args) {
    this.application = application;
    this.passed = args == null ? List.of() : Stream.of(args).filter(Objects::nonNull).toList();
  }

  @Override
  public void starting(ConfigurableBootstrapContext bootstrapContext) {
    Jvm jvm = Objects.requireNonNull(bootstrapContext.getOrElseSupply(Jvm.class, Jvm::current));
    isTraining =
        Objects.requireNonNull(
                bootstrapContext.getOrElseSupply(TrainingSigns.class, TrainingSigns::ofThisProcess))
            .areBothPresent();
    List<String> arguments = Arguments.intendAction(passed) ? passed : jvm.options();
    if (Arguments.intendAction(arguments) && !ActionProcess.hasBegun()) {
      launch = ActionLaunch.begin(application, arguments, passed, jvm, isTraining);
    }
  }

  @Override
  public void environmentPrepared(
      ConfigurableBootstrapContext bootstrapContext, ConfigurableEnvironment environment) {
    if (launch != null) {
      launch.prepare(environment, bootstrapContext);
    } else if (isTraining) {
      training = TrainingLaunch.begin(environment, bootstrapContext);
    } else {
      ActionProcess.purpose().ifPresent(it -> ProcessPurpose.set(it, environment));
    }
  }

  @Override
  public void contextPrepared(ConfigurableApplicationContext context) {
    if (training != null) {
      training.prepare(context);
    }
    if (launch != null) {
      launch.prepare(context);
    } else if (!ActionProcess.hasBegun()) {
      refuseConfiguredAction(context.getEnvironment());
    }
  }

  /** Only warns of the variable {@code LATCHKEY_ACTION}, which a script may have for itself. */
  private static void refuseConfiguredAction(ConfigurableEnvironment environment) {
    String name = Option.ACTION.property();
    EffectiveProperty.find(ConfigurationPropertyName.of(name), environment)
        .filter(found -> Option.actions().containsKey(found.getValue().toString()))
        .ifPresent(
            found -> {
              LatchkeyException misplaced =
                  new LatchkeyException(
                      EffectiveProperty.withOrigin(
                          name + " is accepted only on the command line", found.getOrigin()),
                      "Remove it there, since an action must not repeat at each startup. To perform it once, run: java -jar app.jar --%s=%s"
                          .formatted(name, found.getValue()));
              ConfigurationPropertySource source = found.getSource();
              boolean isVariable =
                  source != null
                      && source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
              if (!isVariable && environment.getProperty("latchkey.enabled", Boolean.class, true)) {
                throw misplaced;
              }
              LoggerFactory.getLogger(ActionRunListener.class)
                  .warn("{}, and is ignored. {}", misplaced.getMessage(), misplaced.action());
            });
  }

  @Override
  public void started(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
    if (launch != null) {
      launch.leaveToChild();
    }
  }

  @Override
  public void failed(@Nullable ConfigurableApplicationContext context, Throwable exception) {
    if (launch != null) {
      launch.failed(context, exception);
    } else if (training != null) {
      training.failed();
    }
  }

  /** Precedes the listeners of events, which read the configuration, log, and restart. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
