package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.file.internal.Host;
import dev.latchkey.store.internal.disk.Disks;
import dev.latchkey.store.internal.disk.Mounts;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.mock.env.MockEnvironment;

class NewStoreTests {

  private final Path root;

  NewStoreTests(@TempDir Path directory) throws IOException {
    root = directory.toRealPath();
    Files.createFile(root.resolve("mounted.key"));
  }

  @ParameterizedTest
  @CsvSource({
    "HEROKU,     volume/keys, mounted.key, The embedded store, latchkey.store.type=jdbc",
    "KUBERNETES, keys,        mounted.key, The embedded store, directory=/path/on/a/volume",
    "KUBERNETES, volume/keys,            , The key,            latchkey.store.file.key=",
    "KUBERNETES, volume/keys, new.key,     The key,            latchkey.store.file.key="
  })
  void refusesADiskThatThePlatformDiscards(
      CloudPlatform platform, String directory, @Nullable String key, String lost, String line) {
    Machine.requireUnix("the mounts of a container");
    assertThatThrownBy(() -> check(platform, directory, key))
        .hasMessageStartingWith(lost)
        .isInstanceOfSatisfying(
            LatchkeyException.class, ex -> assertThat(ex.action()).contains(line));
  }

  @ParameterizedTest
  @CsvSource({
    "KUBERNETES, volume/keys, mounted.key",
    "KUBERNETES, volume/keys, volume/new.key",
    ",           keys,"
  })
  void acceptsADiskThatMayLast(
      @Nullable CloudPlatform platform, String directory, @Nullable String key) {
    Machine.requireUnix("the mounts of a container");
    assertThatNoException().isThrownBy(() -> check(platform, directory, key));
  }

  private void check(@Nullable CloudPlatform platform, String directory, @Nullable String key) {
    Mounts mounts = new Mounts("2 1 8:1 / %s/volume rw - ext4 disk rw".formatted(root));
    new NewStore(
            root.resolve(directory),
            key == null ? null : root.resolve(key),
            new Host(Map.of(), root, root.resolve("shop")),
            new MockEnvironment())
        .requireLasting(new Disks(platform, true, mounts));
  }
}
