package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class UnknownVaultPropertiesTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "latchkey.require-external-credentials | latchkey.vault.require-external-credentials",
        "latchkey.ssl.bundle | latchkey.vault.ssl.bundle",
        "latchkey.ssl.trust-store | Below latchkey.vault.ssl, there are: bundle"
      })
  void failsWithTheWholeNameWhenVaultIsLeftOut(String property, String action) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(LookupAutoConfiguration.class))
        .withPropertyValues(property + "=true")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasMessageStartingWith("There is no property " + property)
                    .isInstanceOfSatisfying(
                        LatchkeyException.class,
                        refusal -> assertThat(refusal.action()).contains(action)));
  }
}
