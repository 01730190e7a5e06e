package dev.latchkey.check.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryVersionTests {

  @ParameterizedTest
  @CsvSource({
    "3.9.0, 3.10",
    "4.33.5, 4.33.6",
    "7.4.1.Final, 8",
    "4, 4.0.1",
    "3.+, 4.0",
    "1.2, 1.99999999999999999999"
  })
  void ordersVersionsByTheirNumbers(LibraryVersion earlier, LibraryVersion later) {
    assertThat(earlier.isBefore(later)).isTrue();
    assertThat(later.isBefore(earlier)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"4.2.0-M1, 4.2", "8, 8.0.0", "4.+, 4.0", "unknown, 4.0"})
  void doesNotOrderEqualOrUnknownVersions(LibraryVersion one, LibraryVersion other) {
    assertThat(one.isBefore(other)).isFalse();
    assertThat(other.isBefore(one)).isFalse();
  }
}
