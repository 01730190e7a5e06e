package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that would not fit into the heap. They are sparse, and so take no room. */
@Tag("slow")
class LargeFilesTests {

  private static final String INIT =
      "init --profiles prod --used-before no --vault https://vault.example.org --vault-ca ";

  @TempDir private Path home;

  private TestProject shop;

  @BeforeEach
  void create() {
    Machine.requireUnix("sparse files and /dev/zero");
    shop = new TestProject(home.resolve("shop"));
    shop.resource(
        "application.properties",
        "spring.application.name=shop\nspring.config.import=optional:classpath:more.properties");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/main/resources/application-prod.properties",
        "src/main/resources/application-prod.yml",
        "src/main/resources/more.properties",
        "config/eu/application.yml"
      })
  void refusesAHugeConfigurationFile(String name) throws IOException {
    enlarge(name);

    for (String command : new String[] {"check", "policy", "migrate", "encrypt-column"}) {
      assertThat(run(command + " --profiles prod").err())
          .as(command)
          .contains(Path.of(name).getFileName() + " is larger than 32 MiB");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = 450_000) // more than the 5 MB that audit reads
  void readsALargeConfigurationFile(int lines) {
    shop.resource(
        "application-prod.properties", "# a comment\n".repeat(lines) + "a=${vault@secret/last#a}");

    assertThat(run("policy --profiles prod").out()).contains("secret/data/last");
  }

  @Tag("thorough")
  @Test
  void readsAMillionLines() {
    readsALargeConfigurationFile(1_000_000);
  }

  @Test
  void auditSkipsAHugeConfigurationFile() throws IOException {
    enlarge("src/main/resources/application.properties");

    assertThat(run("audit").out()).contains("application.properties", "larger than 5 MB");
  }

  @Test
  void refusesAHugeCertificate() throws IOException {
    assertThat(run(INIT + enlarge("ca.pem")).err()).contains("ca.pem is larger than 32 MiB");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        INIT,
        "migrate --profiles prod --env-file ",
        "migrate --jasypt-password-file ",
        "backup recover /dev/zero --private-key "
      })
  void refusesADeviceWithoutAnEnd(String line) {
    assertThat(run(line + "/dev/zero").err()).containsPattern("/dev/zero is larger than \\d+ MiB");
  }

  private Path enlarge(String name) throws IOException {
    Path file = shop.file(name, "a: b\n".repeat(5_000)).directory().resolve(name);
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
      content.setLength(3L << 30);
    }
    return file;
  }

  private Run run(String line) {
    return new Terminal(Map.of("HOME", home.toString()))
        .latchkey((Object[]) (line + " --project " + shop.directory()).split(" ", -1));
  }
}
