package dev.latchkey.store.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.mock.env.MockEnvironment;

class DisksTests {

  private static final Mounts IMAGE = new Mounts("1 0 0:1 / / rw - overlay overlay rw");

  @ParameterizedTest
  @CsvSource({
    ",           false, /,                                ext4,  false",
    ",           false, /,                                tmpfs, true",
    ",           true,  /,                                ext4,  false",
    ",           true,  /,                                overlay, true",
    "KUBERNETES, false, /1/kubernetes.io~empty-dir/files, ext4,  true",
    "KUBERNETES, false, /1/kubernetes.io~csi/files,       ext4,  false",
    "HEROKU,     false, /,                                ext4,  true"
  })
  void judgesAFileByTheMountThatItsLinkLeadsTo(
      @Nullable CloudPlatform platform,
      boolean inContainer,
      String origin,
      String type,
      boolean isLost,
      @TempDir Path root)
      throws IOException {
    Path mount = Files.createDirectory(root.resolve("mount")).toRealPath();
    Path link = Files.createSymbolicLink(root.resolve("link"), mount);
    String table =
        "1 0 8:1 / / rw - ext4 disk rw\n2 1 8:2 %s %s rw - %s disk rw"
            .formatted(origin, mount, type);

    assertThat(new Disks(platform, inContainer, new Mounts(table)).discard(link.resolve("new")))
        .isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({"ext4, true", "xfs, true", "nfs4, false", "fuse.mountpoint-s3, false"})
  void trustsOnlyANetworkFileSystemOnFargate(String type, boolean isLost, @TempDir Path root)
      throws IOException {
    Machine.requireUnix("the mounts of a container");
    Mounts mounts = new Mounts("2 1 8:2 / %s rw - %s disk rw".formatted(root.toRealPath(), type));
    Disks fargate = new Disks(CloudPlatform.AWS_ECS, true, mounts, true, "AWS_ECS");
    Path file = root.resolve("key");

    assertThat(fargate.discard(file)).isEqualTo(isLost);
    assertThat(fargate.certainlyDiscard(file)).isFalse();
    assertThat(new Disks(CloudPlatform.AWS_ECS, true, mounts).discard(file)).isFalse();
  }

  @Test
  void tellsFargateFromEc2AndRecognizesAWorkerPool() {
    assertThat(Containers.isFargate(Map.of("AWS_EXECUTION_ENV", "AWS_ECS_FARGATE"))).isTrue();
    assertThat(Containers.isFargate(Map.of("AWS_EXECUTION_ENV", "AWS_ECS_EC2"))).isFalse();
    assertThat(Containers.isHosted(Map.of("CLOUD_RUN_WORKER_POOL", "shop"))).isTrue();
  }

  @Test
  void recognizesContainersWithoutAMarkButNotThatOfADeveloper() {
    Mounts disk = new Mounts("1 0 8:1 / / rw - ext4 /dev/sda1 rw");

    assertThat(Containers.discardDisk(Map.of(), file -> false, disk)).isFalse();
    assertThat(List.of("FLY_MACHINE_ID", "KOYEB_INSTANCE_ID", "CC_DEPLOYMENT_ID"))
        .allMatch(name -> Containers.discardDisk(Map.of(name, "1"), file -> false, disk));
    assertThat(Containers.discardDisk(Map.of(), file -> false, IMAGE)).isTrue();
    assertThat(Containers.discardDisk(Map.of("CODESPACES", "true"), file -> true, IMAGE)).isFalse();
  }

  @Test
  void judgesNothingInATest() {
    assertThat(Disks.ofDeployment(new MockEnvironment(), Map.of("FLY_MACHINE_ID", "1"))).isEmpty();
  }
}
