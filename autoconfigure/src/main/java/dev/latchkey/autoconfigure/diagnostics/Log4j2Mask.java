package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.env.internal.text.SecretTexts;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.async.AsyncLoggerContext;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.filter.AbstractFilter;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.message.SimpleMessage;

/**
 * Masks secrets in the lines and stack traces that other code passes to Log4j2. Each configured
 * logger gets a filter, because Hibernate's lines bypass a filter of the whole configuration.
 */
final class Log4j2Mask extends AbstractFilter {

  private final SecretTexts secrets;
  private final LoggerConfig logger;

  private Log4j2Mask(SecretTexts secrets, LoggerConfig logger) {
    this.secrets = secrets;
    this.logger = logger;
  }

  /** Starts masking, and returns what stops it. */
  static Runnable install(SecretTexts secrets) {
    LoggerContext logging = (LoggerContext) LogManager.getContext(false);
    List<Log4j2Mask> filters =
        logging.getConfiguration().getLoggers().values().stream()
            .map(each -> new Log4j2Mask(secrets, each))
            .toList();
    filters.forEach(each -> each.logger.addFilter(each));
    Runnable remove = () -> filters.forEach(each -> each.logger.removeFilter(each));
    if (!(logging instanceof AsyncLoggerContext)) {
      return remove;
    }
    return () ->
        logging
            .getRootLogger()
            .logMessage(Log4j2Mask.class.getName(), Level.OFF, null, new End(remove), null);
  }

  /**
   * A filter cannot change a line, so this one passes a masked copy on, and denies the original.
   */
  @Override
  public Result filter(LogEvent event) {
    if (event.getMessage() instanceof End end) {
      end.remove.run();
      return Result.DENY;
    }
    if (event.getMessage() instanceof Masked
        || !MaskedLine.covers(String.valueOf(event.getLoggerName()))) {
      return Result.NEUTRAL;
    }
    Optional<MaskedLine> masked =
        MaskedLine.of(
            String.valueOf(event.getMessage().getFormattedMessage()),
            event.getThrown(),
            event.getLevel().isMoreSpecificThan(Level.WARN),
            secrets.mask());
    masked.ifPresent(
        line ->
            logger.log(
                new Log4jLogEvent.Builder(event)
                    .setMessage(new Masked(line.message()))
                    .setThrown(line.failure())
                    .build()));
    return masked.isPresent() ? Result.DENY : Result.NEUTRAL;
  }

  /** Asynchronous loggers filter a line when it leaves their queue, so the end is queued too. */
  private static final class End extends SimpleMessage {

    private final transient Runnable remove;

    private End(Runnable remove) {
      super("Latchkey no longer masks secrets");
      this.remove = remove;
    }
  }

  /** The message of a copy, which passes the filters again. */
  private static final class Masked extends SimpleMessage {

    private Masked(String text) {
      super(text);
    }
  }
}
