package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import dev.latchkey.test.internal.RecordingClassLoader;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/** An application does not pay at startup for features that it does not use. */
class NothingConfiguredTests {

  @Test
  void loadsNoCryptographyAndResolvesNoHostName() throws Exception {
    RecordingClassLoader classes = new RecordingClassLoader();

    classes.run(
        Idle.class,
        "--spring.main.web-application-type=none",
        "--spring.main.register-shutdown-hook=false",
        "--logging.level.dev.latchkey=info");

    assertThat(classes.loaded())
        .contains(RotationStatusAutoConfiguration.class.getName())
        .doesNotContain(InstanceName.class.getName())
        .noneMatch(name -> name.startsWith("com.google.crypto.tink."));
  }

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class
  })
  public static class Idle {

    public static void main(String[] arguments) {
      SpringApplication.run(Idle.class, arguments).close();
    }
  }
}
