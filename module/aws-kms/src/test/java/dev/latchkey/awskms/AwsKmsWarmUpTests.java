package dev.latchkey.awskms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.latchkey.warmup.internal.WarmUp;
import dev.latchkey.warmup.internal.WarmUps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.ConfigurableEnvironment;

class AwsKmsWarmUpTests {

  /** A failure would only be seen as a slower startup. */
  @Test
  void isRegisteredAndRunsToItsEnd() {
    assertThat(WarmUps.all()).hasAtLeastOneElementOfType(AwsKmsWarmUp.class);
    assertThatCode(new AwsKmsWarmUp()::run).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.kms.type=AWS, true",
    "latchkey.kms.type=${KMS}, true",
    "latchkey.kms.type=file, false",
    "latchkey.store.type=file, false"
  })
  void isUsefulOnlyWhenTheApplicationMayUseTheModule(String property, boolean useful) {
    ConfigurableEnvironment environment =
        WarmUp.environmentWith("latchkey.keysets.orders.template", "AES256_GCM");
    TestPropertyValues.of(property).applyTo(environment);
    assertThat(new AwsKmsWarmUp().isUseful(environment)).isEqualTo(useful);
  }
}
