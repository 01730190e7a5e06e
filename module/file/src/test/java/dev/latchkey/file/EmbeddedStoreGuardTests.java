package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.store.internal.disk.Disks;
import dev.latchkey.store.internal.disk.Mounts;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

class EmbeddedStoreGuardTests {

  private final Path root;
  private final Host host;

  EmbeddedStoreGuardTests(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
    host = new Host(Map.of(), root, root.resolve("shop"));
    Files.createDirectory(root.resolve("volume"));
  }

  @ParameterizedTest
  @CsvSource({
    "keys,        key,        keys/store key",
    "keys,        volume/key, keys/store",
    "volume/keys, key,        key"
  })
  void tellsEachProcessOnceWhichFilesToSave(String store, String key, String lost) {
    Machine.requireUnix("the mounts of a container");
    for (int process = 0; process < 2; process++) {
      List<String> problems = start(store, key, container(null));

      assertThat(problems).singleElement().asString().containsOnlyOnce("DO NOT RESTART");
      assertThat(Pattern.compile("docker cp CONTAINER:(\\S+)").matcher(problems.get(0)).results())
          .map(match -> root.relativize(Path.of(match.group(1))).toString())
          .containsExactly(lost.split(" ", -1));
    }
  }

  @Test
  void isQuietOnAVolume() {
    Machine.requireUnix("the mounts of a container");
    assertThat(start("volume/keys", "volume/key", container(CloudPlatform.KUBERNETES))).isEmpty();
  }

  @Test
  void judgesASuppliedStoreButNoSuppliedKey() {
    Machine.requireUnix("the mounts of a container");
    assertThat(start("keys", "key", new Disks(null, false, new Mounts("")))).isEmpty();

    assertThat(start("volume/keys", "key", container(null))).isEmpty();
    assertThat(start("keys", "key", container(null)))
        .singleElement()
        .asString()
        .containsOnlyOnce("docker cp");
  }

  @Test
  void isQuietOnceTheOperatorSaysThatTheDiskLasts() throws IOException {
    Path note = root.resolve("keys/disk-lasts");
    assertThat(start("keys", "key", container(null)).get(0)).contains("create the file " + note);

    Files.createFile(note);

    assertThat(start("keys", "key", container(null))).isEmpty();
  }

  @Test
  void copiesFromTheMachineThatHasTheKeys() {
    Rescue onFly =
        new Rescue(container(null), new Host(Map.of("FLY_MACHINE_ID", "e28"), root, root));

    assertThat(onFly.ofStore(root, List.of(Path.of("store")), root).asText())
        .contains("fly ssh sftp get store --machine e28", "save each");
  }

  @Test
  void saysHowToCopyFromAnImageWithoutTar() {
    assertThat(start("keys", "key", container(CloudPlatform.KUBERNETES)).get(0))
        .contains("kubectl cp POD:", "needs `tar`", "kubectl exec POD -- cat", "kubectl debug");
  }

  @Test
  void asksForEfsOnFargate() {
    Machine.requireUnix("the mounts of a container");
    Disks fargate =
        new Disks(CloudPlatform.AWS_ECS, true, container(null).mounts(), true, "AWS_ECS");

    assertThat(start("volume/keys", "volume/key", fargate).get(0))
        .contains("an EFS volume", "--command 'base64 %s'".formatted(root.resolve("volume/key")))
        .doesNotContain("docker");
  }

  @ParameterizedTest
  @CsvSource({
    ",                  CLOUD_RUN_WORKER_POOL, false",
    ",                  K_SERVICE,             false",
    "CLOUD_FOUNDRY,     PATH,                  false",
    "AZURE_APP_SERVICE, PATH,                  false",
    "NOMAD,             PATH,                  true",
    "AWS_ECS,           PATH,                  true"
  })
  void printsDockerCpOnlyWhereAnOperatorMayHaveDocker(
      @Nullable CloudPlatform platform, String variable, boolean hasDocker) {
    Rescue rescue = new Rescue(container(platform), new Host(Map.of(variable, "1"), root, root));

    String text = rescue.ofStore(root, List.of(Path.of("the-store")), root).asText();

    assertThat(text).contains("the-store");
    assertThat(text.contains("docker cp")).isEqualTo(hasDocker);
    assertThat(text.contains("commands below")).isEqualTo(hasDocker);
  }

  @Test
  void offersNoVolumeOnHeroku() {
    assertThat(start("keys", "key", container(CloudPlatform.HEROKU)).get(0))
        .contains("heroku ps:copy", "decline", "latchkey.kms.type=master-key")
        .doesNotContain("volume", "disk-lasts");
  }

  @ParameterizedTest
  @CsvSource({
    "TMP/preview, a=b,                                        true",
    "TMP/../keys, a=b,                                        false",
    ".latchkey,   a=b,                                        false",
    ".latchkey,   latchkey.vault.uri= latchkey.kms.type=file, true",
    ".latchkey,   latchkey.vault.uri=,                        false",
    ".latchkey,   spring.profiles.active=dev,                 false"
  })
  void recognizesAStoreThatIsMeantToBeLost(String directory, String properties, boolean expected) {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of(properties.split(" ", -1)).applyTo(environment);
    Path path = Path.of(directory.replace("TMP", System.getProperty("java.io.tmpdir")));

    assertThat(EmbeddedStoreGuard.isThrowaway(path, environment)).isEqualTo(expected);
  }

  private Disks container(@Nullable CloudPlatform platform) {
    return new Disks(
        platform, true, new Mounts("2 1 8:1 / %s/volume rw - ext4 disk rw".formatted(root)));
  }

  private List<String> start(String directory, String key, Disks disks) {
    try (FileStore store =
        FileStore.open(root.resolve(directory), root.resolve(key), host, Clock.systemUTC())) {
      return EmbeddedStoreGuard.of(store.location(), disks, host).problems().stream()
          .map(Problem::asText)
          .toList();
    }
  }
}
