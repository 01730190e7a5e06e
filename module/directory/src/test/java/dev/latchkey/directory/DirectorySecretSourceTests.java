package dev.latchkey.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretSource.News;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.StoreContext;
import dev.latchkey.test.SecretSourceContract;
import dev.latchkey.test.internal.MountedVolume;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class DirectorySecretSourceTests {

  @TempDir Path root;

  private final Map<String, MountedVolume> volumes = new HashMap<>();

  private void mount(String path, Map<String, String> files) {
    volumes.computeIfAbsent(path, it -> new MountedVolume(root.resolve(it))).write(files);
  }

  private SecretSource source() {
    return source(Duration.ZERO, Clock.systemUTC());
  }

  private SecretSource source(Duration settle, Clock clock) {
    return new DirectorySecretSource(
        new StoreContext(
            new MockEnvironment()
                .withProperty("latchkey.directory.root", root.toString())
                .withProperty("latchkey.directory.settle", settle.toMillis() + "ms"),
            clock,
            null));
  }

  @Nested
  class ContractTests extends SecretSourceContract {

    @Override
    protected SecretSource source() {
      return DirectorySecretSourceTests.this.source();
    }

    @Override
    protected void put(String path, Map<String, String> fields) {
      mount(path, fields);
    }
  }

  @Test
  void readsFilesInTheRootAsFieldsOfTheEmptyPath() throws IOException {
    Files.writeString(root.resolve("db_password"), "pw\n");
    Files.writeString(root.resolve("key.pem"), "one\ntwo\n");
    Files.writeString(root.resolve("..hidden"), "x");
    Files.createDirectory(root.resolve("orders-db"));

    assertThat(read("").texts()).isEqualTo(Map.of("db_password", "pw", "key.pem", "one\ntwo\n"));
  }

  @Test
  void refusesWhatATemplateRendersForAMissingField() throws IOException {
    Files.writeString(root.resolve("password"), "\n<no value>\r\n");
    Files.writeString(root.resolve("db"), "{\"user\": \"app\", \"password\": \"<no value>\"}");
    Files.writeString(root.resolve("other"), "a <no value>");

    for (String path : new String[] {"password", "", "db"}) {
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> read(path).get("password"))
          .withMessageContaining("contains only <no value>");
    }
    assertThat(read("db").get("user")).isEqualTo("app");
    assertThat(read("").get("other")).isEqualTo("a <no value>");
  }

  @Test
  void readsAFileAsFieldsWhenItIsAJsonObject() throws IOException {
    Files.writeString(root.resolve("orders-db"), "{\"username\":\"app\",\"port\":5432}\n");
    Files.writeString(root.resolve("api-key"), "{not json");

    assertThat(read("orders-db").texts()).isEqualTo(Map.of("username", "app", "port", "5432"));
    assertThat(read("orders-db").get("")).isEqualTo("{\"username\":\"app\",\"port\":5432}");
    assertThat(read("api-key").get("")).isEqualTo("{not json");
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> read("api-key").get("password"))
        .withMessage(
            "dir@api-key is not valid JSON (unexpected character at line 1, column 2), so it has no field 'password'");
  }

  @Test
  void readsOneVersionWhenTheVolumeIsReplacedMeanwhile() {
    mount("db", Map.of("username", "u1", "password", "p1"));
    SecretSource source =
        source(
            Duration.ofSeconds(2),
            calling(call -> mount("db", Map.of("username", "u2", "password", "p2")), 1));

    assertThat(source.read("db", null).orElseThrow().texts())
        .isEqualTo(Map.of("username", "u2", "password", "p2"));
  }

  @Test
  void waitsUntilFilesThatAreBeingWrittenHaveSettled() throws IOException {
    Path file = Files.createDirectory(root.resolve("db")).resolve("password");
    Files.writeString(file, "ha");
    SecretSource source =
        source(Duration.ofMillis(50), calling(call -> append(file, "." + call), 3));

    assertThat(source.read("db", null).orElseThrow().get("password")).isEqualTo("ha.1.2.3");
  }

  @Test
  void keepsTheValueUntilChangedFilesHaveSettled() throws IOException {
    Path file = Files.createDirectory(root.resolve("db")).resolve("password");
    Files.writeString(file, "old");
    SecretValue held = read("db");

    append(file, " and half");

    assertThat(source(Duration.ofHours(1), Clock.systemUTC()).check("db", held))
        .isEqualTo(News.UNPROVED);
    assertThat(source().check("db", held)).isEqualTo(News.CHANGED);
    assertThat(source().readInstead("db", held).orElseThrow().get("password"))
        .isEqualTo("old and half");
    assertThat(source().readInstead("db", read("db"))).isEmpty();
  }

  @Test
  void keepsTheValueUntilTheRemovalOfAFileHasSettled() throws IOException {
    Path file = Files.createDirectory(root.resolve("db")).resolve("password");
    Files.writeString(file, "old");
    SecretValue held = read("db");

    Files.delete(file);

    assertThat(source(Duration.ofHours(1), Clock.systemUTC()).check("db", held))
        .isEqualTo(News.UNPROVED);
    assertThat(source().check("db", held)).isEqualTo(News.CHANGED);
  }

  @Test
  void isUnavailableWhenReadingAFileFails() throws IOException {
    Machine.requireUnix("a directory that opens like a file");
    Path file = Files.createDirectory(root.resolve("db")).resolve("password");
    Files.writeString(file, "pw");
    MountedFiles listed = MountedFiles.at("db", root);
    Files.delete(file);
    Files.createDirectory(file);

    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> listed.read("dir@db"))
        .withMessageContaining("Cannot read");
  }

  @Test
  void doesNotReportAFileAsAbsentWhenItCannotBeExamined() throws IOException {
    Path file = Files.createDirectory(root.resolve("db")).resolve("password");
    Files.createSymbolicLink(file, file);

    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> read("db"))
        .withMessageContainingAll("Cannot read", "db/password");
  }

  @Test
  void noticesAChangeAfterTheClockWasSetBack() throws IOException {
    Path file = Files.createDirectory(root.resolve("db")).resolve("password");
    Files.writeString(file, "old");
    // by the time that the file has settled, the file system's clock has ticked
    SecretValue held =
        source(Duration.ofMillis(50), Clock.systemUTC()).read("db", null).orElseThrow();
    Files.writeString(file, "new");

    SecretSource source =
        source(Duration.ofMillis(50), Clock.offset(Clock.systemUTC(), Duration.ofHours(-1)));

    assertThat(source.check("db", held)).isEqualTo(News.CHANGED);
    assertThat(source.read("db", null).orElseThrow().get("password")).isEqualTo("new");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "empty | /db/empty is empty | Write the secret to it.",
        "binary | /db/binary is not UTF-8 text: it has NUL bytes, like UTF-32, or UTF-16 without a byte order mark | Write it as UTF-8.",
        "large | /db/large is larger than 1 MiB | Check that it is the right file.",
        "link | /db/link is a link to {outside}, outside of {root} | Set latchkey.directory.root"
      })
  void saysWhyAFileCannotBeReadAndReadsTheOthers(String field, String reason, String action)
      throws IOException {
    Path directory = Files.createDirectory(root.resolve("db"));
    Path outside = Files.createTempFile("outside", "").toRealPath();
    Files.writeString(directory.resolve("password"), "pw");
    Files.writeString(directory.resolve("empty"), "\n");
    Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, 0});
    Files.write(directory.resolve("large"), new byte[(1 << 20) + 1]);
    Files.createSymbolicLink(directory.resolve("link"), outside);

    SecretValue value = read("db");
    Files.delete(outside);

    assertThat(value.get("password")).isEqualTo("pw");
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> value.get(field))
        .withMessageEndingWith(
            reason
                .replace("{outside}", outside.toString())
                .replace("{root}", root.toRealPath().toString()))
        .satisfies(failure -> assertThat(failure.action()).startsWith(action));
  }

  @Test
  void refusesANamedPipe() throws Exception {
    new ProcessBuilder("mkfifo", root.resolve("api-key").toString()).start().waitFor();

    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () ->
            assertThatExceptionOfType(LatchkeyException.class)
                .isThrownBy(() -> read("api-key"))
                .withMessageEndingWith("/api-key is not a regular file"));
  }

  @Test
  void refusesADirectoryOutsideOfTheRoot(@TempDir Path outside) throws IOException {
    Files.createSymbolicLink(root.resolve("db"), outside);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> read("db"))
        .withMessageContaining("is a link to %s, outside of", outside.toRealPath());
  }

  @Test
  void failsWhenTheRootDoesNotExist() throws IOException {
    Files.delete(root);
    try {
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> source().read("db", null))
          .withMessage("latchkey.directory.root is %s, which is not a directory", root);
    } finally {
      Files.createDirectory(root);
    }
  }

  @Test
  void readsItsPropertiesOnlyWhenItIsUsed() {
    SecretSource unused =
        new DirectorySecretSource(
            new StoreContext(
                new MockEnvironment().withProperty("latchkey.directory.settle", "soon"),
                Clock.systemUTC(),
                null));

    assertThat(unused.prefix()).isEqualTo("dir");
    assertThatExceptionOfType(BindException.class).isThrownBy(unused::open);
  }

  @Test
  void refusesAVersion() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source().read("db", "3"))
        .withMessage("db has no version 3: files have no versions");
  }

  /** Root, which tests may run as, can read every file. */
  @Test
  void saysHowToAllowReading() {
    LatchkeyException failure =
        MountedFiles.unreadable(Path.of("/run/secrets/db"), new AccessDeniedException("db"));

    assertThat(failure)
        .hasMessage(Path.of("/run/secrets/db") + " is not readable by the user of the application");
    assertThat(failure.action()).contains("securityContext.fsGroup");
  }

  @Test
  void warnsOnceWhenOthersCanReadTheFiles(CapturedOutput output) {
    mount("db", Map.of("password", "pw"));
    SecretSource source = source();

    Optional<SecretValue> ignored = source.read("db", null);
    ignored = source.read("db", null);

    assertThat(output)
        .containsOnlyOnce("Every user of this machine or container can read")
        .contains("defaultMode: 0440 and fsGroup");
  }

  private SecretValue read(String path) {
    return source().read(path, null).orElseThrow();
  }

  private static void append(Path file, String text) {
    try {
      Files.writeString(file, text, StandardOpenOption.APPEND);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** A clock that acts the first few times that it is read, in the middle of a read. */
  private static Clock calling(IntConsumer action, int times) {
    return new Clock() {

      private int calls;

      @Override
      public Instant instant() {
        if (calls < times) {
          action.accept(++calls);
        }
        return InstantSource.system().instant();
      }

      @Override
      public ZoneOffset getZone() {
        return ZoneOffset.UTC;
      }

      @Override
      public Clock withZone(java.time.@Nullable ZoneId zone) {
        return this;
      }
    };
  }

  @Test
  void leavesAByteOrderMarkOutOfAField() {
    mount("marked", Map.of("password", "\uFEFFsecret\r\n"));

    assertThat(source().read("marked", null).orElseThrow().get("password")).isEqualTo("secret");
  }
}
