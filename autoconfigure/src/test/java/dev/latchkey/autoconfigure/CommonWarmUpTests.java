package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistryInitializer;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.io.support.SpringFactoriesLoader;

class CommonWarmUpTests {

  @Test
  void listensToEveryApplicationAfterLogging() {
    assertThat(new SpringApplication().getListeners())
        .<Class<?>>map(Object::getClass)
        .containsSubsequence(LoggingApplicationListener.class, WarmUpListener.class);
  }

  @Test
  void isStartedByTheFirstExtensionsThatAnApplicationCreates() {
    assertThat(SpringFactoriesLoader.loadFactories(BootstrapRegistryInitializer.class, null))
        .hasAtLeastOneElementOfType(WarmUpListener.Early.class);
  }

  /** A failure would only be seen as a slower startup. */
  @Test
  void runsToItsEndWithoutLoggingAtDebug() {
    assertThat(loggedBy(() -> LoggerFactory.getLogger("org.springframework.beans").debug("probe")))
        .containsExactly("probe");

    assertThat(loggedBy(CommonWarmUp::run)).isEmpty();
  }

  @Test
  void readsNoPropertyOfTheApplication() {
    TestPropertyValues.of("latchkey.refresh.intervall=1s", "app.password=${unknown@path#field}")
        .applyToSystemProperties(
            () -> {
              assertThatCode(CommonWarmUp::run).doesNotThrowAnyException();
            });
  }

  /** With the level that Logback has while Spring Boot initializes it. */
  private static List<String> loggedBy(Runnable work) {
    Thread thread = Thread.currentThread();
    List<String> messages = new ArrayList<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (Thread.currentThread() == thread && event.getLevel() != Level.TRACE) {
              messages.add(event.getFormattedMessage());
            }
          }
        };
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    Level before = root.getLevel();
    appender.start();
    root.addAppender(appender);
    root.setLevel(Level.DEBUG);
    try {
      work.run();
      return messages;
    } finally {
      root.setLevel(before);
      root.detachAppender(appender);
    }
  }
}
