package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.LibraryVersion;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code .ci/older-spring-boot} starts an application with real versions. */
class BootVersionCheckTests {

  private final ClassLoader loader = getClass().getClassLoader();

  @ParameterizedTest
  @ValueSource(strings = {"2.3.12.RELEASE", "2.7.18", "3.5.7", "3.10.0"})
  void refusesAVersionBefore4(String version) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> BootVersionCheck.check(new LibraryVersion(version), loader))
        .withMessage("Latchkey requires Spring Boot 4.1 or later, found " + version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.0.0", "4.1.2", "4.2.0-M1", "10.0.0", "null"})
  void acceptsALaterOrUnknownVersion(String version) {
    assertThatNoException()
        .isThrownBy(() -> BootVersionCheck.check(new LibraryVersion(version), loader));
  }

  @Test
  void refusesAModuleThatRequiresMore(@TempDir Path module) throws IOException {
    Path directory = Files.createDirectory(module.resolve("META-INF"));
    Files.writeString(directory.resolve("latchkey-boot.properties"), "latchkey-jpa=4.1");
    try (URLClassLoader withModule = new URLClassLoader(new URL[] {module.toUri().toURL()})) {
      BootVersionCheck.check(new LibraryVersion("4.1.0"), withModule);
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> BootVersionCheck.check(new LibraryVersion("4.0.5"), withModule))
          .withMessage("latchkey-jpa requires Spring Boot 4.1 or later, found 4.0.5");
    }
  }
}
