package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;

@ExtendWith(OutputCaptureExtension.class)
class CommonWarmUpTests {

  @Test
  void listensToEveryApplication() {
    assertThat(new SpringApplication().getListeners())
        .hasAtLeastOneElementOfType(CommonWarmUp.class);
  }

  /** A failure would only be seen as a slower startup. */
  @Test
  void runsToItsEndWithoutLoggingASummary(CapturedOutput output) {
    CommonWarmUp.run();

    assertThat(output).doesNotContain("Latchkey: ");
  }

  @Test
  void readsNoPropertyOfTheApplication() {
    TestPropertyValues.of("latchkey.refresh.intervall=1s", "app.password=${unknown@path#field}")
        .applyToSystemProperties(
            () -> {
              assertThatCode(CommonWarmUp::run).doesNotThrowAnyException();
            });
  }
}
