package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.latchkey.warmup.internal.WarmUp;
import dev.latchkey.warmup.internal.WarmUps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwsSecretsWarmUpTests {

  /** A failure would only be seen as a slower startup. */
  @Test
  void isRegisteredAndRunsToItsEnd() {
    assertThat(WarmUps.all()).hasAtLeastOneElementOfType(AwsSecretsWarmUp.class);
    assertThatCode(new AwsSecretsWarmUp()::run).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "app.password, ${aws@prod/orders-db#password}, true",
    "latchkey.secrets.orders-db.reference, aws@prod/orders-db, true",
    "spring.config.import, latchkey:aws@prod/orders, true",
    "app.mail, ops-aws@example.com, false",
    "app.password, ${vault@secret/orders-db#password}, false",
    "latchkey.aws.region, eu-central-1, false"
  })
  void isUsefulOnlyWhenAPropertyRefersToSecretsManager(
      String property, String value, boolean useful) {
    assertThat(new AwsSecretsWarmUp().isUseful(WarmUp.environmentWith(property, value)))
        .isEqualTo(useful);
  }
}
