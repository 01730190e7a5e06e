package dev.latchkey.proof.manual.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.proof.manual.Recipes;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** Encrypts a file with the page's example, rotates, and decrypts it, in a heap of 64 MB. */
class ArchivesIntegrationTests {

  @TempDir Path directory;

  @Test
  void streamsAFileThatIsLargerThanTheHeap() throws Exception {
    assertRoundTrip(96);
  }

  @Test
  @Tag("thorough")
  void streamsAFileThatIsLargerThanAnyArray() throws Exception {
    assertRoundTrip(2049);
  }

  @Test
  void keepsTheEarlierFileWhenAnUploadFails() throws Exception {
    Path file = directory.resolve("archive");
    byte[] id = {1};
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    InputStream interrupted = new SequenceInputStream(Shop.content(2), closed);
    ByteArrayOutputStream read = new ByteArrayOutputStream();

    try (ConfigurableApplicationContext application =
        Recipes.start("keys/files.md", Archives.class, Shop.class)) {
      Archives archives = application.getBean(Archives.class);
      archives.encrypt(new ByteArrayInputStream(new byte[] {7}), file, id);
      assertThatIOException().isThrownBy(() -> archives.encrypt(interrupted, file, id));
      archives.decrypt(file, read, id);
    }

    assertThat(read.toByteArray()).containsExactly(7);
    assertThat(directory.toFile().list()).containsExactly("archive");
  }

  @Test
  void readsARangeOfAFileWithAnEarlierKey() throws Exception {
    Path file = directory.resolve("archive");
    byte[] id = {1};
    byte[] content = new byte[3 << 20];
    new Random(1).nextBytes(content);

    try (ConfigurableApplicationContext application =
        Recipes.start("keys/files.md", Archives.class, Shop.class)) {
      Archives archives = application.getBean(Archives.class);
      archives.encrypt(new ByteArrayInputStream(content), file, id);
      rotate(application);

      for (int offset :
          new int[] {0, (1 << 20) - 500, 2 << 20, content.length - 10, content.length}) {
        assertThat(archives.readRange(file, offset, 1000, id))
            .as("from %s", offset)
            .isEqualTo(
                Arrays.copyOfRange(content, offset, Math.min(offset + 1000, content.length)));
      }
      assertThatIOException().isThrownBy(() -> archives.readRange(file, 5, 1, new byte[] {2}));
    }
  }

  private static void rotate(ConfigurableApplicationContext application) {
    application
        .getBean(RotationService.class)
        .find("archives")
        .orElseThrow()
        .perform(KeyAction.ROTATE, null, true, "test");
  }

  private void assertRoundTrip(long megabytes) throws Exception {
    Path file = directory.resolve("archive");
    Path log = directory.resolve("log");
    Process process =
        JavaProcess.of(
                "-Xmx64m",
                "-XX:TieredStopAtLevel=4",
                Shop.class.getName(),
                file.toString(),
                "" + megabytes)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
      assertThat(Files.size(file)).isGreaterThan(megabytes << 20);
    } finally {
      process.destroyForcibly();
    }
  }

  @EnableAutoConfiguration
  @Import(Archives.class)
  static class Shop {

    public static void main(String[] arguments) throws Exception {
      Path file = Path.of(arguments[0]);
      byte[] id = {1};
      try (ConfigurableApplicationContext application =
              Recipes.start("keys/files.md", Archives.class, Shop.class);
          CheckedInputStream written =
              new CheckedInputStream(content(Long.parseLong(arguments[1])), new CRC32());
          CheckedOutputStream read =
              new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32())) {
        Archives archives = application.getBean(Archives.class);
        archives.encrypt(written, file, id);
        rotate(application);
        archives.decrypt(file, read, id);

        assertThat(read.getChecksum().getValue()).isEqualTo(written.getChecksum().getValue());
      }
    }

    private static InputStream content(long megabytes) {
      byte[] block = new byte[1 << 20];
      new Random(1).nextBytes(block);
      return new SequenceInputStream(
          Collections.enumeration(
              Stream.generate(() -> new ByteArrayInputStream(block)).limit(megabytes).toList()));
    }
  }
}
