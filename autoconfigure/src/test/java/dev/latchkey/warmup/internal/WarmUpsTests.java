package dev.latchkey.warmup.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

@ExtendWith(OutputCaptureExtension.class)
class WarmUpsTests {

  /** A failure would only be seen as a slower startup. */
  @Test
  void runsEachToItsEndWithoutLoggingAKeyset(CapturedOutput output) {
    assertThat(WarmUps.all()).hasSize(1).allSatisfy(WarmUp::run);
    assertThat(output).doesNotContainPattern("(INFO|WARN|ERROR).*warm-up");
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.enabled, false, 0",
    "latchkey.enabled, ${vault@secret/a#b}, 1",
    "latchkey.owner, shop, 1"
  })
  void startsUnlessLatchkeyIsDisabled(String property, String value, int count) {
    List<Runnable> started = new ArrayList<>();
    ConfigurableEnvironment environment =
        WarmUp.environmentWith("latchkey.keysets.orders.template", "AES256_GCM");
    TestPropertyValues.of(property + "=" + value).applyTo(environment);

    WarmUps.start(WarmUps.all(), environment, started::add);

    assertThat(started).hasSize(count);
  }

  @Test
  void startsNoneForKeysetsWhenThereAreNone() {
    List<Runnable> started = new ArrayList<>();

    WarmUps.start(WarmUps.all(), WarmUp.environmentWith("latchkey.owner", "shop"), started::add);

    assertThat(started).isEmpty();
  }

  @Test
  void savesNoTimeWithOneProcessor() {
    assertThat(WarmUps.canSaveTime(1)).isFalse();
    assertThat(WarmUps.canSaveTime(2)).isTrue();
  }

  @Test
  void isTurnedOffWithThePreinitializationOfSpringBoot() {
    TestPropertyValues.of("spring.backgroundpreinitializer.ignore=true")
        .applyToSystemProperties(
            () -> {
              assertThat(WarmUps.canSaveTime(2)).isFalse();
            });
  }

  @Test
  void ignoresAMissingLibrary() {
    WarmUp failing =
        new WarmUp() {
          @Override
          public boolean isUseful(Environment environment) {
            return true;
          }

          @Override
          public void run() {
            throw new NoClassDefFoundError();
          }
        };
    Environment environment = WarmUp.environmentWith("server.port", "0");
    assertThatCode(() -> WarmUps.start(List.of(failing), environment, Runnable::run))
        .doesNotThrowAnyException();
  }
}
