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
 * Keeps looked-up secrets out of the lines that are logged during startup. {@link
 * SecretBindFailureAnalyzer} masks the report of a failure. Changes logging only from the first
 * lookup until startup has ended.
 */
final class StartupLogGuard implements SpringApplicationRunListener {

  private static final String LOGBACK = "ch.qos.logback.classic.LoggerContext";

  private static final String LOG4J2 =
      "org.springframework.boot.logging.log4j2.Log4J2LoggingSystem";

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
      restore = install(context, secrets);
    }
  }

  private Runnable install(ConfigurableApplicationContext context, SecretTexts secrets) {
    if (LoggerFactory.getILoggerFactory().getClass().getName().equals(LOGBACK)) {
      return LogbackMask.install(secrets);
    }
    LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
    return logging.getClass().getName().equals(LOG4J2)
        ? Log4j2Mask.install(secrets)
        : FailureLoggers.mute(logging, context);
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
