package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.store.internal.disk.Disks;
import dev.latchkey.store.internal.disk.Mounts;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class EmbeddedStoreDefaultTests {

  private final MockEnvironment environment = new MockEnvironment();

  private boolean fromBuildDirectory;

  @Test
  void isTheDefaultWhenOnADevelopersMachine() {
    assertThatNoException().isThrownBy(() -> check(false));
  }

  @Test
  void failsWhenAProfileIsActive() {
    environment.setActiveProfiles("prod");

    fails(false, "the profile 'prod' is active", "    latchkey.store.type=file\n");
  }

  @Test
  void failsWhenSeveralProfilesAreActive() {
    environment.setActiveProfiles("eu", "prod");

    fails(false, "the profiles 'eu', 'prod' are active", "    latchkey.store.type=file\n");
  }

  @Test
  void failsWhenACloudPlatformIsDetected() {
    environment
        .getPropertySources()
        .addLast(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1", "KUBERNETES_SERVICE_PORT", "443")));
    environment.withProperty("latchkey.store.file.directory", "/data/latchkey");

    fails(false, "this is a cloud platform (KUBERNETES)", "    latchkey.store.type=file\n");
  }

  @Test
  void failsInAContainerWhenNoDirectoryIsGiven() {
    fails(true, "in a container", "    latchkey.store.file.directory=/path/on/a/volume\n");
  }

  @Test
  void saysThatTheKeyMustOutliveTheContainer() {
    assertThatThrownBy(() -> check(true))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).contains("latchkey.store.file.key="));
  }

  @Test
  void isTheDefaultInAContainerWhenItsDirectoryIsGiven() {
    environment
        .getPropertySources()
        .addLast(
            new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                Map.of("LATCHKEY_STORE_FILE_DIRECTORY", "/data/latchkey")));

    assertThatNoException().isThrownBy(() -> check(true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "dev", "development", "local", "dev,local", "dev,api-docs"})
  void isTheDefaultFromABuildDirectoryWithTheProfilesOfADeveloper(String profiles) {
    fromBuildDirectory = true;
    environment.setProperty("spring.profiles.active", profiles);

    assertThatNoException().isThrownBy(() -> check(false));
    assertThatNoException().isThrownBy(() -> check(true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "spring.profiles.active;     prod;       the profile 'prod' is active",
        "spring.profiles.active;     dev,qa;     the profiles 'dev', 'qa' are active",
        "spring.profiles.active;     devops;     the profile 'devops' is active",
        "spring.profiles.default;    prod;       in a container",
        "spring.main.cloud-platform; kubernetes; this is a cloud platform (KUBERNETES)"
      })
  void failsFromABuildDirectoryWhenItMayBeDeployed(String property, String value, String reason) {
    fromBuildDirectory = true;
    environment.setProperty(property, value);

    assertThatThrownBy(() -> check(true)).hasMessageEndingWith("(%s)", reason);
  }

  @Test
  void failsWhenAPackagedApplicationHasTheProfileOfADeveloper() {
    environment.setActiveProfiles("dev");

    fails(false, "a jar, and the profile 'dev' is active", "    latchkey.store.type=file\n");
  }

  @Test
  void isTheDefaultWhenThePlatformIsNone() {
    environment.setProperty("spring.main.cloud-platform", "none");

    assertThatNoException().isThrownBy(() -> check(false));
  }

  @ParameterizedTest
  @CsvSource({"HEROKU, false", "KUBERNETES, true"})
  void advisesTheDatabaseWhenTheStoreWouldBeLost(CloudPlatform platform, boolean hasVolumes) {
    environment.setProperty("spring.main.cloud-platform", platform.name());
    Optional<Disks> disks = Optional.of(new Disks(platform, false, new Mounts("")));

    assertThatThrownBy(
            () ->
                new EmbeddedStoreDefault(environment, ProcessKind.SERVER, false).check(() -> disks))
        .hasMessageContaining("or latchkey.store.type=jdbc")
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> {
              assertThat(ex.action()).contains("latchkey.kms.type=master-key");
              assertThat(List.of("store.type=file", "/path/on/a/volume"))
                  .allMatch(line -> ex.action().contains(line) == hasVolumes);
            });
  }

  private void check(boolean inContainer) {
    ProcessKind kind = fromBuildDirectory ? ProcessKind.DEVELOPMENT : ProcessKind.SERVER;
    new EmbeddedStoreDefault(environment, kind, inContainer).check(Optional::empty);
  }

  private void fails(boolean inContainer, String reason, String line) {
    assertThatThrownBy(() -> check(inContainer))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains(
                        line,
                        "create-keys-at=file:/path/on/a/volume/application",
                        "    latchkey.vault.uri=https://",
                        "latchkey.store.type=memory"))
        .hasMessageStartingWith(
            "No store is configured: add latchkey.vault.uri, or latchkey.store.type=jdbc")
        .satisfies(ex -> assertThat(ex.getMessage()).hasSizeLessThan(120))
        .hasMessageContaining(reason);
  }
}
