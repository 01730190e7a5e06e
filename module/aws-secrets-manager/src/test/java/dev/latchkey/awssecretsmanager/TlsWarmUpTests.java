package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.latchkey.warmup.internal.WarmUp;
import dev.latchkey.warmup.internal.WarmUps;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

class TlsWarmUpTests {

  /** A failure would only be seen as a slower startup. */
  @Test
  void isRegisteredAndRunsToItsEnd() {
    assertThat(WarmUps.all()).hasAtLeastOneElementOfType(TlsWarmUp.class);
    assertThatCode(new TlsWarmUp()::run).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "${aws@prod/db#password}, latchkey.aws.region, eu-central-1, true",
    "${aws@prod/db#password}, latchkey.aws.endpoint, https://vpce.example.org, true",
    "${aws@prod/db#password}, latchkey.aws.endpoint, http://localhost:4566, false",
    "${dir@db#password}, latchkey.aws.region, eu-central-1, false"
  })
  void isUsefulOnlyWhenSecretsManagerIsReachedWithTls(
      String reference, String property, String value, boolean useful) {
    ConfigurableEnvironment environment = WarmUp.environmentWith("app.password", reference);
    environment.getPropertySources().addLast(new MapPropertySource("aws", Map.of(property, value)));

    assertThat(new TlsWarmUp().isUseful(environment)).isEqualTo(useful);
  }
}
