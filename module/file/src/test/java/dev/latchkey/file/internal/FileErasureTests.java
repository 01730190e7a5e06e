package dev.latchkey.file.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileErasureTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final Instant OPENED = Instant.parse("2026-11-25T10:15:30Z");

  @TempDir private Path root;
  private StoreFixture fixture;

  @BeforeEach
  void prepare() throws IOException {
    fixture = StoreFixture.in(root, Clock.fixed(OPENED, ZoneOffset.UTC));
  }

  @Test
  void overwritesTheOldFileWhenAWriteReplacesIt() throws IOException {
    Machine.requireUnix("the number of a file's hard links");
    try (FileStore store = fixture.open()) {
      store.keysets().save(ORDERS, "first", 0);
      try (InputStream replaced = watchStoreFile()) {
        long size = Files.size(fixture.storeFile());

        store.keysets().save(ORDERS, "second", 1);

        assertThat(replaced.readAllBytes()).isEqualTo(new byte[Math.toIntExact(size)]);
      }
      assertThat(fixture.directory().resolve("store.old")).doesNotExist();
      assertThat(store.keysets().load(ORDERS).orElseThrow().content()).isEqualTo("second");
    }
  }

  @Test
  void reportsEvidenceAndRemainingRiskWhenErased() throws IOException {
    Machine.requireUnix("the number of a file's hard links");
    try (FileStore store = fixture.open()) {
      store.keysets().save(ORDERS, "first", 0);
      Erased erased;
      try (InputStream replaced = watchStoreFile()) {
        erased = store.keysets().erase(ORDERS, 1);
        assertThat(replaced.readAllBytes()).isNotEmpty().containsOnly(0);
      }

      assertThat(erased.evidence())
          .containsExactly(
              fixture.storeFile() + " was rewritten and read back.",
              "Every file that it replaced since the store was opened (%s) was overwritten with zeros, synced and removed."
                  .formatted(OPENED));
      assertThat(erased.beyondReach())
          .anyMatch(line -> line.startsWith("files replaced before " + OPENED))
          .anyMatch(line -> line.contains("backups"))
          .anyMatch(line -> line.contains("copy-on-write, journals, spare flash cells"));
      assertThat(store.keysets().load(ORDERS).orElseThrow().content()).isEqualTo("first");
    }
  }

  @Test
  void reportsFilesThatCouldNotBeOverwrittenWhenErased() throws IOException {
    try (FileStore store = fixture.open()) {
      store.keysets().save(ORDERS, "first", 0);
      // a directory in the way is as good as a file system without hard links
      Path obstacle = Files.createDirectories(fixture.directory().resolve("store.old/in-the-way"));

      assertThat(store.keysets().erase(ORDERS, 1).evidence()).contains(notAllOverwritten());
      Files.delete(obstacle);
      Files.delete(obstacle.getParent());
    }
  }

  @Test
  void reportsAnEarlierFailureWhenErasedLater() throws IOException {
    try (FileStore store = fixture.open();
        FileStore shared = fixture.open()) {
      store.keysets().save(ORDERS, "first", 0);
      Path obstacle = Files.createDirectories(fixture.directory().resolve("store.old/in-the-way"));
      store.keysets().save(ORDERS, "second", 1);
      Files.delete(obstacle);
      Files.delete(obstacle.getParent());
      store.keysets().save(ORDERS, "third", 2);

      assertThat(store.keysets().erase(ORDERS, 1).evidence()).contains(notAllOverwritten());
      assertThat(shared.keysets().erase(ORDERS, 1).evidence()).contains(notAllOverwritten());
    }
  }

  private String notAllOverwritten() {
    if (Machine.IS_WINDOWS) {
      return "The files that it replaced were removed without being overwritten, because the file system does not show whether a backup shares them through a hard link.";
    }
    return "The files that it replaced are removed, but not all of them could be overwritten first since the store was opened (%s): the file system did not allow it."
        .formatted(OPENED);
  }

  @Test
  void overwritesTheOldFileWhenACrashLeftIt() throws IOException {
    Machine.requireUnix("the number of a file's hard links");
    fixture.make();
    Path left = Files.writeString(fixture.directory().resolve("store.old"), "what was there");
    try (InputStream same = Files.newInputStream(left)) {
      fixture.open().close();

      assertThat(same.readAllBytes()).isEqualTo(new byte["what was there".length()]);
    }
    assertThat(left).doesNotExist();
  }

  @Test
  void keepsTheStoreWhenACrashPrecededTheReplacement() throws IOException {
    fixture.make();
    Path link = Files.createLink(fixture.directory().resolve("store.old"), fixture.storeFile());

    try (FileStore store = fixture.open()) {
      assertThat(store.secrets().read("secret/orders-db", null)).isPresent();
    }
    assertThat(link).doesNotExist();
  }

  /** A ZIP file system has no attribute for the number of links, like Windows. */
  @Test
  void onlyRemovesAFileWhoseLinksCannotBeCounted() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(root.resolve("disk.zip"), Map.of("create", "true"))) {
      Path file = Files.writeString(zip.getPath("/store"), "second");
      Path replaced = Files.writeString(zip.getPath("/store.old"), "first");

      assertThat(OwnerOnly.wipe(replaced, file)).as("overwritten").isFalse();

      assertThat(replaced).doesNotExist();
      assertThat(new Replaced(OPENED, false).evidence(file))
          .contains("removed without being overwritten");
    }
  }

  @Test
  void keepsALinkedCopyAndSaysSoWhenErased() throws IOException {
    try (FileStore store = fixture.open()) {
      store.keysets().save(ORDERS, "first", 0);
      Path backup = Files.createLink(root.resolve("backup"), fixture.storeFile());
      byte[] content = Files.readAllBytes(backup);

      assertThat(store.keysets().erase(ORDERS, 1).evidence()).contains(notAllOverwritten());
      assertThat(backup).hasBinaryContent(content);
    }
  }

  private InputStream watchStoreFile() throws IOException {
    return Files.newInputStream(fixture.storeFile());
  }
}
