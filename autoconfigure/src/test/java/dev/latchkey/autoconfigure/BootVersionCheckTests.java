package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.LibraryVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code .ci/older-spring-boot} starts an application with real versions. */
class BootVersionCheckTests {

  @ParameterizedTest
  @ValueSource(strings = {"2.3.12.RELEASE", "2.7.18", "3.5.7", "3.10.0", "4.0.0", "4.0.11"})
  void refusesAVersionBefore41(String version) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> BootVersionCheck.check(new LibraryVersion(version)))
        .withMessage("Latchkey requires Spring Boot 4.1 or later, found " + version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.1.0", "4.1.2", "4.2.0-M1", "10.0.0", "null"})
  void acceptsALaterOrUnknownVersion(String version) {
    assertThatNoException().isThrownBy(() -> BootVersionCheck.check(new LibraryVersion(version)));
  }
}
