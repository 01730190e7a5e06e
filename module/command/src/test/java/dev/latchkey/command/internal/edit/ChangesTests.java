package dev.latchkey.command.internal.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChangesTests {

  @TempDir private Path directory;

  @Test
  void removesACutOffFileAndEverythingBeforeIt() throws IOException {
    Path report = Files.writeString(directory.resolve("report"), "earlier");
    Path cut = directory.resolve("db/migration/V2.sql");

    assertThatThrownBy(
            () ->
                Changes.allOrNone(
                    changes -> {
                      changes.overwrite(report, "later");
                      changes.overwrite(directory.resolve("target/policy.hcl"), "path");
                      changes.create(cut, () -> fillDisk(cut));
                    }))
        .hasMessage("%s cannot be written: No space left on device", cut);

    assertThat(directory.toFile().list()).containsExactly("report");
    assertThat(report).hasContent("earlier");
  }

  @Test
  void neverDeletesAFileThatItHasNotCreated() throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "in use");

    assertThatThrownBy(() -> Changes.allOrNone(it -> it.create(key, () -> Files.createFile(key))))
        .isInstanceOf(LatchkeyException.class);

    assertThat(key).hasContent("in use");
  }

  @Test
  void keepsEarlierChangesIfALaterOneCannotBeUndone() {
    Path key = directory.resolve("key");
    Changes changes = new Changes();
    changes.create(key, () -> Files.createFile(key));
    changes.undoWith(
        () -> {
          throw new LatchkeyException("The reference stays", "");
        });

    assertThat(changes.undo()).contains("Not everything could be undone (The reference stays).");
    assertThat(key).exists();
  }

  private static void fillDisk(Path file) throws IOException {
    Files.writeString(file, "ALTER TA");
    throw new IOException("No space left on device");
  }
}
