package dev.latchkey.autoconfigure.diagnostics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;

/**
 * The loggers with which Spring repeats the message of an exception that fails startup. Spring
 * Boot's report has the same message, so they are turned off where neither {@link LogbackMask} nor
 * {@link Log4j2Mask} can mask them.
 */
final class FailureLoggers {

  private FailureLoggers() {}

  /** Turns the loggers off, and returns what restores their levels. */
  static Runnable mute(LoggingSystem logging, ApplicationContext context) {
    Map<String, @Nullable LogLevel> levels = new HashMap<>();
    for (String name :
        List.of(
            context.getClass().getName(),
            "org.springframework.boot.tomcat.servlet.DeferredServletContainerInitializers",
            "org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean")) {
      LoggerConfiguration before = logging.getLoggerConfiguration(name);
      LogLevel level = before != null ? before.getConfiguredLevel() : null;
      if (level != LogLevel.OFF) { // another application in this JVM may be starting
        levels.put(name, level);
        logging.setLogLevel(name, LogLevel.OFF);
      }
    }
    return () -> levels.forEach(logging::setLogLevel);
  }
}
