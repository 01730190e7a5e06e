package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.env.internal.text.SecretTexts;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps looked-up secrets out of the lines in which Spring logs a failed startup, before {@link
 * SecretBindFailureAnalyzer} masks the report. Changes logging only from the first lookup until
 * startup has ended.
 */
final class StartupLogGuard implements SpringApplicationRunListener {

  private static final String LOGBACK = "ch.qos.logback.classic.LoggerContext";

  private Runnable restore = () -> {};
  private boolean hasEnded;

  /** Spring Boot 2 requires these parameters, before Latchkey can refuse that version. */
  StartupLogGuard(SpringApplication application, String[] args) {}

  @Override
  public void contextLoaded(ConfigurableApplicationContext context) {
    PropertyLookups.in(context.getEnvironment())
        .map(PropertyLookups::secrets)
        .ifPresent(secrets -> secrets.onceInUse(() -> begin(context, secrets)));
  }

  private synchronized void begin(ConfigurableApplicationContext context, SecretTexts secrets) {
    if (!hasEnded) {
      restore =
          LoggerFactory.getILoggerFactory().getClass().getName().equals(LOGBACK)
              ? LogbackMask.install(secrets)
              : FailureLoggers.mute(LoggingSystem.get(getClass().getClassLoader()), context);
    }
  }

  @Override
  public void started(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
    end();
  }

  @Override
  public void failed(@Nullable ConfigurableApplicationContext context, Throwable exception) {
    end();
  }

  private synchronized void end() {
    hasEnded = true;
    restore.run();
    restore = () -> {};
  }
}
