package dev.latchkey.rabbitmq;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;

/**
 * Keeps debug lines off the console unless they may show a text. Under load, they amount to
 * hundreds of megabytes, which Maven copies into its report.
 */
final class QuietConsole extends Filter<ILoggingEvent> {

  private final String text;

  private QuietConsole(String text) {
    this.text = text;
  }

  /** Lasts until the next application configures logging. */
  static void exceptFor(String text) {
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    root.getAppender("CONSOLE").addFilter(new QuietConsole(text));
  }

  @Override
  public FilterReply decide(ILoggingEvent event) {
    return event.getLevel().isGreaterOrEqual(Level.INFO)
            || event.getThrowableProxy() != null
            || String.valueOf(event.getFormattedMessage()).contains(text)
        ? FilterReply.NEUTRAL
        : FilterReply.DENY;
  }
}
