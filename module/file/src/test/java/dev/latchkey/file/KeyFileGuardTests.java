package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.boot.cloud.CloudPlatform.HEROKU;
import static org.springframework.boot.cloud.CloudPlatform.KUBERNETES;

import dev.latchkey.file.internal.FileKeyEncryptionKeys;
import dev.latchkey.file.internal.Host;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetId;
import dev.latchkey.store.internal.disk.Disks;
import dev.latchkey.store.internal.disk.Mounts;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class KeyFileGuardTests {

  private static final String VOLUME = "2 1 8:1 /volumes/keys HOME rw master:1 - ext4 /dev/sda1 rw";

  private final Path home;
  private final Path key;

  KeyFileGuardTests(@TempDir Path root) throws IOException {
    home = root.toRealPath().resolve("my home");
    key = home.resolve(".config/latchkey/shop.key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2 1 0:2 / HOME rw - tmpfs tmpfs rw",
        "2 1 8:1 /var/lib/kubelet/pods/1/volumes/kubernetes.io~empty-dir/home HOME rw - xfs /dev/sda1 rw",
        "2 1 8:1 / HOME/.con rw - ext4 /dev/sda1 rw",
        VOLUME + "\n3 2 0:2 / HOME rw - tmpfs tmpfs rw"
      })
  void refusesOnAPlatformWithoutAVolumeThatLasts(String mount) {
    assertThatThrownBy(() -> start(guard(KUBERNETES, true, mounts(mount), () -> true)))
        .hasMessageContainingAll("KUBERNETES", key.toString());
    assertThat(home).doesNotExist();
  }

  @Test
  void takesNoMountOnHerokuForAVolume() {
    assertThatThrownBy(() -> start(guard(HEROKU, false, mounts(VOLUME), () -> true)))
        .hasMessageContaining("HEROKU");
  }

  @ParameterizedTest
  @ValueSource(strings = {VOLUME, "2 1 0:2 / HOME/.config rw - nfs4 files:/keys rw"})
  void createsTheKeyOnAVolume(String mount) {
    Machine.requireUnix("the mounts of a container");
    assertThat(start(guard(KUBERNETES, true, mounts(mount), () -> true))).isEmpty();
    assertThat(key).isNotEmptyFile();
  }

  @Test
  void onlyLogsWhenTheKeysetsAreNotOnADatabaseServer(CapturedOutput log) {
    assertThat(start(guard(HEROKU, true, mounts(""), () -> false))).isEmpty();
    assertThat(log).contains(key + ", which is not on a volume");
  }

  @Test
  void asksForABackupOnAPlainServerAndAcceptsThatKeyAnywhere(CapturedOutput log) {
    assertThat(start(guard(null, false, mounts(""), () -> true))).isEmpty();
    assertThat(start(guard(null, true, mounts(""), () -> true))).isEmpty();
    assertThat(start(guard(HEROKU, true, mounts(""), () -> true))).isEmpty();

    assertThat(log).containsOnlyOnce(key + ". It needs a backup");
  }

  @Test
  void warnsEachProcessOfAContainerUntilTheKeyIsMounted() {
    Machine.requireUnix("the mounts of a container");
    for (int process = 0; process < 2; process++) {
      assertThat(start(guard(null, true, mounts(""), () -> true)))
          .singleElement()
          .asString()
          .contains("DO NOT RESTART", "docker cp CONTAINER:'" + key + "' .");
    }

    assertThat(start(guard(null, true, mounts(VOLUME), () -> true))).isEmpty();
  }

  @Test
  void warnsOfABindMountOnFargateButDoesNotRefuseIt() {
    Machine.requireUnix("the mounts of a container");
    Disks fargate = new Disks(CloudPlatform.AWS_ECS, true, mounts(VOLUME), true, "AWS_ECS");

    assertThat(start(new KeyFileGuard(fargate, new Host(Map.of(), home, home), () -> true)))
        .singleElement()
        .asString()
        .contains("DO NOT RESTART", "aws ecs execute-command", "ECS Exec logging to NONE")
        .doesNotContain("docker");
    assertThat(key).isNotEmptyFile();
  }

  private KeyFileGuard guard(
      @Nullable CloudPlatform platform,
      boolean inContainer,
      Mounts mounts,
      BooleanSupplier onServer) {
    return new KeyFileGuard(
        new Disks(platform, inContainer, mounts), new Host(Map.of(), home, home), onServer);
  }

  private Mounts mounts(String further) {
    return new Mounts(
        "1 0 0:1 / / rw - overlay overlay rw\n"
            + further.replace("HOME", home.toString().replace(" ", "\\040")));
  }

  private List<String> start(KeyFileGuard guard) {
    new FileKeyEncryptionKeys(null, new Host(Map.of(), home, home.resolve("shop")), guard)
        .createIfAbsent(new KeysetId("shop", "orders"));
    return guard.problems().stream().map(Problem::asText).toList();
  }
}
