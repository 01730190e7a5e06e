package dev.latchkey.autoconfigure.diagnostics;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.latchkey.env.internal.text.SecretTexts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/** Masks secrets in the lines and stack traces that other code passes to Logback. */
final class LogbackMask extends TurboFilter {

  private final SecretTexts secrets;

  private LogbackMask(SecretTexts secrets) {
    this.secrets = secrets;
  }

  /** Starts masking, and returns what stops it. */
  static Runnable install(SecretTexts secrets) {
    LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    LogbackMask filter = new LogbackMask(secrets);
    filter.start();
    logging.addTurboFilter(filter);
    return () -> logging.getTurboFilterList().remove(filter);
  }

  /**
   * A filter cannot change a line, so this one passes a masked copy on, and denies the original.
   */
  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    Throwable failure = thrown != null ? thrown : MessageFormatter.getThrowableCandidate(arguments);
    if ((failure == null && format == null)
        || !level.isGreaterOrEqual(logger.getEffectiveLevel())
        || !MaskedLine.covers(logger.getName())) {
      return FilterReply.NEUTRAL;
    }
    String message = String.valueOf(MessageFormatter.arrayFormat(format, arguments).getMessage());
    MaskedLine line =
        MaskedLine.of(message, failure, level.isGreaterOrEqual(Level.WARN), secrets.mask())
            .orElse(null);
    if (line == null) {
      return FilterReply.NEUTRAL;
    }
    LoggingEvent copy =
        new LoggingEvent(Logger.FQCN, logger, level, line.message(), line.failure(), null);
    Optional.ofNullable(marker).ifPresent(copy::addMarker);
    logger.callAppenders(copy);
    return FilterReply.DENY;
  }
}
