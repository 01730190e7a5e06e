package dev.latchkey.sealed.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealedFileWriterTests {

  private final MasterKey key = MasterKey.generate();

  @TempDir Path directory;

  private Path file;

  @BeforeEach
  void create() {
    file = directory.resolve("prod.sealed");
    SealedFileWriter.create(file, key);
  }

  @Test
  void losesNoChangeOfConcurrentWriters() {
    IntStream.range(0, 12)
        .mapToObj(
            i ->
                CompletableFuture.runAsync(
                    () -> put(file, "f" + i), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(SealedFile.read(file).open("s/a", MasterKeys.of(key))).hasSize(12);
    assertThat(directory.toFile().list()).containsExactly("prod.sealed");
  }

  @Test
  void leavesAMalformedFileAsItIs() throws IOException {
    Files.writeString(file, "<<<<<<< HEAD");

    assertThatThrownBy(() -> put(file, "f")).hasMessageContaining("conflict marker");
    assertThatThrownBy(() -> SealedFileWriter.create(file, key)).hasMessageContaining("exists");
    assertThatThrownBy(() -> put(directory.resolve("other"), "f"))
        .hasMessageContaining("does not exist");
    assertThat(file).hasContent("<<<<<<< HEAD");
    assertThat(directory.toFile().list()).containsExactly("prod.sealed");
  }

  @Test
  void namesTheLockThatAKilledWriterLeft() throws IOException {
    Path lock = Files.createFile(directory.resolve("prod.sealed.lock"));

    assertThatThrownBy(() -> SealedFileWriter.update(file, it -> it, Duration.ZERO))
        .hasStackTraceContaining("delete " + lock.toRealPath());
    assertThat(lock).exists();
  }

  @Test
  void keepsALinkAndTheMode() throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);

    put(link, "f");

    assertThat(link).isSymbolicLink();
    assertThat(SealedFile.read(file).fields("s/a")).containsExactly("f");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-rw----");
  }

  private static void put(Path file, String field) {
    SealedFileWriter.update(file, it -> it.with("s/a", Map.of(field, "x")));
  }
}
