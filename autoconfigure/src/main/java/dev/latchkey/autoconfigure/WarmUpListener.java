package dev.latchkey.autoconfigure;

import dev.latchkey.warmup.internal.WarmUps;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Starts the warm-ups. The common one starts immediately: with two processors, one is idle only
 * during the first second. The others may log, and wait until logging is initialized.
 */
final class WarmUpListener implements ApplicationListener<SpringApplicationEvent>, Ordered {

  @Override
  public void onApplicationEvent(SpringApplicationEvent event) {
    if (event instanceof ApplicationStartingEvent) {
      Common.startOnce();
    } else if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
      WarmUps.startFor(prepared.getEnvironment());
    }
  }

  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER + 1;
  }

  /** Initialized once for all applications of a process, like the classes that it loads. */
  private static final class Common {

    static {
      WarmUps.start(CommonWarmUp::run);
    }

    static void startOnce() {}
  }
}
