package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;

@ExtendWith(OutputCaptureExtension.class)
final class QuietLogTests {

  private static final Logger logger = LoggerFactory.getLogger("com.example.shop");

  private final Shop shop = new Shop();

  /** The next startup initializes logging again, so that no level reaches another test. */
  @AfterEach
  void resetLogging() {
    LoggingSystem.get(getClass().getClassLoader()).cleanUp();
    new Shop().deploy();
  }

  @Test
  void logsOnlyWarningsAndWhoDidWhatToTheKeys(CapturedOutput log) {
    rotateWith("logging.level.org.example=debug");

    assertThat(log.getErr())
        .contains("Stock is low", "rotate on orders (requested by ", "rotated to key")
        .doesNotContain("Shop is open", "Starting ", "loaded from the store");
    assertThat(logger.isInfoEnabled()).as("after the action").isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "logging.level.root=info, true, true",
    "logging.level.ROOT=info, true, true",
    "logging.level.root=error, false, false",
    "logging.level.com.example=info, true, true",
    "logging.level.dev.latchkey=warn, false, false"
  })
  void keepsTheLevelsOfProperties(
      String level, boolean logsShop, boolean logsKeys, CapturedOutput log) {
    rotateWith(level);

    assertThat(log.getErr().contains("Shop is open")).isEqualTo(logsShop);
    assertThat(log.getErr().contains("rotated to key")).isEqualTo(logsKeys);
  }

  @Test
  void keepsTheLevelOfALoggingFile(@TempDir Path directory, CapturedOutput log) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("logback.xml"),
            """
            <configuration>
              <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
              <include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
              <root level="INFO"><appender-ref ref="CONSOLE"/></root>
            </configuration>
            """);

    rotateWith("logging.config=" + file.toUri());

    assertThat(log.getErr()).contains("Shop is open");
  }

  @ParameterizedTest
  @ValueSource(strings = {"logback.xml", "logback-spring.xml", "other.xml"})
  void keepsTheLevelOfAFileThatSpringBootFinds(String name, @TempDir Path directory)
      throws IOException {
    shop.deploy();
    Files.createFile(directory.resolve(name));
    URL[] path = {directory.toUri().toURL()};

    try (URLClassLoader classes = new URLClassLoader(path, getClass().getClassLoader())) {
      QuietLog.begin(new StandardEnvironment(), classes);
    }

    assertThat(logger.isInfoEnabled()).isEqualTo(name.startsWith("logback"));
  }

  private void rotateWith(String property) {
    shop.deploy();
    shop.sources.add(Talkative.class);
    shop.properties.add(property);
    assertThat(shop.act("action=rotate", "keyset=orders").code()).isZero();
  }

  static final class Talkative {
    Talkative() {
      logger.info("Shop is open");
      logger.warn("Stock is low");
    }
  }
}
