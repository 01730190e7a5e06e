package dev.latchkey.action.internal;

import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;

/** Limits the log of an action to warnings, and to Latchkey's lines about keys and runs. */
final class QuietLog {

  private static final String ROOT = LoggingSystem.ROOT_LOGGER_NAME;

  private QuietLog() {}

  /**
   * Changes the levels of the initialized logging system. Default properties would override the
   * levels in a file such as {@code logback.xml}.
   *
   * @return the task that restores the levels
   */
  static Runnable begin(Environment environment, ClassLoader classes) {
    if (environment.containsProperty("logging.level.root") || !isAtInfo(ROOT)) {
      return () -> {};
    }
    List<String> kept =
        Stream.of("action", "key", "reencryption", "fields.internal.mapping.ConverterGate")
            .map("dev.latchkey."::concat)
            .filter(QuietLog::isAtInfo)
            .toList();
    LoggingSystem logging = LoggingSystem.get(classes);
    kept.forEach(each -> logging.setLogLevel(each, LogLevel.INFO));
    logging.setLogLevel(null, LogLevel.WARN);
    return () -> {
      logging.setLogLevel(null, LogLevel.INFO);
      kept.forEach(each -> logging.setLogLevel(each, null));
    };
  }

  private static boolean isAtInfo(String name) {
    Logger logger = LoggerFactory.getLogger(name);
    return logger.isInfoEnabled() && !logger.isDebugEnabled();
  }
}
