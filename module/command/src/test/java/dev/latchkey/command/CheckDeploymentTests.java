package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code check} says about the first startup of a deployment, in a developer's project. */
class CheckDeploymentTests {

  /** The address does not resolve, so no server is asked. */
  private static final String VAULT = "latchkey.vault.uri=${NO_SUCH_ADDRESS}";

  private final TestProject project;
  private final Path key;

  CheckDeploymentTests(@TempDir Path root) {
    project = new TestProject(root.resolve("shop")).file("build.gradle", "");
    key = root.resolve("store.key");
    FirstStartup.createKeysets(
        Map.of(
            "latchkey.store.type", "file",
            "latchkey.store.file.directory", project.directory().resolve(".latchkey").toString(),
            "latchkey.store.file.key", key.toString()),
        "orders");
    main("spring.application.name=shop");
    project.resource("application-local.properties", "latchkey.store.type=file");
  }

  @Test
  void findsNoProblemInDevelopment() {
    assertThat(check("local").out()).contains("No problems");
  }

  @Test
  void reportsTheLineThatAServerLacksOnlyIfItHasNoKeys() {
    project.resource("application-prod.properties", "latchkey.store.type=file");
    assertThat(check("prod").code()).isZero();

    main("spring.application.name=shop-api");
    Run check = check("prod");

    assertThat(check.out())
        .contains("PROBLEM  keyset orders", "    latchkey.store.create-keys-at=file:");
    assertThat(check.code()).isOne();
    assertThat(check("local").out()).contains("No problems");
  }

  @Test
  void namesTheLineWhenItCannotAskTheStore() {
    project.resource(
        "application-prod.properties", "latchkey.store.type=jdbc\nlatchkey.kms.type=master-key");

    assertThat(check("prod").out())
        .contains(
            "skipped  keyset orders", "latchkey.store.create-keys-at=jdbc:latchkey_keysets/shop");
  }

  @Test
  void reportsTheMemoryStoreInADeploymentOnVault() {
    main("spring.application.name=shop\nlatchkey.store.type=memory");
    project.resource("application-prod.properties", "latchkey.vault.uri=https://vault.example.org");

    Run check = check("prod");

    assertThat(check.err()).contains("Keys would be lost at each restart");
    assertThat(check.code()).isOne();
  }

  @Test
  void reportsStagingWithoutAnOwnerBeforeItAsksVault() {
    main("spring.application.name=shop\nlatchkey.owner=shop-prod");
    project.resource("application-staging.properties", VAULT);

    assertThat(check("staging").out())
        .contains("PROBLEM  deployment", "    latchkey.owner=shop-staging");

    project.resource("application-staging.properties", VAULT + "\nlatchkey.owner=shop-staging");
    assertThat(check("staging").out()).doesNotContain("PROBLEM  deployment");
  }

  @ParameterizedTest
  @CsvSource({
    "false, none,   0, set latchkey.store.file.directory to an absolute path",
    "true,  none,   0, No problems",
    "false, heroku, 1, discards its disk"
  })
  void judgesTheDirectoryOfAServer(boolean isAbsolute, String platform, int code, String text) {
    Path directory = project.directory().resolve(".latchkey");
    project.resource(
        "application-prod.properties",
        "latchkey.store.type=file\nspring.main.cloud-platform=%s\nlatchkey.store.file.directory=%s"
            .formatted(platform, isAbsolute ? slashes(directory) : ".latchkey"));

    Run check = check("prod");

    assertThat(check.out()).contains(text);
    assertThat(check.code()).isEqualTo(code);
  }

  private void main(String lines) {
    project.resource(
        "application.properties",
        "%s\nlatchkey.keysets.orders.template=AES256_GCM\nlatchkey.store.file.key=%s"
            .formatted(lines, slashes(key)));
  }

  private static String slashes(Path path) {
    return path.toString().replace('\\', '/');
  }

  private Run check(String profiles) {
    return Run.of("check", "--project", project.directory(), "--profiles", profiles);
  }
}
