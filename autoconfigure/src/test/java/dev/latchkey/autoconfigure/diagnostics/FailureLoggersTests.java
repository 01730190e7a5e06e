package dev.latchkey.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;

@ExtendWith(OutputCaptureExtension.class)
class FailureLoggersTests {

  private static final String LOGGER = GenericApplicationContext.class.getName();

  private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());

  @AfterEach
  void resetLevel() {
    logging.setLogLevel(LOGGER, null);
  }

  @Test
  void hidesTheWarningUntilTheLevelsAreRestored(CapturedOutput output) {
    logging.setLogLevel(LOGGER, LogLevel.WARN);

    Runnable restore = FailureLoggers.mute(logging, new GenericApplicationContext());
    Runnable restoreOther = FailureLoggers.mute(logging, new GenericApplicationContext());
    failWith("while-muted");
    restore.run();
    restoreOther.run();
    failWith("afterwards");

    assertThat(output).contains("afterwards").doesNotContain("while-muted");
    assertThat(logging.getLoggerConfigurations())
        .filteredOn(each -> each.getName().matches(LOGGER + "|.*DeferredServletContainer.*"))
        .extracting(each -> String.valueOf(each.getConfiguredLevel()))
        .containsExactlyInAnyOrder("WARN", "null");
  }

  private static void failWith(String message) {
    GenericApplicationContext context = new GenericApplicationContext();
    context.registerBean(
        InitializingBean.class,
        () ->
            () -> {
              throw new IllegalStateException(message);
            });
    assertThatThrownBy(context::refresh).hasMessageContaining(message);
  }
}
