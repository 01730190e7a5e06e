package dev.latchkey.internal;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BusyFilesTests {

  private final AtomicInteger pauses = new AtomicInteger();

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"store", "store.tmp"})
  void replacesAFileOnceAReaderHasClosedIt(String open) throws IOException {
    Path target = Files.writeString(directory.resolve("store"), "old");
    Path source = Files.writeString(directory.resolve("store.tmp"), "new");
    try (InputStream reader = new FileInputStream(directory.resolve(open).toFile())) {
      BusyFiles.retry(
          target,
          () -> {
            if (pauses.get() == 6) {
              reader.close();
            }
            Files.move(source, target, ATOMIC_MOVE);
          },
          pauses::incrementAndGet);
    }

    assertThat(target).hasContent("new");
    assertThat(pauses.get()).isGreaterThanOrEqualTo(File.separatorChar == '\\' ? 6 : 0);
  }

  @Test
  void namesTheCauseWhenTheFileStaysOpen() {
    assertThatThrownBy(() -> failWith(new AccessDeniedException("store.tmp")))
        .hasMessageEndingWith("store: another program, such as a virus scanner, has it open");
    assertThat(pauses).hasValue(40);
  }

  @Test
  void reportsAnotherFailureAtOnce() {
    IOException missing = new NoSuchFileException("store.tmp");

    assertThatThrownBy(() -> failWith(missing)).isSameAs(missing);
    assertThat(pauses).hasValue(0);
  }

  private void failWith(IOException failure) throws IOException {
    BusyFiles.retry(
        directory.resolve("store"),
        () -> {
          throw failure;
        },
        pauses::incrementAndGet);
  }
}
