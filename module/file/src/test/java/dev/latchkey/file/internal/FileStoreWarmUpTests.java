package dev.latchkey.file.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.latchkey.warmup.internal.WarmUp;
import dev.latchkey.warmup.internal.WarmUps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.ConfigurableEnvironment;

class FileStoreWarmUpTests {

  /** A failure would only be seen as a slower startup. */
  @Test
  void isRegisteredAndRunsToItsEnd() {
    assertThat(WarmUps.all()).hasAtLeastOneElementOfType(FileStoreWarmUp.class);
    assertThatCode(new FileStoreWarmUp()::run).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.owner=shop, true",
    "latchkey.store.type=file, true",
    "latchkey.store.type=jdbc, false",
    "latchkey.vault.uri=https://vault.example.org, false"
  })
  void isUsefulOnlyWhenTheApplicationMayUseTheModule(String property, boolean useful) {
    ConfigurableEnvironment environment =
        WarmUp.environmentWith("latchkey.keysets.orders.template", "AES256_GCM");
    TestPropertyValues.of(property).applyTo(environment);
    assertThat(new FileStoreWarmUp().isUseful(environment)).isEqualTo(useful);
  }
}
