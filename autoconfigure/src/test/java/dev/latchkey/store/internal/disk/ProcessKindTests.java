package dev.latchkey.store.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.Purpose;
import dev.latchkey.property.internal.ProcessPurpose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

class ProcessKindTests {

  private final MockEnvironment environment = new MockEnvironment();

  /** The letters are for classes, a jar, classes in a container, and a jar in a container. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''           | latchkey.store.type=file                | DDDS
          ''           | latchkey.vault.uri=${VAULT_ADDR}        | DDDS
          dev          | a=b                                     | DDDS
          local        | latchkey.store.type=jdbc                | DDDS
          dev,api-docs | latchkey.store.type=FILE                | DDDD
          h2           | a=b                                     | DDSS
          h2           | latchkey.store.type=file                | DDSS
          live         | latchkey.store.type=jdbc                | DSSS
          live         | latchkey.store.file.directory=/var/keys | DSSS
          local,prod   | latchkey.store.type=file                | SSSS
          dev,prod-eu  | latchkey.store.type=file                | SSSS
          UAT          | latchkey.store.type=file                | SSSS
          ''           | spring.profiles.default=prod            | SSSS
          dev          | spring.main.cloud-platform=kubernetes   | SSSS
          """)
  void judgesAProcessInItsProject(String profiles, String property, String kinds) {
    TestPropertyValues.of("spring.profiles.active=" + profiles, property).applyTo(environment);

    for (int i = 0; i < 4; i++) {
      assertThat(ProcessKind.inProject(environment, i % 2 == 1, i >= 2).name())
          .as("case %s", i)
          .startsWith(kinds.substring(i, i + 1));
    }
  }

  @Test
  void recognizesATestWithoutSpringsFrameworkAndWithAnyProfile() {
    environment.withProperty("latchkey.store.type", "jdbc").setActiveProfiles("prod");

    assertThat(ProcessKind.of(environment)).isEqualTo(ProcessKind.TEST);
  }

  @Test
  void recognizesATrainingRun() {
    ProcessPurpose.set(Purpose.TRAINING, environment);

    assertThat(ProcessKind.of(environment)).isEqualTo(ProcessKind.TRAINING);
  }

  @ParameterizedTest
  @CsvSource({
    "'',   a=b,                      DEVELOPMENT, true",
    "dev,  latchkey.store.type=file, DEVELOPMENT, true",
    "dev,  latchkey.store.type=jdbc, DEVELOPMENT, false",
    "'',   latchkey.vault.uri=a,     SERVER,      false",
    "test, latchkey.store.type=file, SERVER,      false"
  })
  void judgesTheProperties(String profiles, String property, ProcessKind kind, boolean isOwnStore) {
    TestPropertyValues.of("spring.profiles.active=" + profiles, property).applyTo(environment);

    assertThat(ProcessKind.expected(environment)).isEqualTo(kind);
    assertThat(ProcessKind.usesDevelopersStore(environment)).isEqualTo(isOwnStore);
  }

  @Test
  void givesAServerThatIsCalledDevNoDevelopersStore() {
    environment.setActiveProfiles("dev");
    ProcessKind.SERVER.assumeIn(environment);

    assertThat(ProcessKind.usesDevelopersStore(environment)).isFalse();
  }
}
