package dev.latchkey.autoconfigure.diagnostics;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.text.SecretMask;
import dev.latchkey.env.internal.text.SecretTexts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/** Masks secrets in the warnings, errors and stack traces that other code passes to Logback. */
final class LogbackMask extends TurboFilter {

  /** Latchkey's own texts quote no secret, and their commands have to stay whole. */
  private static final String OWN_LOGGERS = LatchkeyException.class.getPackageName() + ".";

  /** Spring Boot's report has been masked, or is one of Latchkey's own texts. */
  private static final String REPORTS = "org.springframework.boot.diagnostics.";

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
    if ((failure == null && (format == null || !level.isGreaterOrEqual(Level.WARN)))
        || !level.isGreaterOrEqual(logger.getEffectiveLevel())
        || logger.getName().startsWith(OWN_LOGGERS)
        || logger.getName().startsWith(REPORTS)) {
      return FilterReply.NEUTRAL;
    }
    SecretMask mask = secrets.mask();
    FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
    String message = mask.apply(String.valueOf(line.getMessage()));
    Throwable masked = failure != null ? MaskedException.of(failure, mask) : null;
    if (mask.found().isEmpty()) {
      return FilterReply.NEUTRAL;
    }
    LoggingEvent copy = new LoggingEvent(Logger.FQCN, logger, level, message, masked, null);
    Optional.ofNullable(marker).ifPresent(copy::addMarker);
    logger.callAppenders(copy);
    return FilterReply.DENY;
  }
}
