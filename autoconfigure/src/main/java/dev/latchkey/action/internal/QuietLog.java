package dev.latchkey.action.internal;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/** Limits the log of an action to warnings, and to Latchkey's lines about keys and runs. */
final class QuietLog {

  private static final String ROOT = LoggingSystem.ROOT_LOGGER_NAME;

  private QuietLog() {}

  /**
   * Changes the levels of the initialized logging system, unless the user has chosen the root
   * level. Default properties would override the levels in a file such as {@code logback.xml}.
   *
   * @return the task that restores the levels
   */
  static Runnable begin(Environment environment, ClassLoader classes) {
    LoggingSystem logging = LoggingSystem.get(classes);
    if (Stream.of("logging.level.root", "logging.config").anyMatch(environment::containsProperty)
        || !isAtInfo(ROOT)
        || hasOwnFile(logging)) {
      return () -> {};
    }
    List<String> kept =
        Stream.of("action", "key", "reencryption", "fields.internal.mapping.ConverterGate")
            .map("dev.latchkey."::concat)
            .filter(QuietLog::isAtInfo)
            .toList();
    kept.forEach(each -> logging.setLogLevel(each, LogLevel.INFO));
    logging.setLogLevel(null, LogLevel.WARN);
    return () -> {
      logging.setLogLevel(null, LogLevel.INFO);
      kept.forEach(each -> logging.setLogLevel(each, null));
    };
  }

  /** Asks Spring Boot which file it has found. For Log4j, its defaults are a file too. */
  private static boolean hasOwnFile(LoggingSystem logging) {
    return ask(logging, "getSelfInitializationConfig")
        .or(() -> ask(logging, "getSpringInitializationConfig"))
        .filter(file -> !file.toString().contains("org/springframework/boot/logging/"))
        .isPresent();
  }

  private static Optional<Object> ask(LoggingSystem logging, String getter) {
    return Optional.ofNullable(ReflectionUtils.findMethod(logging.getClass(), getter))
        .filter(Method::trySetAccessible)
        .map(method -> ReflectionUtils.invokeMethod(method, logging));
  }

  private static boolean isAtInfo(String name) {
    Logger logger = LoggerFactory.getLogger(name);
    return logger.isInfoEnabled() && !logger.isDebugEnabled();
  }
}
